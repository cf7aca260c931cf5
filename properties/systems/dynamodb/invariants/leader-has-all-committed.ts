import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getGroupName } from "../groups/replica-filters.ts";
import { isServingLeader } from "./lease-exclusion.ts";

/**
 * Compares each leader's commit position, when it starts serving, with the highest position that
 * any leader committed while serving. Other commits are ignored, because a deposed leader may not
 * know yet that it was replaced. It may even start serving within its own lease after its
 * successor, which is waiting for that lease to expire, has committed a first record.
 */
export const leaderHasAllCommitted = defineInvariant({
  name: "leader-has-all-committed",
  label: "new leaders have all commits",
  aspect: "other",
  violation: "a new leader lacked committed writes",
  statement: "A new leader has committed everything that earlier leaders committed while serving.",
  source: "claim F1; ATC '22, §3; Raft's leader completeness (Ongaro 2014, §3.6.3)",
  watches: [replica],
  subscriptions: [subscribe(replica, { changes: ["role"], during: { role: ["leader"] } })],
  groupBy: getGroupName,
  createCheck({ count }) {
    /** The lease end of each replica that was serving after its previous step. */
    const leaseEnds = new Map<string, number>();
    let highestCommitted = 0;
    return ({ actor }) => {
      const { address, state } = actor;
      const isServing = isServingLeader(actor);
      const previousLeaseEnd = leaseEnds.get(address);
      const wasServing = previousLeaseEnd !== undefined;
      if (!isServing && !wasServing) return undefined;
      if (isServing) leaseEnds.set(address, state.leaseEnd);
      else leaseEnds.delete(address);
      if (!wasServing) {
        count();
        if (state.committed < highestCommitted) {
          return `${address} started serving at commit position ${state.committed}, but an earlier leader had committed position ${highestCommitted}`;
        }
      }
      // A leader can commit and hand over in the same step.
      if (isServing || actor.clock < previousLeaseEnd!)
        highestCommitted = Math.max(highestCommitted, state.committed);
      return undefined;
    };
  },
});
