/**
 * The leader's half of the write path.
 *
 * A write is logged, persisted here and at the followers in parallel, and answered once a quorum
 * of write-ahead logs holds it (ATC '22, §3; two of three replicas, §6.1). The leader applies it
 * before it answers, so that a strong read never misses an acknowledged write.
 *
 * The paper does not say whether the leader's own disk must be in the quorum. We count any two of
 * the three, so that followers can carry a leader whose disk is slow.
 */

import type { Done, Rejected, Response } from "../../../client/operation.ts";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { commit } from "../../../parts/consensus/commit.ts";
import { contains } from "../../../parts/key-range.ts";
import type { Lsn } from "../../../parts/replicated-log.ts";
import { isAlone } from "../charge.ts";
import type { LogRecord } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { followLog } from "./following-the-log.ts";
import { inGroup } from "./group.ts";
import { isLeaving, refuse, whyRefuse } from "./lease.ts";
import { answerOnceCommitted, logWrite, newest } from "./log-write.ts";
import type { AnyWrite, Found, Outcome } from "./outcome.ts";
import { outcomeOf } from "./outcomes.ts";
import { buggy, type ReplicaState } from "./state.ts";
import {
  asFound,
  hasFeatures,
  holdsBack,
  letGoBy,
  outcomeIn,
  turnsAway,
} from "./table-features.ts";
import { madeOf } from "./transactions/stamping.ts";
import { chargeOf, unitsOf, unitsOfRefusal } from "./write-units.ts";

/** Logs a write and starts replicating it; or refuses, at once or when what it saw is committed. */
export function onWrite(
  state: ReplicaState,
  from: Address,
  write: AnyWrite,
  at: LocalTime,
  effects: ReplicaEffects,
): void {
  if (whyRefuse(state, at) !== undefined || isLeaving(state, write.key)) {
    return refuse(state, from, write.request, effects);
  }
  if (!contains(state.range, write.key)) {
    return effects.send(from, { kind: "out-of-range", request: write.request });
  }
  const found = newest(state, write.key);
  const asked = hasFeatures(state) ? { from, write, found } : undefined;
  if (asked !== undefined && turnsAway(state, asked, at, effects)) return;
  const outcome = asked
    ? outcomeIn(state, asked, at)
    : outcomeOf(write, asFound(state, write, found), undefined);
  if (asked !== undefined && holdsBack(state, asked, outcome, effects)) return;
  if (outcome.kind !== "write") {
    const response = withoutEffect(write, found, outcome);
    return answerOnceCommitted(state, from, found.lsn, response, effects);
  }
  const record = logWrite(state, write, outcome, found, effects);
  const response = doneBy(state, write, record, found, outcome);
  state.pending.push({ lsn: record.lsn, to: from, response });
  if (state.setup.config.bugs.length > 0) actTooEarly(state, record.lsn, at, effects);
  if (asked === undefined) return;
  for (const next of letGoBy(state, record)) onWrite(state, next.from, next.write, at, effects);
}

/** The mistakes of a leader that does not wait for disks. */
function actTooEarly(state: ReplicaState, lsn: Lsn, at: LocalTime, effects: ReplicaEffects): void {
  if (buggy(state, "index-shows-uncommitted")) followLog(state, at, effects);
  if (!buggy(state, "ack-before-persist")) return;
  state.durable = lsn;
  commit(inGroup(state, at, effects));
}

/** What is answered once the record is committed. */
function doneBy(
  state: ReplicaState,
  write: AnyWrite,
  record: LogRecord,
  found: Found,
  { version = madeOf(record) }: Extract<Outcome, { kind: "write" }>,
): Response {
  const { value } = record;
  const charge = chargeOf(state, write, found, record);
  const { request } = write;
  const done = isAlone(charge)
    ? ({ kind: "done", request, value, version, units: charge.units } as const)
    : ({ kind: "done", request, value, version, ...charge } as const);
  return withWhatItFound(write, found, done);
}

/** Nothing is logged: it is refused, or it is so already. */
function withoutEffect(
  write: AnyWrite,
  found: Found,
  outcome: Exclude<Outcome, { kind: "write" }>,
): Response {
  const { request } = write;
  if (outcome.kind === "refused") {
    const { reason } = outcome;
    const units = unitsOfRefusal(write, found, reason);
    const refused = { kind: "rejected", request, reason } as const;
    const answer = units === undefined ? refused : { ...refused, units };
    return changes(write) || returnsOld(write) ? whyNot(answer, found, outcome) : answer;
  }
  const { version = found.lsn } = outcome;
  // What a propagator sends again is not the customer's to pay.
  const units = write.kind === "index-write" ? 0 : unitsOf(write, found, 0);
  return withWhatItFound(write, found, {
    kind: "done",
    request,
    value: found.value,
    version,
    units,
  });
}

/** Who changes a document may ask for what was there before. */
function withWhatItFound(write: AnyWrite, { value }: Found, done: Done): Done {
  return changes(write) && value !== undefined ? { before: value, ...done } : done;
}

/** Alone or in a transaction. */
const changes = (write: AnyWrite): boolean =>
  write.kind === "change-document" ||
  ("part" in write && write.part.action.kind === "change-document");

const returnsOld = (write: AnyWrite): boolean => "returnsOld" in write && write.returnsOld === true;

function whyNot(
  refused: Rejected,
  { value }: Found,
  { reason, message }: Extract<Outcome, { kind: "refused" }>,
): Rejected {
  if (message !== undefined) return { message, ...refused };
  return reason === "condition-failed" && value !== undefined
    ? { found: value, ...refused }
    : refused;
}
