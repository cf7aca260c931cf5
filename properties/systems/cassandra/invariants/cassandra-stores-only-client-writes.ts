import { node } from "../../../../sim/systems/cassandra/node.ts";
import type { Row } from "../../../../sim/systems/cassandra/rows.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { getTracker } from "../tracking/cluster-tracker.ts";
import { isWrittenBy, type Mutation } from "../tracking/key-log.ts";
import { listRows } from "../tracking/request-terms.ts";

export const cassandraStoresOnlyClientWrites = defineInvariant({
  name: "cassandra-stores-only-client-writes",
  label: "replicas store only client writes",
  aspect: "consistency",
  violation: "a replica stored data that no client wrote",
  statement:
    "Every stored cell and tombstone has the value, timestamp and expiry of a client write that was not rejected.",
  source: "Cassandra's manual, Dynamo page and hints",
  watches: [node],
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    const tracker = getTracker(world);
    return (step) => {
      const { event, actor } = tracker.observe(step);
      if (event?.kind !== "persisted") return undefined;
      for (const { key, row } of listRows(event.record)) {
        // Skip counters, whose cells hold per-node shares instead of a written value.
        if (row.cells[0]?.shares !== undefined) continue;
        count();
        const unknown = describeUnknownPart(row, tracker.getLog(key).mutations);
        if (unknown !== undefined)
          return `${actor.address} stored ${unknown} in ${key}, which matches no client write`;
      }
      return undefined;
    };
  },
});

function describeUnknownPart(
  { tombstone, cells }: Row,
  mutations: readonly Mutation[],
): string | undefined {
  if (tombstone !== undefined) {
    const source = mutations.findLast(
      ({ timestamp, value, removedAt }) =>
        timestamp === tombstone.stamp && value === undefined && removedAt === tombstone.since,
    );
    if (source === undefined) return `a tombstone with timestamp ${tombstone.stamp}`;
  }
  for (const cell of cells) {
    const source = mutations.findLast(
      (each) => each.timestamp === cell.stamp && isWrittenBy(cell, each),
    );
    if (source === undefined) return `${cell.value} with timestamp ${cell.stamp}`;
  }
  return undefined;
}
