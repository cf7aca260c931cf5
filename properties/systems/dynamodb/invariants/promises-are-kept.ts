import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { sendsPromise } from "../groups/promise-messages.ts";
import { getGroupName } from "../groups/replica-filters.ts";

/**
 * After an acceptor has sent a promise or acknowledged a record, it must never accept a lower
 * ballot. This also applies after a crash, and after disk loss unless the replica stays out of the
 * protocol.
 */
export const promisesAreKept = defineInvariant({
  name: "promises-are-kept",
  label: "election promises are kept",
  aspect: "other",
  violation: "a replica broke its election promise",
  statement: "An active replica never reverts to a lower ballot than one it has promised.",
  source: "Lamport 2001, §2.2: acceptors must remember their promises",
  watches: [replica],
  subscriptions: [
    subscribe(replica, {
      sends: ["promised", "append-ack", "heartbeat-ack"],
      changes: ["role", "promised"],
    }),
  ],
  groupBy: getGroupName,
  createCheck({ count }) {
    const sentPromises = new Map<string, number>();
    return ({ actor, effects }) => {
      const { address, state } = actor;
      if (state.role === "joining" || state.role === "recovering") {
        // A replica that was removed and is being rebuilt has made no promises in this group.
        if (state.role === "joining") sentPromises.delete(address);
        return effects.some((effect) => sendsPromise(state, effect))
          ? `${address} voted while it was still ${state.role}`
          : undefined;
      }
      const promised = sentPromises.get(address) ?? 0;
      if (state.promised < promised) {
        return `${address} had promised ballot ${formatBallot(promised as never)} but reverted to ballot ${formatBallot(state.promised)}`;
      }
      // Skip the messages unless the replica's ballot is new, because a replica can promise only
      // its newest ballot.
      if (state.promised === promised) return undefined;
      if (!effects.some((effect) => sendsPromise(state, effect))) return undefined;
      count();
      sentPromises.set(address, state.promised);
      return undefined;
    };
  },
});
