/**
 * Runs a write transaction in one round when all of its items are in one partition: the leader
 * checks and writes them in a single step (an optimization from ATC '23, §4, which gives no
 * details). The records are logged consecutively. Each record also carries the ones after it in its
 * `rest` field, so a new leader that finds only some of them can log the others before it serves
 * requests.
 */

import type { Address } from "../../../../kernel/role.ts";
import type { LocalTime } from "../../../../kernel/time.ts";
import { contains } from "../../../../parts/items/key-range.ts";
import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import type { Rejected, Response } from "../../../../parts/requests/operation.ts";
import { omitUndefined } from "../../../../parts/settings/omit-undefined.ts";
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
import { createLogRecord, getLatestItem, logRecords } from "../log-write.ts";
import type { CurrentItem, Outcome } from "../outcome.ts";
import { buggy, nextLsn, type ReplicaState } from "../state.ts";
import { evaluateWrite } from "../write-evaluation.ts";
import { respondOnceCommitted } from "../write-responses.ts";
import { computeTableWriteUnits, computeWriteCharge } from "../write-units.ts";
import { reportIfStalled } from "./inline-recovery.ts";
import { getTimestampContext, getValueLsn } from "./write-timestamps.ts";

interface EvaluatedAction {
  readonly key: string;
  readonly oldItem: CurrentItem;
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
  for (const { key, oldItem } of evaluated) reportIfStalled(state, { key }, oldItem, at, effects);
  const lastReadLsn = Math.max(...evaluated.map(({ oldItem }) => oldItem.lsn)) as Lsn;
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
  const hasDocumentChange = evaluated.some(({ part }) => part.action.kind === "change-document");
  if (!hasDocumentChange) return undefined;
  return evaluated.map(({ oldItem, outcome }) => {
    if (outcome.kind !== "refused") return {};
    const { reason, message } = outcome;
    const oldValue = reason === "condition-failed" ? oldItem.value : undefined;
    return omitUndefined({ found: oldValue, message });
  });
}

/** Evaluates an action as a prepare followed immediately by a commit. */
function evaluateAction(
  state: ReplicaState,
  { request, table, stamp }: SinglePartitionWrite,
  { key, action }: SinglePartitionWrite["actions"][number],
): EvaluatedAction {
  const oldItem = getLatestItem(state, key);
  const part: PreparedPart = { id: `at-once/${request}` as TransactionId, stamp, action };
  const timestampContext = getTimestampContext(state, key);
  const write = { request, key, table, part };
  const prepared = evaluateWrite({ kind: "prepare-part", ...write }, oldItem, timestampContext);
  if (prepared.kind !== "write") return { key, oldItem, part, outcome: prepared };
  const { value, bytes, extras } = prepared;
  const preparedItem = { value, bytes, lsn: oldItem.lsn, ...omitUndefined({ extras }) };
  const outcome = evaluateWrite({ kind: "commit-part", ...write }, preparedItem, timestampContext);
  return { key, oldItem, part, outcome };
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
    const { key, oldItem, outcome } = entry;
    if (outcome.kind !== "write" || !hasLsis(state)) return entry;
    const reason = findExceededLsiLimit(state, key, oldItem, outcome, growthSoFar);
    if (reason !== undefined) return { ...entry, outcome: { kind: "refused", reason } };
    growthSoFar += computeCollectionGrowth(state, key, oldItem, outcome);
    return entry;
  });
}

function createRecords(
  state: ReplicaState,
  { request }: SinglePartitionWrite,
  evaluated: readonly EvaluatedAction[],
  at: LocalTime,
): readonly LogRecord[] {
  const firstLsn = nextLsn(state);
  const records = evaluated.flatMap(({ key, oldItem, outcome }, index) => {
    if (outcome.kind !== "write") return [];
    const versioned = assignGlobalVersion(state, outcome, oldItem, at);
    return [
      createLogRecord(state, { key, request }, versioned, oldItem, (firstLsn + index) as Lsn),
    ];
  });
  return attachFollowingRecords(records);
}

function createResponse(
  state: ReplicaState,
  write: SinglePartitionWrite,
  evaluated: readonly EvaluatedAction[],
  records: readonly LogRecord[],
): Response {
  const { request } = write;
  const charges = evaluated.flatMap((entry, index): Charge[] => {
    const { key, part, oldItem } = entry;
    const commit = { kind: "commit-part", request, key, table: write.table, part } as const;
    return [
      { units: computePrepareUnits(write, entry) },
      computeWriteCharge(state, commit, oldItem, records[index]!),
    ];
  });
  const parts = records.map((record, index) => {
    const { oldItem, part, outcome } = evaluated[index]!;
    const version = ("version" in outcome ? outcome.version : undefined) ?? getValueLsn(record);
    const done = { value: record.value, version };
    const returnsOldItem = part.action.kind === "change-document" && oldItem.value !== undefined;
    return returnsOldItem ? { ...done, before: oldItem.value } : done;
  });
  return { kind: "done", request, value: undefined, version: 0, parts, ...sumCharges(charges) };
}

const computePrepareUnits = (
  { request, table }: SinglePartitionWrite,
  { key, part, oldItem }: EvaluatedAction,
): number =>
  computeTableWriteUnits({ kind: "prepare-part", request, key, table, part }, oldItem, 0);

/**
 * For a new leader: returns the rest of a transaction that the last record in its log started but
 * did not finish.
 */
export function listUnfinishedTransactionRecords(
  state: ReplicaState,
  last: LogRecord | undefined,
): readonly LogRecord[] {
  return buggy(state, "half-a-transaction-inherited")
    ? []
    : attachFollowingRecords(last?.rest ?? []);
}

const attachFollowingRecords = (records: readonly LogRecord[]): readonly LogRecord[] =>
  records.map((record, index) => {
    const rest = records.slice(index + 1);
    return rest.length === 0 ? record : { rest, ...record };
  });
