import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { defineFinalCheck } from "../../../contracts/property.ts";
import { listFleetGroups } from "../groups/fleet-groups.ts";

/** The maximum size of a partition (Developer Guide, quotas: 10 GB). */
const maxPartitionBytes = 10_000_000_000;

/**
 * Includes `bulkBytes`, the partition's share of the bytes that the table held when the run began.
 */
const computePartitionSize = ({ items, ballast: bulkBytes }: Readonly<ReplicaState>): number =>
  listSortedEntries(items).reduce((sum, [, { bytes }]) => sum + bytes, bulkBytes);

export const partitionsWithinSize = defineFinalCheck({
  name: "partitions-within-size",
  label: "partitions stay within the size limit",
  aspect: "other",
  violation: "partition above its size limit",
  statement: "At the end of the run, no partition is larger than 10 GB.",
  source: "developer guide, service quotas; claim W5",

  check(world) {
    const leaders = listFleetGroups(world).flatMap(({ leader }) =>
      leader === undefined ? [] : [leader],
    );
    const sizes = leaders.map(({ address, state }) => ({
      address,
      bytes: computePartitionSize(state),
    }));
    const largest = sizes.sort((left, right) => right.bytes - left.bytes)[0];
    if (largest === undefined) {
      return { verdict: "unknown", checked: 0, reason: "no partition has a leader" };
    }
    return {
      verdict: largest.bytes <= maxPartitionBytes ? "holds" : "broken",
      checked: sizes.length,
      reason: `the largest partition, led by ${largest.address}, holds ${largest.bytes} bytes; the limit is ${maxPartitionBytes}`,
    };
  },
});
