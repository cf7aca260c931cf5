import { node } from "../../../../sim/systems/cassandra/node.ts";
import { hasRingChanges } from "../../../../sim/systems/cassandra/ring-status.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { checkCopyCounts } from "../finals/cassandra-writes-keep-their-replicas.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";

/**
 * Counts the copies as soon as the ring changes, before repair or a later write can hide a
 * streaming bug.
 */
export const cassandraRingChangesKeepData = defineInvariant({
  name: "cassandra-ring-changes-keep-data",
  label: "ring changes keep data",
  aspect: "loss",
  violation: "writes missing from replicas after a ring change",
  statement:
    "When a node finishes joining or leaving, every acknowledged write is on enough of the new replicas.",
  source: "Cassandra's manual, topology changes",
  watches: [node],
  appliesTo: (first) => hasRingChanges(first.by(node)!.actor.state.setup.cluster),
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    let ring = "";
    return (step) => {
      const { actor } = tracker.observe(step);
      if (ring === tracker.ring.ring) return undefined;
      ring = tracker.ring.ring;
      const finding = checkCopyCounts(world);
      count(finding.checked);
      return finding.verdict === "broken"
        ? `after ${actor.address} changed the ring, ${finding.reason}`
        : undefined;
    };
  },
});
