import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";

/**
 * The comparison starts over at each restart, because a crash may lose a replica's commit position.
 * It never loses the committed records.
 */
export const commitIndexNeverRegresses = defineInvariant({
  name: "commit-index-never-regresses",
  label: "commit position never regresses",
  aspect: "other",
  violation: "a replica lost its commit position",
  statement:
    "A replica's commit position never decreases, and its log always reaches that position.",
  source: "ATC '22, §3; Paxos: a chosen value never changes",
  watches: [replica],
  groupBy: getGroupName,
  createCheck({ count }) {
    const known = new Map<string, { starts: number; committed: number }>();
    return ({ actor, event }) => {
      const { address, state, starts } = actor;
      count();
      const { committed } = state;
      if (state.log.last < committed) {
        return `${address} has committed up to position ${committed}, but its log ends at position ${state.log.last}`;
      }
      const before = known.get(address);
      // A removed replica may be recreated, empty, at the same address.
      const isNew = before === undefined || event === undefined;
      if (isNew || before.starts !== starts) {
        known.set(address, { starts, committed });
        return undefined;
      }
      if (committed < before.committed) {
        return `the commit position of ${address} moved backward from ${before.committed} to ${committed}`;
      }
      before.committed = committed;
      return undefined;
    };
  },
});
