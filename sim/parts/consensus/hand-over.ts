/**
 * Planned leadership handover (ATC '22, §6.4). Before its machine is updated, a leader releases its
 * lease so that its successor need not wait for it to expire. The machine is also marked as
 * ineligible to lead.
 *
 * The choice of successor is our own design: it is the follower with the longest durable log. The
 * leader stops serving, waits for that follower to catch up, and then hands over.
 */

import type { Address } from "../../kernel/role.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import type { GroupEffects } from "./messages.ts";
import { isLeading, type MemberState } from "./state.ts";
import { keepsServingAfterRelease, stepDown } from "./step-down.ts";

/** On the leader, chooses a successor and starts waiting for it to catch up. */
export function beginHandOver<Record extends Entry>(context: Context<Record>): void {
  const { state, effects } = context;
  const { leadershipTransferTimeout } = state.setup.config;
  state.successor = chooseSuccessor(state);
  effects.mark("hand-over-begun");
  effects.setTimer("hand-over", leadershipTransferTimeout, leadershipTransferTimeout);
  handOverIfReady(context);
}

/**
 * Returns the follower with the longest durable log, or the first one in a tie. A follower that
 * ignored a handover ranks last.
 */
function chooseSuccessor(state: MemberState<Entry>): Address | undefined {
  let best: Address | undefined;
  let bestRank = -1;
  for (const [peer, { persisted }] of state.progress) {
    const rank = peer === state.unresponsiveSuccessor ? 0 : persisted + 1;
    if (rank <= bestRank || state.logMembers.includes(peer)) continue;
    bestRank = rank;
    best = peer;
  }
  return best;
}

/** Hands over once the successor has the whole log and all of it is committed. */
export function handOverIfReady<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  const { successor } = state;
  if (successor === undefined || !isLeading(state)) return;
  const persisted = state.progress.get(successor)?.persisted ?? 0;
  if (persisted < state.log.last || state.committed < state.log.last) return;
  effects.mark("handed-over");
  effects.send(successor, { kind: "hand-over", released: state.promised });
  if (keepsServingAfterRelease(state, at)) {
    state.successor = undefined;
    return;
  }
  stepDown(context);
  state.leader = successor;
  state.unresponsiveSuccessor = successor;
}

/** The successor did not catch up in time, so the leader resumes serving. */
export function onHandOverTimeout<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.successor === undefined) return;
  effects.mark("hand-over-given-up");
  state.successor = undefined;
}
