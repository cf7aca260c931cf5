import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { type Ballot, formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { isLeading } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";

/** Two leaders with the same ballot could commit different records at the same position. */
export const oneLeaderPerBallot = defineInvariant({
  name: "one-leader-per-ballot",
  label: "one leader per ballot",
  aspect: "consistency",
  violation: "two leaders in one ballot",
  statement: "Each ballot has at most one leader.",
  source: "ATC '22, §3 (Multi-Paxos); Lamport 2001, §2.2",
  watches: [replica],
  subscriptions: [subscribe(replica, { during: { role: ["leader", "waiting"] } })],
  groupBy: getGroupName,
  createCheck({ count }) {
    const leaders = new Map<Ballot, string>();
    let newest = { ballot: 0, address: "" };
    return ({ actor }) => {
      if (!isLeading(actor.state)) return undefined;
      const { address, state } = actor;
      count();
      // A leader's own ballot is `promised`. Skip the lookup if the leader and ballot have not
      // changed.
      if (newest.ballot === state.promised && newest.address === address) return undefined;
      newest = { ballot: state.promised, address };
      const other = leaders.get(state.promised);
      leaders.set(state.promised, address);
      return other === undefined || other === address
        ? undefined
        : `${address} and ${other} have both been leader of ballot ${formatBallot(state.promised)}`;
    };
  },
});
