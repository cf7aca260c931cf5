/**
 * Planned hand-over: a leader whose machine will be updated gives its lease up, so that its
 * successor need not wait for it (ATC '22, §6.4). The machine is also marked as not to lead.
 *
 * How the successor is chosen is ours: the follower that has most of the log. The leader stops
 * serving, waits until that follower has everything, and only then hands over.
 */

import type { Address } from "../../kernel/role.ts";
import type { Context } from "./context.ts";
import type { Entry } from "./entry.ts";
import type { GroupEffects } from "./messages.ts";
import { isLeading, type MemberState } from "./state.ts";
import { servesOn, stepDown } from "./step-down.ts";

/** As leader: chooses who leads next, and lets it have everything. */
export function beginHandOver<Record extends Entry>(context: Context<Record>): void {
  const { state, effects } = context;
  const { handOverPatience } = state.setup.config;
  state.successor = mostAdvanced(state);
  effects.mark("hand-over-begun");
  effects.setTimer("hand-over", handOverPatience, handOverPatience);
  handOverIfReady(context);
}

/** The follower with most of the log; among equals the first. One that ignored a handover comes last. */
function mostAdvanced(state: MemberState<Entry>): Address | undefined {
  let best: Address | undefined;
  let most = -1;
  for (const [peer, { persisted }] of state.progress) {
    const rank = peer === state.unresponsiveSuccessor ? 0 : persisted + 1;
    if (rank <= most || state.logMembers.includes(peer)) continue;
    most = rank;
    best = peer;
  }
  return best;
}

/** Hands over once the successor has the whole log, and all of it is committed. */
export function handOverIfReady<Record extends Entry>(context: Context<Record>): void {
  const { state, at, effects } = context;
  const { successor } = state;
  if (successor === undefined || !isLeading(state)) return;
  const persisted = state.progress.get(successor)?.persisted ?? 0;
  if (persisted < state.log.last || state.committed < state.log.last) return;
  effects.mark("handed-over");
  effects.send(successor, { kind: "hand-over", released: state.promised });
  if (servesOn(state, at)) {
    state.successor = undefined;
    return;
  }
  stepDown(context);
  state.leader = successor;
  state.unresponsiveSuccessor = successor;
}

/** The successor does not catch up: serve again rather than stand still. */
export function onHandOverTimeout<Record extends Entry>(
  state: MemberState<Record>,
  effects: GroupEffects<Record>,
): void {
  if (state.successor === undefined) return;
  effects.mark("hand-over-given-up");
  state.successor = undefined;
}
