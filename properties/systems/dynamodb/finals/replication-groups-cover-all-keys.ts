import { hasSameEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { findCoverageError as whyNotCovering } from "../../../../sim/parts/items/key-range.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type { Item } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { findFirstError } from "../../../contracts/invariant.ts";
import { defineFinalCheck, type Finding, type World } from "../../../contracts/property.ts";
import { type FleetGroup, listFleetGroups } from "../groups/fleet-groups.ts";

/**
 * Checks the result of splits. After all faults have healed, the key ranges of a table's groups
 * must cover the table, and every member of a group must be running and hold the same items.
 */
export const replicationGroupsCoverAllKeys = defineFinalCheck({
  name: "replication-groups-cover-all-keys",
  label: "replication groups cover every key",
  aspect: "other",
  violation: "replication groups disagree about keys or members",
  statement:
    "At the end of the run, every key belongs to exactly one replication group, and the members of each group agree.",
  source: "ATC '22, §3 (partitions are contiguous and cover the table), §4.4; claims W5, F5",

  check(world) {
    const groups = listFleetGroups(world);
    const active = groups.filter(({ idle }) => !idle);
    const error =
      findCoverageError(groups) ??
      findFirstError(active, (group) => findDisagreement(world, group));
    if (error !== undefined) return { verdict: "broken", checked: groups.length, reason: error };
    return {
      verdict: active.length === 0 ? "unknown" : "holds",
      checked: groups.length,
      reason: `the tables are covered by ${counted(groups.length, "replication group")}, and the members agree in every active group (${active.length})`,
    } satisfies Finding;
  },
});

function findCoverageError(groups: readonly FleetGroup[]): string | undefined {
  return findFirstError([...new Set(groups.map(({ table }) => table))], (table) => {
    const ranges = groups.filter((group) => group.table === table).map(({ range }) => range);
    const reason = whyNotCovering(ranges);
    return reason === undefined ? undefined : `table ${table}: ${reason}`;
  });
}

function findDisagreement(
  world: World,
  { partition, members, leader }: FleetGroup,
): string | undefined {
  if (members.every((member) => isUntouched(world.at(member, replica)?.state))) return undefined;
  if (leader === undefined) return `${partition} has no leader among ${members.join(", ")}`;
  const { committed, items, range, setup } = leader.state;
  return findFirstError(members, (member) => {
    const other = world.at(member, replica)?.state;
    // Replicas of an idle group start on demand. If nothing was written, only the leader is
    // running.
    if (other === undefined) return committed === 0 ? undefined : `${member} is not running`;
    if (other.setup.kind === "log" || setup.kind === "log") return undefined;
    if (other.committed !== committed) {
      return `${member} has applied ${counted(other.committed, "record")}, but the leader ${leader.address} has applied ${committed}`;
    }
    if (other.range.from !== range.from || other.range.to !== range.to) {
      return `${member} and ${leader.address} hold different key ranges`;
    }
    if (other.items === items || hasSameEntries(other.items, items, isSameItem)) return undefined;
    return `${member} and ${leader.address} hold different items`;
  });
}

const isSameItem = (left: Item, right: Item): boolean =>
  left.value === right.value &&
  left.bytes === right.bytes &&
  left.lsn === right.lsn &&
  (left.extras === right.extras || JSON.stringify(left.extras) === JSON.stringify(right.extras));

/**
 * Whether the replica has not started, or has not been written to since the run began. Replicas
 * start on demand, so a group that has only been read may have no running leader.
 */
const isUntouched = (state: Readonly<ReplicaState> | undefined): boolean =>
  state === undefined ||
  (state.setup.established === true &&
    state.log.last <= (state.setup.born ?? 0) &&
    (state.role === "leader" || state.delegated !== undefined));
