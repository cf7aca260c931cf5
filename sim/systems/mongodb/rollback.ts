/**
 * A member whose oplog is not the others' any more takes back what only it has, down to the last entry that all
 * of them share. What was undone stays in a record, for people to look at; nobody reads it back.
 */

import type { Address } from "../../kernel/role.ts";
import { recordsBetween } from "../../parts/replicated-log.ts";
import { beginInitialSync } from "./copying.ts";
import type { CannotTail, MongoEffects, Undone } from "./messages.ts";
import { commonPoint, termAt, undoAfter } from "./oplog.ts";
import { lsnOf, type OpTime, opTime } from "./optime.ts";
import { buggy, type MemberState } from "./state.ts";

export function onCannotTail(
  state: MemberState,
  from: Address,
  { why, last, terms }: CannotTail,
  effects: MongoEffects,
): void {
  if (from !== state.source || state.role !== "secondary") return;
  state.source = undefined;
  // Whoever is behind is not followed; the next heartbeats show somebody else.
  if (why === "behind" || last < state.last) return;
  const common = why === "diverged" ? commonPoint(state, terms, last) : undefined;
  // Versions before the commit point are gone, so a rollback cannot pass it. The others can lack committed entries
  // after a crash with majorityJournaled off.
  if (common === undefined || common < state.committed) return beginInitialSync(state, effects);
  const isTooFar = buggy(state, "rolls-back-too-far") && common > 0;
  rollBack(state, isTooFar ? entryBefore(state, common) : common, effects);
}

function entryBefore(state: MemberState, time: OpTime): OpTime {
  const lsn = lsnOf(time) - 1;
  return opTime(termAt(state, lsn)!, lsn);
}

function rollBack(state: MemberState, after: Undone["after"], effects: MongoEffects): void {
  const { log, setup } = state;
  const entries = recordsBetween(log, lsnOf(after) + 1, log.last);
  const [first] = entries;
  state.role = "rolling-back";
  if (first !== undefined && entries.at(-1)!.at - first.at > setup.config.rollbackLimit) {
    return effects.mark("rollback-refused");
  }
  effects.mark("rolled-back");
  undoAfter(state, after, entries);
  for (const reader of state.tailers.keys()) {
    effects.send(reader, { kind: "cannot-tail", why: "behind", last: after, terms: [] });
  }
  state.tailers.clear();
  effects.persist({ kind: "undone", after, entries });
}

/** The record is on disk: the member goes on from the common point. */
export function onUndone(state: MemberState, undone: Undone): void {
  state.rollbacks.push(undone);
  if (state.role === "rolling-back") state.role = "secondary";
}
