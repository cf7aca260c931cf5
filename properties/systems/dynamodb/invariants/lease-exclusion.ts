import type { Address } from "../../../../sim/kernel/role.ts";
import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { formatBallot } from "../../../../sim/parts/replication/ballot.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleView } from "../../../contracts/property.ts";
import { getGroupName } from "../groups/replica-filters.ts";

/**
 * Detects split brain: two replicas that would both serve a strongly consistent read at the same
 * instant. The check uses true simulation time, which the replicas cannot observe.
 */
export const leaseExclusion = defineInvariant({
  name: "lease-exclusion",
  label: "one serving leader at a time",
  aspect: "consistency",
  violation: "two leaders at once",
  statement:
    "At any time, at most one replica of a group can serve writes and strongly consistent reads.",
  source: "ATC '22, §3, §6.2 (a new leader waits until the old lease has expired)",
  watches: [replica],
  subscriptions: [subscribe(replica, { during: { role: ["leader"] } })],
  groupBy: getGroupName,
  createCheck({ world, count }) {
    // Remember every replica that has ever served as leader, because a former leader may no longer
    // be a member of the group.
    const leaders = new Set<Address>();
    return ({ actor }) => {
      if (!isServingLeader(actor)) return undefined;
      count();
      leaders.add(actor.address);
      if (leaders.size === 1) return undefined;
      for (const member of leaders) {
        if (member === actor.address) continue;
        const other = world.at(member, replica);
        if (other === undefined || !isServingLeader(other)) continue;
        return `${describeLease(actor)} and ${describeLease(other)} are serving as leader at the same time`;
      }
      return undefined;
    };
  },
});

/** Whether the replica is the leader and its lease is still valid on its own clock. */
export const isServingLeader = (view: RoleView<ReplicaState, unknown>): boolean =>
  view.state.role === "leader" && view.clock < view.state.leaseEnd;

const describeLease = ({ address, state, clock }: RoleView<ReplicaState, unknown>): string =>
  `${address} (ballot ${formatBallot(state.promised)}, lease valid for another ${(state.leaseEnd - clock) / 1000} ms on its clock)`;
