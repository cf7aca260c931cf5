/**
 * Runs a write transaction in one round when all of its items are in one partition: the leader
 * checks and writes them in a single step (an optimization from ATC '23, §4, which gives no
 * details). The records are logged consecutively. Each record also carries the ones after it in its
 * `rest` field, so a new leader that finds only some of them can log the others before it serves
 * requests.
 */

import type { Rejected, Response } from "../../../../client/operation.ts";
import type { Address } from "../../../../kernel/role.ts";
import type { LocalTime } from "../../../../kernel/time.ts";
import { contains } from "../../../../parts/key-range.ts";
import type { Lsn } from "../../../../parts/replicated-log.ts";
import { type Charge, sumCharges } from "../../charge.ts";
import { assignGlobalVersion } from "../../global-tables/last-writer-wins.ts";
import { findIndexBackPressure } from "../../index-propagation/back-pressure.ts";
import {
  computeCollectionGrowth,
  findExceededLsiLimit,
} from "../../index-propagation/collection-limit.ts";
import { hasLsis } from "../../index-propagation/local-indexes.ts";
import type { LogRecord } from "../../messages/records.ts";
import type {
  PreparedPart,
  SinglePartitionWrite,
  TransactionId,
} from "../../messages/transactions.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { toCancellationReason } from "../../transactions/part-results.ts";
import { findReasonNotToServe, isKeySplittingOff, rejectAsNotLeader } from "../lease.ts";
import { createLogRecord, getLatestItem, logRecords, respondOnceCommitted } from "../log-write.ts";
import type { CurrentItem, Outcome } from "../outcome.ts";
import { buggy, nextLsn, type ReplicaState } from "../state.ts";
import { evaluateWrite } from "../write-evaluation.ts";
import { computeTableWriteUnits, computeWriteCharge } from "../write-units.ts";
import { reportIfStalled } from "./inline-recovery.ts";
import { getTimestampContext, getValueLsn } from "./write-timestamps.ts";

/** The result of evaluating one action. */
interface EvaluatedAction {
  readonly key: string;
  /** The item before the action. */
  readonly found: CurrentItem;
  /** The action with its transaction's ID and timestamp. */
  readonly part: PreparedPart;
  readonly outcome: Outcome;
}

export function onSinglePartitionWrite(
  state: ReplicaState,
  from: Address,
  write: SinglePartitionWrite,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { request, key: firstKey, actions } = write;
  if (
    findReasonNotToServe(state, at) !== undefined ||
    actions.some(({ key }) => isKeySplittingOff(state, key))
  ) {
    return rejectAsNotLeader(state, from, request, effects);
  }
  if (!contains(state.range, firstKey))
    return effects.send(from, { kind: "out-of-range", request });
  // A split can separate the items of one collection, and a full GSI queue is reported per item.
  // Both cases need the two-phase protocol.
  const isAllInRange = actions.every(({ key }) => contains(state.range, key));
  if (!isAllInRange || findIndexBackPressure(state) !== undefined) {
    return effects.send(from, { kind: "rejected", request, reason: "unsupported" });
  }
  const evaluated = enforceCollectionLimit(
    state,
    actions.map((entry) => evaluateAction(state, write, entry)),
  );
  for (const { key, found } of evaluated) reportIfStalled(state, { key }, found, at, effects);
  const lastReadLsn = Math.max(...evaluated.map(({ found }) => found.lsn)) as Lsn;
  if (evaluated.some(({ outcome }) => outcome.kind === "refused")) {
    const reasons = evaluated.map(({ outcome }) =>
      outcome.kind === "refused" ? toCancellationReason(outcome) : "None",
    );
    const reason = "transaction-canceled";
    const units = evaluated.reduce((sum, entry) => sum + computePrepareUnits(write, entry), 0);
    const rejection = { kind: "rejected", request, reason, reasons, units } as const;
    const details = collectFailureDetails(evaluated);
    const response = details === undefined ? rejection : { details, ...rejection };
    return respondOnceCommitted(state, from, lastReadLsn, response, effects);
  }
  effects.mark("transaction-done-at-once");
  const records = createRecords(state, write, evaluated, at);
  logRecords(state, records, effects);
  const { lsn } = records[records.length - 1]!;
  state.pending.push({ lsn, to: from, response: createResponse(state, write, evaluated, records) });
}

