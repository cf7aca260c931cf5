import { subscribe } from "../../../../sim/kernel/subscription.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import {
  isLeading,
  type ReplicaState,
} from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { indexTable, isGlobal } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { withIndexes } from "../groups/replica-filters.ts";
import type { EntryTracker } from "../indexes/entry-tracker.ts";
import { shareEntries } from "../indexes/shared-entries.ts";
import { computeIndexQueueCapacity } from "../rules/capacity.ts";

/**
 * Independently counts the index entries that a table's partitions have committed and their GSIs
 * lack. A write admitted before the queue filled may commit afterward and add two entries, so the
 * bound allows for the peak number of in-flight writes.
 */
export const indexBacklogBounded = defineInvariant({
  name: "index-backlog-bounded",
  label: "GSI backlog is bounded",
  aspect: "other",
  violation: "GSI backlog above its limit",
  statement:
    "The backlog between a partition and a GSI never exceeds the capacity of their queue, and writes are throttled only if that queue can be full.",
  source: "developer guide, GSI throttling; AWS hands-on lab on GSI back pressure; claim K5",
  watches: [replica],
  subscriptions: [
    subscribe(replica, {
      marks: ["throttled-by-index"],
      changes: ["committed"],
      during: { role: ["leader", "waiting"] },
    }),
  ],
  appliesTo: withIndexes,
  skipIfNothingChecked: true,
  createCheck({ world, count }) {
    let hasBacklogChanged = false;
    const tracker = shareEntries(world, () => {
      hasBacklogChanged = true;
    });
    const peakInFlight = new Map<string, number>();
    const committed = new Map<string, number>();
    return ({ actor, effects }) => {
      const { state } = actor;
      tracker.after(state, world.now);
      const { config, derived: derivedData, partition = "" } = state.setup;
      if (derivedData?.table.indexes === undefined || !config.gsiBackPressure) return undefined;
      const isThrottling = effects.some(
        (effect) => effect.kind === "mark" && effect.name === "throttled-by-index",
      );
      if (isThrottling && !mayHaveFullQueue(state))
        return `${actor.address} throttled a write although no GSI queue of ${partition} can be full`;
      const hasCommitted = state.committed > (committed.get(partition) ?? 0);
      if (hasCommitted) committed.set(partition, state.committed);
      // A leader can commit and hand over in the same step.
      else if (!isLeading(state)) return undefined;
      const inFlight = state.log.last - state.committed;
      if (inFlight > (peakInFlight.get(partition) ?? 0)) peakInFlight.set(partition, inFlight);
      if (!hasBacklogChanged) return undefined;
      hasBacklogChanged = false;
      count();
      return findOverfullQueue(
        state,
        tracker,
        maxEntriesPerWrite * ((peakInFlight.get(partition) ?? 0) + 1),
      );
    };
  },
});

/** A write that changes the index key removes one entry and adds another. */
const maxEntriesPerWrite = 2;

/** A queue holds only the entries of the records after the GSI's logged position (`consumerPositions`). */
function mayHaveFullQueue({
  setup,
  consumerPositions,
  committed,
}: Readonly<ReplicaState>): boolean {
  const { config, derived: derivedData, born: splitLsn = 0 } = setup;
  return (derivedData?.table.indexes ?? []).filter(isGlobal).some((index) => {
    const position =
      consumerPositions?.get(indexTable(derivedData!.table.name, index.name)) ?? splitLsn;
    return maxEntriesPerWrite * (committed - position) >= computeIndexQueueCapacity(config, index);
  });
}

function findOverfullQueue(
  { setup, consumerPositions }: Readonly<ReplicaState>,
  { waiting, listPending }: EntryTracker,
  allowance: number,
): string | undefined {
  const { config, derived: derivedData, partition = "" } = setup;
  for (const index of derivedData?.table.indexes?.filter(isGlobal) ?? []) {
    const name = indexTable(derivedData?.table.name ?? "", index.name);
    // Skip a deleted index. `consumerPositions` holds the positions of the log's consumers and also marks
    // deleted indexes.
    if (consumerPositions?.has(`${name} deleted`)) continue;
    const queue = `${partition} ${name}`;
    const limit = computeIndexQueueCapacity(config, index);
    if ((waiting.get(queue) ?? 0) <= limit + allowance) continue;
    // TTL deletions consume no capacity, so back pressure does not limit them.
    const backlog = listPending().filter(
      (each) => each.queue === queue && !each.isTtlDelete,
    ).length;
    if (backlog > limit + allowance) {
      return `the backlog from ${partition} to ${name} has ${counted(backlog, "entry", "entries")}, expected at most ${limit}, plus ${allowance} for in-flight writes`;
    }
  }
  return undefined;
}
