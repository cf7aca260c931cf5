import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { getReplicas } from "../../../../sim/systems/cassandra/placement.ts";
import { isDown, type NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { satisfiesLevel } from "../tracking/read-rules.ts";
import { qualifyKey, resolveLevel } from "../tracking/request-terms.ts";

export const cassandraUnavailableIsJustified = defineInvariant({
  name: "cassandra-unavailable-is-justified",
  label: "Unavailable errors are justified",
  aspect: "availability",
  violation: "requests rejected despite enough live replicas",
  statement:
    "A coordinator rejects a plain read or write as unavailable if and only if it sees too few live replicas for the level.",
  source: "Cassandra's manual, consistency levels",
  watches: [node],
  subscriptions: [subscribe(node, { receives: ["ask"] })],
  // Only some runs reject a request as unavailable, so this invariant is omitted from the others.
  skipIfNothingChecked: true,
  createCheck({ count }) {
    return ({ event, effects, actor }) => {
      // An "ask" message carries a request to its coordinator.
      if (event?.kind !== "message" || event.message.kind !== "ask") return undefined;
      const isUnavailable = effects.some(
        (effect) =>
          effect.kind === "send" &&
          effect.message.kind === "rejected" &&
          effect.message.reason === "unavailable",
      );
      const { request } = event.message;
      const isPlain =
        request.kind === "get" ||
        ((request.kind === "put" || request.kind === "delete" || request.kind === "update") &&
          request.condition === undefined);
      const { state } = actor;
      // Every request can be attempted while no node is marked as down.
      if (!isPlain || (!isUnavailable && !hasDownPeer(state))) return undefined;
      const level = resolveLevel(request.consistency, state.setup.config);
      if (level === "SERIAL" || level === "LOCAL_SERIAL") return undefined;
      if (isUnavailable) count();
      const key = qualifyKey(request);
      const live = getReplicas(state, key).filter((address) => !isDown(state, address));
      const isPossible = live.length > 0 && satisfiesLevel(live, level, state);
      if (!isUnavailable) {
        const isAttempted = effects.some(
          (effect) =>
            effect.kind === "persist" ||
            (effect.kind === "send" && effect.message.kind !== "rejected"),
        );
        return isPossible || level === "ANY" || !isAttempted
          ? undefined
          : `${actor.address} attempted a ${request.kind} of ${key} at ${level} although it considers only ${live.join(", ") || "no replica"} alive`;
      }
      if (!isPossible) return undefined;
      return `${actor.address} rejected a ${request.kind} of ${key} at ${level} although it considers ${live.join(", ")} alive`;
    };
  },
});

function hasDownPeer(state: NodeState): boolean {
  for (const address of state.peers.keys()) if (isDown(state, address)) return true;
  return false;
}
