import { globalAdmissionControl } from "../../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { Step } from "../../../contracts/property.ts";

/** Finds a missing retry when the request is sent, without waiting for that request to be lost. */
export const waitingRolesHaveTimers = defineInvariant({
  name: "waiting-roles-have-timers",
  label: "waiting roles have timers",
  aspect: "availability",
  violation: "a role waited for a response without a retry timer",
  statement:
    "A retry timer is set while an admission server waits for the current capacity, and while a replica waits for votes, a snapshot or the stream server.",
  source: "Lamport 2001, §2.1 (messages can be lost)",
  watches: [replica, globalAdmissionControl],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const timersByRole = new Map<string, Set<string>>();
    return (step) => {
      const { actor, event, effects } = step.by(replica) ?? step.by(globalAdmissionControl)!;
      if (event === undefined) timersByRole.set(actor.address, new Set());
      const timers = timersByRole.get(actor.address)!;
      if (event?.kind === "timer") timers.delete(event.timer);
      for (const effect of effects) {
        if (effect.kind === "set-timer") timers.add(effect.timer);
        if (effect.kind === "cancel-timer") timers.delete(effect.timer);
      }
      const wait = findWait(step);
      if (wait === undefined) return undefined;
      count();
      if (timers.has(wait.timer)) return undefined;
      return `${actor.address} waits for ${wait.response} without a retry timer, so one lost message would block it`;
    };
  },
});

function findWait(step: Step): { readonly response: string; readonly timer: string } | undefined {
  if (step.by(globalAdmissionControl)?.actor.state.isLoading)
    return { response: "the current capacity", timer: "capacity" };
  const state = step.by(replica)?.actor.state;
  if (state?.role === "candidate") return { response: "votes", timer: "election" };
  if (state?.role === "recovering") return { response: "a snapshot", timer: "recover" };
  if (state?.joining?.ready === false) return { response: "a part of a snapshot", timer: "join" };
  if (state?.publishing?.waiting) return { response: "the stream server", timer: "stream" };
  return undefined;
}
