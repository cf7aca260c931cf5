import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { emptyRow } from "../../../../sim/systems/cassandra/rows.ts";
import { defineFinalCheck, type Finding, type World } from "../../../contracts/property.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";

export const cassandraWritesKeepTheirReplicas = defineFinalCheck({
  name: "cassandra-writes-keep-their-replicas",
  label: "acknowledged writes keep their replicas",
  aspect: "loss",
  violation: "acknowledged writes missing from replicas",
  statement:
    "An acknowledged write, or a newer one, is on as many current replicas as its level requires, minus those that lost their disks or their unsynced commit log.",
  source: "Cassandra's manual, consistency levels",
  check: checkCopyCounts,
});

/**
 * Checks that each confirmed write is on enough replicas. A confirmation records that a write
 * reached a quorum, and its `by` field says whether the write was "acknowledged" or "read".
 */
export function checkCopyCounts(world: World): Finding {
  const tracker = getTracker(world);
  let checked = 0;
  for (const [key, log] of tracker.keys) {
    for (const confirmation of log.confirmations) {
      const { quorum, timestamp, by } = confirmation;
      const required = quorum.total - tracker.countLostCopies(confirmation);
      if (log.isCounter || required <= 0) continue;
      const replicas = tracker.listReplicas(key);
      const lacking = replicas.filter((address) => {
        const rows = world.at(address, node)?.state.rows;
        return rows === undefined
          ? !log.hasStored(address, timestamp)
          : getLatestTimestamp(rows.get(key) ?? emptyRow) < timestamp;
      });
      if (replicas.length - lacking.length >= required) checked += 1;
      else if (!tracker.mayBePurged(key, timestamp, tracker.setup.config)) {
        const reason = `the write of ${key} with timestamp ${timestamp} was ${by} and must be on ${counted(required, "replica")}, but is missing on ${lacking.join(", ")}`;
        return { verdict: "broken", checked: checked + 1, reason };
      }
    }
  }
  if (checked === 0)
    return { verdict: "unknown", checked, reason: "no acknowledged write is required to survive" };
  return {
    verdict: "holds",
    checked,
    reason: `found enough copies of ${counted(checked, "latest write")}`,
  };
}
