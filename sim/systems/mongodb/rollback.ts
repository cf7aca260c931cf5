/**
 * A member whose oplog has diverged rolls back to the last entry that it shares with the others.
 * The rolled-back entries are kept in a record for operators to inspect and are never reapplied.
 */

import type { Address } from "../../kernel/role.ts";
import { recordsBetween } from "../../parts/replication/replicated-log.ts";
import { beginInitialSync } from "./initial-sync.ts";
import type { CannotTail, MongoEffects, RollbackRecord } from "./messages.ts";
import { findCommonPoint, getTermAt, rollBackAfter } from "./oplog.ts";
import { createOpTime, getOpTimeLsn, type OpTime } from "./optime.ts";
import { buggy, type MemberState } from "./state.ts";

/** Handles the sync source's reply that its oplog does not contain this member's last entry. */
export function onCannotTail(
  state: MemberState,
  from: Address,
  { why: reason, last, terms }: CannotTail,
  effects: MongoEffects,
): void {
  if (from !== state.source || state.role !== "secondary") return;
  state.source = undefined;
  // Do not follow a source that is behind. The next heartbeats will reveal another one.
  if (reason === "behind" || last < state.last) return;
  const common = reason === "diverged" ? findCommonPoint(state, terms, last) : undefined;
  // Use initial sync if there is no common point, or if it is before the commit point. A rollback
  // cannot go back that far, because the older document versions are gone. Other members can lack
  // committed entries after a crash with majorityJournaled off.
  if (common === undefined || common < state.committed) return beginInitialSync(state, effects);
  const isTooFar = buggy(state, "rolls-back-too-far") && common > 0;
  rollBack(state, isTooFar ? getPreviousOpTime(state, common) : common, effects);
}

function getPreviousOpTime(state: MemberState, time: OpTime): OpTime {
  const lsn = getOpTimeLsn(time) - 1;
  return createOpTime(getTermAt(state, lsn)!, lsn);
}

function rollBack(state: MemberState, after: RollbackRecord["after"], effects: MongoEffects): void {
  const { log, setup } = state;
  const entries = recordsBetween(log, getOpTimeLsn(after) + 1, log.last);
  const [firstEntry] = entries;
  state.role = "rolling-back";
  if (
    firstEntry !== undefined &&
    entries.at(-1)!.at - firstEntry.at > setup.config.rollbackTimeLimit
  ) {
    return effects.mark("rollback-refused");
  }
  effects.mark("rolled-back");
  rollBackAfter(state, after, entries);
  for (const tailer of state.tailers.keys()) {
    effects.send(tailer, { kind: "cannot-tail", why: "behind", last: after, terms: [] });
  }
  state.tailers.clear();
  effects.persist({ kind: "undone", after, entries });
}

/** The rollback record is on disk, so the member resumes from the common point. */
export function onRollbackPersisted(state: MemberState, rollback: RollbackRecord): void {
  state.rollbacks.push(rollback);
  if (state.role === "rolling-back") state.role = "secondary";
}
