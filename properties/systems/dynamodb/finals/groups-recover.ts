import { counted } from "../../../../sim/parts/text/counted.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { listReplicationGroups, type ReplicationGroup } from "../groups/replication-groups.ts";

/**
 * Inspects the replicas directly, because the final reads cannot detect a group that serves reads
 * but no longer commits writes.
 */
export const groupsRecover = defineFinalCheck({
  name: "groups-recover",
  label: "replication groups recover",
  aspect: "availability",
  violation: "a replication group did not recover",
  statement:
    "After all faults have healed, every group has a leader that has committed its whole log, and no member is still recovering.",
  source: "ATC '22, §5.1, §6",
  check(world) {
    const groups = listReplicationGroups(world).filter(({ idle }) => !idle);
    const checked = groups.length;
    const [reason] = groups.flatMap((group) => findProblem(group) ?? []);
    if (reason !== undefined) return { verdict: "broken", checked, reason };
    if (checked === 0) return { verdict: "unknown", checked, reason: "nothing was written" };
    return { verdict: "holds", checked, reason: `${counted(checked, "group")} can commit writes` };
  },
});

function findProblem({ members, views }: ReplicationGroup): string | undefined {
  const leader = views.find(({ state }) => state.role === "leader");
  if (leader === undefined) return `none of ${members.join(", ")} is a serving leader`;
  const { committed, log } = leader.state;
  if (committed < log.last)
    return `${leader.address} has committed only up to position ${committed} of ${log.last}`;
  const recovering = views.find(({ state }) => state.role === "recovering");
  return recovering && `${recovering.address} has not recovered from the loss of its disk`;
}