function collectFailureDetails(evaluated: readonly EvaluatedAction[]): Rejected["details"] {
  const isChange = evaluated.some(({ part }) => part.action.kind === "change-document");
  if (!isChange) return undefined;
  return evaluated.map(({ found, outcome }) => {
    if (outcome.kind !== "refused") return {};
    const { reason, message } = outcome;
    const oldValue = reason === "condition-failed" ? found.value : undefined;
    return {
      ...(oldValue === undefined ? {} : { found: oldValue }),
      ...(message === undefined ? {} : { message }),
    };
  });
}

/** Evaluates an action as a prepare followed immediately by a commit. */
function evaluateAction(
  state: ReplicaState,
  { request, table, stamp }: SinglePartitionWrite,
  { key, action }: SinglePartitionWrite["actions"][number],
): EvaluatedAction {
  const found = getLatestItem(state, key);
  const part: PreparedPart = { id: `at-once/${request}` as TransactionId, stamp, action };
  const stamping = getTimestampContext(state, key);
  const write = { request, key, table, part };
  const prepared = evaluateWrite({ kind: "prepare-part", ...write }, found, stamping);
  if (prepared.kind !== "write") return { key, found, part, outcome: prepared };
  const { value, bytes, extras } = prepared;
  const preparedItem = {
    value,
    bytes,
    lsn: found.lsn,
    ...(extras === undefined ? {} : { extras }),
  };
  return {
    key,
    found,
    part,
    outcome: evaluateWrite({ kind: "commit-part", ...write }, preparedItem, stamping),
  };
}

/**
 * Enforces the item collection limit. All items share one partition key, so earlier actions reduce
 * the space left for later ones.
 */
function enforceCollectionLimit(
  state: ReplicaState,
  evaluated: readonly EvaluatedAction[],
): readonly EvaluatedAction[] {
  let growthSoFar = 0;
  return evaluated.map((entry) => {
    const { key, found, outcome } = entry;
    if (outcome.kind !== "write" || !hasLsis(state)) return entry;
    const reason = findExceededLsiLimit(state, key, found, outcome, growthSoFar);
    if (reason !== undefined) return { ...entry, outcome: { kind: "refused", reason } };
    growthSoFar += computeCollectionGrowth(state, key, found, outcome);
    return entry;
  });
}

function createRecords(
  state: ReplicaState,
  { request }: SinglePartitionWrite,
  evaluated: readonly EvaluatedAction[],
  at: LocalTime,
): readonly LogRecord[] {
  const start = nextLsn(state);
  const records = evaluated.flatMap(({ key, found, outcome }, index) =>
    outcome.kind === "write"
      ? [
          createLogRecord(
            state,
            { key, request },
            assignGlobalVersion(state, outcome, found, at),
            found,
            (start + index) as Lsn,
          ),
        ]
      : [],
  );
  return records.map((record, index) => {
    const rest = records.slice(index + 1);
    return rest.length === 0 ? record : { rest, ...record };
  });
}

function createResponse(
  state: ReplicaState,
  write: SinglePartitionWrite,
  evaluated: readonly EvaluatedAction[],
  records: readonly LogRecord[],
): Response {
  const { request } = write;
  const charges = evaluated.flatMap((entry, index): Charge[] => {
    const { key, part, found } = entry;
    const commit = { kind: "commit-part", request, key, table: write.table, part } as const;
    return [
      { units: computePrepareUnits(write, entry) },
      computeWriteCharge(state, commit, found, records[index]!),
    ];
  });
  const parts = records.map((record, index) => {
    const { found, part, outcome } = evaluated[index]!;
    const version = ("version" in outcome ? outcome.version : undefined) ?? getValueLsn(record);
    const done = { value: record.value, version };
    const isChange = part.action.kind === "change-document" && found.value !== undefined;
    return isChange ? { ...done, before: found.value } : done;
  });
  return { kind: "done", request, value: undefined, version: 0, parts, ...sumCharges(charges) };
}

const computePrepareUnits = (
  { request, table }: SinglePartitionWrite,
  { key, part, found }: EvaluatedAction,
): number => computeTableWriteUnits({ kind: "prepare-part", request, key, table, part }, found, 0);

/**
 * For a new leader: returns the rest of a transaction that the last record in its log started but
 * did not finish.
 */
export function listUnfinishedTransactionRecords(
  state: ReplicaState,
  last: LogRecord | undefined,
): readonly LogRecord[] {
  const rest = last?.rest ?? [];
  if (buggy(state, "half-a-transaction-inherited")) return [];
  return rest.map((record, index) => {
    const following = rest.slice(index + 1);
    return following.length === 0 ? record : { rest: following, ...record };
  });
}
