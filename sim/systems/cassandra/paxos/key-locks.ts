/**
 * In Paxos v2, a coordinator runs one request per key at a time, so that its own requests do not
 * preempt one another (`PaxosState.lock`).
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { appendTo } from "../../../parts/collections/group-by.ts";
import type { CassandraEffects } from "../messages.ts";
import type { NodeState, PaxosCall } from "../state.ts";
import { watchPaxos } from "./outcomes.ts";
import { beginStage } from "./rounds.ts";

/** Returns false if the request must wait. The wait counts toward its timeout. */
export function acquireKeyLock(state: NodeState, paxos: PaxosCall): boolean {
  state.paxosQueues ??= new Map();
  const isFree = !state.paxosQueues.has(paxos.key);
  appendTo(state.paxosQueues, paxos.key, paxos);
  if (isFree) return true;
  paxos.hasWaitedForLock = true;
  beginStage(paxos, "waiting");
  paxos.triesAt = Number.POSITIVE_INFINITY as LocalTime;
  paxos.call = ++state.calls;
  state.paxos.set(paxos.call, paxos);
  return false;
}

const isInProgress = (state: NodeState, { call, commitCall }: PaxosCall): boolean =>
  commitCall === undefined
    ? state.paxos.has(call)
    : state.writes.get(commitCall)?.isAnswered === false;

/** Passes the lock of each completed request to the next one, which the Paxos timer then starts. */
export function releaseKeyLocks(state: NodeState, at: LocalTime, effects: CassandraEffects): void {
  if (state.paxosQueues === undefined) return;
  for (const [key, queue] of state.paxosQueues) {
    const next = queue.findIndex((paxos) => isInProgress(state, paxos));
    if (next === -1) state.paxosQueues.delete(key);
    if (next <= 0) continue;
    queue.splice(0, next);
    queue[0]!.triesAt = at;
    watchPaxos(state, at, effects);
  }
}
