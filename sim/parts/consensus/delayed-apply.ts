/** Makes a follower apply committed records `applyDelay` after it learns of them. */

import { after, between, type Duration } from "../../kernel/time.ts";
import { type Lsn, recordAt } from "../replication/replicated-log.ts";
import { applyUpTo } from "./commit.ts";
import type { Context } from "./context.ts";
import { type Entry, getMembershipChange } from "./entry.ts";

/** Queues the records up to `target`, and returns the position that must be applied immediately. */
export function deferApply<Record extends Entry>(
  { state, at, effects, protocol }: Context<Record>,
  target: Lsn,
  delay: Duration,
): Lsn {
  state.deferred ??= [];
  const queued = Math.max(state.committed, state.deferred.at(-1)?.upTo ?? 0);
  if (target <= queued) return state.committed;
  if (state.deferred.length === 0) effects.setTimer("apply", delay, delay);
  state.deferred.push({ upTo: target, due: after(at, delay) });
  for (let lsn = target; lsn > queued; lsn = (lsn - 1) as Lsn) {
    const record = recordAt(state.log, lsn);
    if (record === undefined) continue;
    // Delaying a change to the group itself would cost availability, not only freshness.
    if (getMembershipChange(record) !== undefined || protocol.store.isUrgent?.(record)) return lsn;
  }
  return state.committed;
}

export function onApplyTimer<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects, protocol } = context;
  const { deferred = [], committed: before } = state;
  let target = before;
  while (deferred[0] !== undefined && deferred[0].due <= at) target = deferred.shift()!.upTo;
  if (deferred[0] !== undefined) {
    const remaining = between(at, deferred[0].due);
    effects.setTimer("apply", remaining, remaining);
  }
  if (state.role !== "follower") return;
  // A new ballot resets `matched`. The new leader then announces the commit again.
  applyUpTo(context, Math.min(target, state.matched) as Lsn);
  protocol.store.snapshots?.checkpointIfDue(state, before, at, effects);
}
