import { RecentMap } from "../../../../sim/parts/collections/recent-map.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import type {
  CassandraMessage,
  CassandraRecord,
} from "../../../../sim/systems/cassandra/messages.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { Share } from "../../../../sim/systems/cassandra/rows.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import type { RoleStep } from "../../../contracts/property.ts";
import { getLatestTimestamp } from "../rules/last-write-wins.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";
import { satisfiesLevel } from "../tracking/read-rules.ts";
import { isInitialZero } from "../tracking/stored-rows.ts";

/**
 * Checks each counter read against the lowest and highest values that the requested and
 * acknowledged updates allow. A client's retry counts as another increment. Counters that were
 * deleted or overwritten have no such bounds and are skipped.
 */
export const cassandraCounterReadsAreCorrect = defineInvariant({
  name: "cassandra-counter-reads-are-correct",
  label: "counter reads are correct",
  aspect: "consistency",
  violation: "wrong counter values",
  statement:
    "A counter read includes every acknowledged increment whose quorum it overlaps, and no increment twice.",
  source: "Cassandra's manual, counters",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    /**
     * For each counter, `min` is its value if only the requested decrements took effect, and `max`
     * is its value if only the increments did.
     */
    const requestedRange = new Map<string, { readonly min: number; readonly max: number }>();
    const fractionalCounters = new Set<string>();
    const shareClocks = new Map<string, number>();
    const incrementTimestamps = new RecentMap<RequestId, number>(1 << 14);
    return (step) => {
      const roleStep = tracker.observe(step);
      const { actor } = roleStep;
      const shareError =
        requestedRange.size === 0
          ? undefined
          : checkShareClocks(roleStep, shareClocks, incrementTimestamps);
      if (shareError !== undefined) return shareError;
      if (tracker.startedRequest?.request.kind === "update") {
        const { key } = tracker.startedRequest;
        const { add } = tracker.startedRequest.request;
        const { min, max } = requestedRange.get(key) ?? { min: 0, max: 0 };
        requestedRange.set(key, { min: min + Math.min(0, add), max: max + Math.max(0, add) });
        if (!Number.isInteger(add)) fractionalCounters.add(key);
      }
      for (const { tracked, response } of tracker.completed) {
        const { request, key, confirmations } = tracked;
        const range = requestedRange.get(key);
        if (range === undefined) continue;
        if (fractionalCounters.has(key) || !tracker.getLog(key).mutations.every(isInitialZero))
          continue;
        const timestamp = incrementTimestamps.get(request.request);
        const holders =
          timestamp === undefined ? undefined : tracker.getLog(key).listHolders(timestamp);
        // LOCAL levels refer to the data center of the replica that leads the increment, which is
        // also the coordinator's data center.
        if (holders !== undefined && !satisfiesLevel(holders, tracked.level, actor.state)) {
          return `${actor.address} acknowledged an increment of ${key} at ${tracked.level} with copies on ${counted(holders.length, "disk")}`;
        }
        if (request.kind !== "get") continue;
        count();
        const visible = confirmations.filter((each) => tracker.mustSee(tracked, each, actor.state));
        const min = visible.reduce((sum, { added }) => sum + added, range.min);
        const max = visible.reduce((sum, { subtracted }) => sum - subtracted, range.max);
        const value = Number(response.value ?? 0);
        if (value >= min && value <= max) continue;
        return `${actor.address} returned ${value} for ${key}, but the requested and acknowledged updates allow only ${min} to ${max}`;
      }
      return undefined;
    };
  },
});

/**
 * Checks that each increment raises the clock of a share, which is one node's part of a counter's
 * sum. Replicas keep the version of each share with the highest clock, so an increment that raises
 * no clock is lost.
 */
function checkShareClocks(
  { event, effects, actor }: RoleStep<NodeState, CassandraMessage, CassandraRecord>,
  shareClocks: Map<string, number>,
  incrementTimestamps: RecentMap<RequestId, number>,
): string | undefined {
  if (event?.kind !== "message" || event.message.kind !== "count") return undefined;
  for (const effect of effects) {
    const write =
      effect.kind === "send"
        ? effect.message
        : effect.kind === "persist"
          ? effect.record
          : undefined;
    if (write?.kind !== "write" && write?.kind !== "row") continue;
    incrementTimestamps.set(event.message.increment, getLatestTimestamp(write.row));
    const raised = Object.entries<Share>(write.row.cells[0]?.shares ?? {}).filter(
      ([id, { clock }]) => clock > (shareClocks.get(`${write.key} ${id}`) ?? 0),
    );
    for (const [id, { clock }] of raised) shareClocks.set(`${write.key} ${id}`, clock);
    return raised.length > 0
      ? undefined
      : `${actor.address} reused a share clock for an increment of ${write.key}, so one increment will be lost`;
  }
  return undefined;
}
