import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { clientDriver } from "../../../../sim/systems/mongodb/driver/client-driver.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { formatOpTime } from "../entry-times.ts";

export const mongodbSessionsAreCausal = defineInvariant({
  name: "mongodb-sessions-are-causal",
  label: "sessions are causal",
  aspect: "staleness",
  violation: "reads violated causal order",
  statement:
    "A read in a causally consistent session is served at or after the newest operation time that the session has seen.",
  source: "MongoDB's manual, causal consistency and read and write concerns",
  watches: [clientDriver],
  subscriptions: [subscribe(clientDriver, { receives: ["answer"], sends: ["ask"] })],
  appliesTo: (first) => first.by(clientDriver)!.actor.state.setup.config.causalSessions,
  skipIfNothingChecked: true,
  createCheck({ count }) {
    /**
     * The newest optime that each session has seen, by driver and client. Sessions end when their
     * driver restarts.
     */
    const sessions = new Map<Address, Map<Address, number>>();
    const required = new Map<RequestId, number>();
    return ({ actor, event, effects }) => {
      if (event === undefined) sessions.set(actor.address, new Map());
      const seen = sessions.get(actor.address)!;
      for (const effect of effects) {
        if (effect.kind !== "send" || effect.message.kind !== "ask") continue;
        const { request, client } = effect.message;
        const isRead = ["get", "query", "scan"].includes(request.kind);
        if (isRead && !("transaction" in request))
          required.set(request.request, seen.get(client) ?? 0);
      }
      if (event?.kind !== "message" || event.message.kind !== "answer") return undefined;
      const { client, response, at } = event.message;
      // The session sees nothing of a response to an attempt that the driver has abandoned.
      if (!effects.some((each) => each.kind === "send" && each.to === client)) return undefined;
      const min = required.get(response.request);
      required.delete(response.request);
      if (response.kind !== "done") return undefined;
      seen.set(client, Math.max(seen.get(client) ?? 0, at, response.version ?? 0));
      if (min === undefined) return undefined;
      count();
      if (at >= min) return undefined;
      return `${event.from} served read r${response.request} at ${formatOpTime(at)}, but the session of ${client} had seen ${formatOpTime(min)}`;
    };
  },
});
