import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";

/**
 * Tracks the highest position that each follower has received in each ballot, and compares it with
 * the follower's acknowledgments. Comparing the follower's log with the leader's would seldom find
 * a false acknowledgment, because a record from an earlier leader usually equals the new leader's
 * record.
 */
export const acknowledgedRecordsWereReceived = defineInvariant({
  name: "acknowledged-records-were-received",
  label: "followers acknowledge only received records",
  aspect: "other",
  violation: "a follower acknowledged a record that it lacked",
  statement:
    "A follower acknowledges an uncommitted position only after it has received that position in the same ballot.",
  source: "Lamport 2001, §2.2 (an acceptor accepts a proposal for one ballot)",
  watches: [replica],
  subscriptions: [
    subscribe(replica, {
      receives: ["append", "copy", "join", "join-part"],
      sends: ["append-ack", "heartbeat-ack"],
    }),
  ],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const lastReceived = new Map<string, number>();
    return ({ actor, event, effects }) => {
      const { address, state } = actor;
      const receive = (ballot: number, lsn: number): void => {
        const key = `${address} ${ballot}`;
        lastReceived.set(key, Math.max(lastReceived.get(key) ?? 0, lsn));
      };
      if (event?.kind === "message") {
        const { message } = event;
        if (message.kind === "append")
          receive(message.ballot, message.previous + message.records.length);
        // A snapshot replaces the whole log, so it counts as receiving every position.
        if (message.kind === "copy" || message.kind === "join" || message.kind === "join-part")
          receive(state.promised, state.log.last);
      }
      for (const effect of effects) {
        if (effect.kind !== "send") continue;
        const { message } = effect;
        if (message.kind !== "append-ack" && message.kind !== "heartbeat-ack") continue;
        const { ballot, upTo } = message;
        if (upTo <= state.committed) continue;
        count();
        if (upTo > (lastReceived.get(`${address} ${ballot}`) ?? 0))
          return `${address} acknowledged position ${upTo}, which it had not received in ballot ${formatBallot(ballot)}`;
      }
      return undefined;
    };
  },
});
