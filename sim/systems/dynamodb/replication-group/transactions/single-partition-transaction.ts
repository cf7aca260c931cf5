/**
 * A write transaction whose items are all in one partition, in one round: its leader checks and writes
 * them at once (a relaxation of ATC '23, §4, which gives no steps). The records go into the log one
 * behind the other. Each has those behind it with it, so that a new leader that finds a part of them
 * writes the others before it serves anybody.
 */

import type { Rejected, Response } from "../../../../client/operation.ts";
import type { Address } from "../../../../kernel/role.ts";
import type { LocalTime } from "../../../../kernel/time.ts";
import { contains } from "../../../../parts/key-range.ts";
import type { Lsn } from "../../../../parts/replicated-log.ts";
import { type Charge, sumOf } from "../../charge.ts";
import { versioned } from "../../global-tables/versioning.ts";
import { fullIndex } from "../../index-propagation/back-pressure.ts";
import { growthBy, isCollectionFull } from "../../index-propagation/collection-limit.ts";
import { hasLocals } from "../../index-propagation/local-indexes.ts";
import type { LogRecord } from "../../messages/records.ts";
import type { PreparedPart, TransactionId, WriteTogether } from "../../messages/transactions.ts";
import type { ReplicaEffects } from "../../messages.ts";
import { reasonOf } from "../../transactions/part-answers.ts";
import { isLeaving, refuse, whyRefuse } from "../lease.ts";
import { answerOnceCommitted, logAll, newest, recordOf } from "../log-write.ts";
import type { Found, Outcome } from "../outcome.ts";
import { outcomeOf } from "../outcomes.ts";
import { buggy, nextLsn, type ReplicaState } from "../state.ts";
import { chargeOf, unitsOf } from "../write-units.ts";
import { noteStalled } from "./stalled.ts";
import { madeOf, stampingOf } from "./stamping.ts";

/** One item, judged. */
interface Judged {
  readonly key: string;
  readonly found: Found;
  readonly part: PreparedPart;
  readonly outcome: Outcome;
}

export function onWriteTogether(
  state: ReplicaState,
  from: Address,
  asked: WriteTogether,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  const { request, key: first, actions } = asked;
  if (whyRefuse(state, at) !== undefined || actions.some(({ key }) => isLeaving(state, key))) {
    return refuse(state, from, request, effects);
  }
  if (!contains(state.range, first)) return effects.send(from, { kind: "out-of-range", request });
  // A collection may be cut between two of its items; and a full queue is told item by item.
  const isWhole = actions.every(({ key }) => contains(state.range, key));
  if (!isWhole || fullIndex(state) !== undefined) {
    return effects.send(from, { kind: "rejected", request, reason: "unsupported" });
  }
  const judged = withinCollection(
    state,
    actions.map((each) => judge(state, asked, each)),
  );
  for (const { key, found } of judged) noteStalled(state, { key }, found, at, effects);
  const seen = Math.max(...judged.map(({ found }) => found.lsn)) as Lsn;
  if (judged.some(({ outcome }) => outcome.kind === "refused")) {
    const reasons = judged.map(({ outcome }) =>
      outcome.kind === "refused" ? reasonOf(outcome) : "None",
    );
    const reason = "transaction-canceled";
    const units = judged.reduce((sum, each) => sum + preparing(asked, each), 0);
    const refused = { kind: "rejected", request, reason, reasons, units } as const;
    const details = detailsOf(judged);
    const response = details === undefined ? refused : { details, ...refused };
    return answerOnceCommitted(state, from, seen, response, effects);
  }
  effects.mark("transaction-done-at-once");
  const records = recordsOf(state, asked, judged, at);
  logAll(state, records, effects);
  const { lsn } = records[records.length - 1]!;
  state.pending.push({ lsn, to: from, response: answerOf(state, asked, judged, records) });
}

function detailsOf(judged: readonly Judged[]): Rejected["details"] {
  const isChange = judged.some(({ part }) => part.action.kind === "change-document");
  if (!isChange) return undefined;
  return judged.map(({ found, outcome }) => {
    if (outcome.kind !== "refused") return {};
    const { reason, message } = outcome;
    const shown = reason === "condition-failed" ? found.value : undefined;
    return {
      ...(shown === undefined ? {} : { found: shown }),
      ...(message === undefined ? {} : { message }),
    };
  });
}

/** As if it were prepared and committed with nothing in between. */
function judge(
  state: ReplicaState,
  { request, table, stamp }: WriteTogether,
  { key, action }: WriteTogether["actions"][number],
): Judged {
  const found = newest(state, key);
  const part: PreparedPart = { id: `at-once/${request}` as TransactionId, stamp, action };
  const stamping = stampingOf(state, key);
  const asked = { request, key, table, part };
  const prepared = outcomeOf({ kind: "prepare-part", ...asked }, found, stamping);
  if (prepared.kind !== "write") return { key, found, part, outcome: prepared };
  const { value, bytes, extras } = prepared;
  const waiting = { value, bytes, lsn: found.lsn, ...(extras === undefined ? {} : { extras }) };
  return {
    key,
    found,
    part,
    outcome: outcomeOf({ kind: "commit-part", ...asked }, waiting, stamping),
  };
}

/** All have one partition key: what the first of them add leaves less room for the others. */
function withinCollection(state: ReplicaState, judged: readonly Judged[]): readonly Judged[] {
  let grown = 0;
  return judged.map((each) => {
    const { key, found, outcome } = each;
    if (outcome.kind !== "write" || !hasLocals(state)) return each;
    if (isCollectionFull(state, key, found, outcome, grown)) {
      return { ...each, outcome: { kind: "refused", reason: "item-collection-size-limit" } };
    }
    grown += growthBy(state, key, found, outcome);
    return each;
  });
}

function recordsOf(
  state: ReplicaState,
  { request }: WriteTogether,
  judged: readonly Judged[],
  at: LocalTime,
): readonly LogRecord[] {
  const start = nextLsn(state);
  const records = judged.flatMap(({ key, found, outcome }, index) =>
    outcome.kind === "write"
      ? [
          recordOf(
            state,
            { key, request },
            versioned(state, outcome, found, at),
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

function answerOf(
  state: ReplicaState,
  asked: WriteTogether,
  judged: readonly Judged[],
  records: readonly LogRecord[],
): Response {
  const { request } = asked;
  const charges = judged.flatMap((each, index): Charge[] => {
    const { key, part, found } = each;
    const commit = { kind: "commit-part", request, key, table: asked.table, part } as const;
    return [{ units: preparing(asked, each) }, chargeOf(state, commit, found, records[index]!)];
  });
  const parts = records.map((record, index) => {
    const { found, part, outcome } = judged[index]!;
    const version = ("version" in outcome ? outcome.version : undefined) ?? madeOf(record);
    const done = { value: record.value, version };
    const isChange = part.action.kind === "change-document" && found.value !== undefined;
    return isChange ? { ...done, before: found.value } : done;
  });
  return { kind: "done", request, value: undefined, version: 0, parts, ...sumOf(charges) };
}

const preparing = ({ request, table }: WriteTogether, { key, part, found }: Judged): number =>
  unitsOf({ kind: "prepare-part", request, key, table, part }, found, 0);

/** As a new leader: what the last record that it knows of says should follow, and does not. */
export function unfinished(state: ReplicaState, last: LogRecord | undefined): readonly LogRecord[] {
  const rest = last?.rest ?? [];
  if (buggy(state, "half-a-transaction-inherited")) return [];
  return rest.map((record, index) => {
    const behind = rest.slice(index + 1);
    return behind.length === 0 ? record : { rest: behind, ...record };
  });
}
