/**
 * A planned step-down: the primary stops accepting writes, waits until a secondary has its entire
 * oplog, and tells that secondary to start an election immediately (the "stand-now" message). This
 * avoids waiting for the election timeout.
 */

import { after, seconds } from "../../kernel/time.ts";
import type { MongoEffects } from "./messages.ts";
import { requestClusterMap } from "./sharding/ownership.ts";
import { listOtherMembers, type MemberState } from "./state.ts";
import { notifyDrivers, stepDown } from "./terms.ts";

/** How long the primary waits for a successor to catch up (from replSetStepDown). */
const catchUpPeriod = seconds(10);

export function onStepDownRequested(state: MemberState, effects: MongoEffects): void {
  const { primaryState } = state;
  if (primaryState?.isWritable !== true) return;
  primaryState.isWritable = false;
  primaryState.handingOverSince = state.at;
  notifyDrivers(state, effects);
  tryHandOver(state, effects);
}

/**
 * Hands over to a secondary that has caught up. If none has by the end of the catch-up period, the
 * primary accepts writes again. Called whenever a secondary's position advances.
 */
export function tryHandOver(state: MemberState, effects: MongoEffects): void {
  const { primaryState, last } = state;
  if (primaryState?.handingOverSince === undefined) return;
  const successor = listOtherMembers(state).find(({ address, priority }) => {
    const peer = state.peers.get(address);
    const isElectable = priority > 0 && !peer?.isShuttingDown && !peer?.hasSteppedDown;
    return isElectable && primaryState.positions.get(address) === last;
  });
  if (successor !== undefined) {
    effects.mark("handed-over");
    stepDown(state, effects);
    state.quietUntil = after(state.at, state.setup.config.stepDownPeriod);
    return effects.send(successor.address, { kind: "stand-now" });
  }
  if (state.at - primaryState.handingOverSince < catchUpPeriod) return;
  // A primary that is shutting down steps down even without a successor.
  if (state.isShuttingDown) return stepDown(state, effects);
  primaryState.handingOverSince = undefined;
  primaryState.isWritable = true;
  notifyDrivers(state, effects);
  requestClusterMap(state, effects);
}

/**
 * A graceful shutdown (SIGTERM). A primary first hands over. The member then spends the rest of
 * `shutdownTimeout` in quiesce mode: it replicates and votes, but drivers no longer select it and
 * it starts no election.
 */
export function onShutdownSignal(state: MemberState, effects: MongoEffects): void {
  state.isShuttingDown = true;
  if (state.primaryState === undefined) notifyDrivers(state, effects);
  else onStepDownRequested(state, effects);
}
