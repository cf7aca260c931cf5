/** A replica that leads no more lets go of all that only a leader does. */

import { stopPropagating } from "../index-propagation/sending-entries.ts";
import type { ReplicaEffects } from "../messages.ts";
import { endDelegatedLease } from "./delegation.ts";
import type { ReplicaState } from "./state.ts";
import { sendBackWaiting } from "./transactions/waiting-writes.ts";

/** Those who wait for an answer learn that nobody knows what became of their write. */
export function stopLeading(state: ReplicaState, effects: ReplicaEffects): void {
  for (const { to, response } of state.pending) {
    effects.send(to, { kind: "failed", request: response.request, reason: "leader-changed" });
  }
  state.pending = [];
  state.tentative = undefined;
  sendBackWaiting(state, effects);
  for (const timer of ["followed", "stream", "scrub", "expiry", "purge"]) {
    effects.cancelTimer(timer);
  }
  if (state.upkeep !== undefined) state.upkeep.keepsHouse = false;
  state.followTimer = false;
  state.following = undefined;
  state.publishing = undefined;
  if (state.tableLogged !== undefined) state.tableLogged = undefined;
  stopPropagating(state, effects);
  if (state.purging !== undefined) state.purging.armed = false;
  endDelegatedLease(state, effects);
  state.leaving = undefined;
}
