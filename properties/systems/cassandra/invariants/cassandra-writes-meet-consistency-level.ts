import { counted } from "../../../../sim/parts/text/counted.ts";
import { node } from "../../../../sim/systems/cassandra/node.ts";
import { getReplicas } from "../../../../sim/systems/cassandra/placement.ts";
import type { NodeState } from "../../../../sim/systems/cassandra/state.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";
import type { KeyLog, Mutation } from "../tracking/key-log.ts";
import { satisfiesLevel } from "../tracking/read-rules.ts";
import type { TrackedRequest } from "../tracking/tracked-request.ts";

/** Checks what nodes have flushed, not what they reported to the coordinator. */
export const cassandraWritesMeetConsistencyLevel = defineInvariant({
  name: "cassandra-writes-meet-consistency-level",
  label: "writes reach their consistency level",
  aspect: "other",
  violation: "writes acknowledged by too few replicas",
  statement:
    "When a write is acknowledged, as many replicas as its consistency level requires have it or a newer write in their commit logs.",
  source: "Cassandra's manual, consistency levels",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    return (step) => {
      const { state } = tracker.observe(step).actor;
      for (const { tracked } of tracker.completed) {
        const { request, mutations } = tracked;
        if (mutations.length === 0 && (request.kind === "put" || request.kind === "delete")) {
          return `${state.self} acknowledged a conditional write of ${tracked.key} that it never proposed`;
        }
        for (const mutation of mutations) {
          count();
          const error = checkCopies(tracker.getLog(mutation.key), mutation, tracked, state);
          if (error !== undefined)
            return `${state.self} acknowledged ${mutation.key} at ${tracked.level} ${error}`;
        }
      }
      return undefined;
    };
  },
});

function checkCopies(
  log: KeyLog,
  { key, timestamp }: Mutation,
  { level, ring, nextRing }: TrackedRequest,
  state: NodeState,
): string | undefined {
  if (level === "ANY")
    return log.isOnAnyDisk(timestamp) ? undefined : "with no copy or hint on disk";
  const holders = log.listHolders(timestamp);
  if (!satisfiesLevel(holders, level, state))
    return `with copies on ${counted(holders.length, "disk")} (${holders.join(", ") || "none"})`;
  if (ring === nextRing || state.ring !== ring || state.nextRing !== nextRing) return undefined;
  // During a ring change, reads may use either ring, so the write must reach its level on both.
  for (const checkedRing of [ring, nextRing]) {
    const replicas = getReplicas({ setup: state.setup, ring: checkedRing }, key);
    if (
      satisfiesLevel(
        holders.filter((holder) => replicas.includes(holder)),
        level,
        state,
      )
    )
      continue;
    return `during a ring change with copies on ${holders.join(", ")}, too few of the replicas ${replicas.join(", ")}`;
  }
  return undefined;
}
