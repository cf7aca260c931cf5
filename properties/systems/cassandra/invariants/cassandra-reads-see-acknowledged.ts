import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { type ClusterTracker, getTracker } from "../tracking/cluster-tracker.ts";
import { checkResult, findRequired, satisfiesLevel } from "../tracking/read-rules.ts";
import type { TrackedRequest } from "../tracking/tracked-request.ts";

/**
 * Checks that a read returns the latest acknowledged or previously read value whose quorum overlaps
 * its own, or a newer value. Values are ordered by write timestamp, which need not follow real
 * time.
 *
 * A replica that loses its disk also loses its copies of earlier writes. A read may miss such a
 * write only if the write began before the disk was lost and too few copies remain to overlap the
 * read's quorum.
 */
export const cassandraReadsSeeAcknowledged = defineInvariant({
  name: "cassandra-reads-see-acknowledged",
  label: "quorum reads see acknowledged writes",
  aspect: "staleness",
  violation: "stale quorum reads",
  statement:
    "A read whose quorum overlaps that of an acknowledged write or an earlier read returns that value or a newer one.",
  source: "Cassandra's manual, Dynamo page: W + R > RF; read repair: monotonic quorum reads",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    return (step) => {
      const { actor } = tracker.observe(step);
      for (const { tracked, response } of tracker.completed) {
        const { request, key, confirmations } = tracked;
        if (request.kind !== "get" || tracker.getLog(key).isCounter) continue;
        const required = findRequired(tracker, tracked, confirmations, actor.state);
        if (required !== undefined) count();
        const error =
          checkResult(tracker, actor, key, response.value, required) ??
          checkReadRepair(tracker, tracked, response.value, actor.state);
        if (error !== undefined) return error;
      }
      return undefined;
    };
  },
});

/**
 * Checks that the result of a read was on a quorum before the response. Blocking read repair
 * ensures this, which makes reads monotonic.
 */
function checkReadRepair(
  tracker: ClusterTracker,
  tracked: TrackedRequest,
  value: Value | undefined,
  state: NodeState,
): string | undefined {
  const { key, level, isSerial, read, ring } = tracked;
  if (isSerial || read === undefined || state.setup.config.readRepair === "NONE") return undefined;
  const row = read.merged ?? read.found.find((each) => each.row !== undefined)?.row;
  const timestamp = row === undefined ? Number.NEGATIVE_INFINITY : getLatestTimestamp(row);
  if (timestamp === Number.NEGATIVE_INFINITY) return undefined;
  const holders = tracker.getLog(key).listHolders(timestamp);
  if (!satisfiesLevel(holders, level, state)) {
    return `${state.self} returned ${value ?? "no row"} for ${key} at ${level} before read repair finished: only ${holders.join(", ")} had stored it`;
  }
  // Require later reads to see this result only if the ring is not changing, because read repair
  // does not write to pending replicas.
  if (state.ring === ring && tracker.ring.isCurrent({ ring, nextRing: ring }))
    tracker.confirm(tracked, key, timestamp);
  return undefined;
}
