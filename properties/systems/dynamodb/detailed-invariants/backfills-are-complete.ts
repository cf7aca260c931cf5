import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseEntryKey } from "../../../../sim/parts/items/primary-key.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import { replica } from "../../../../sim/systems/dynamodb/replication-group/replica.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { indexTable } from "../../../../sim/systems/dynamodb/tables.ts";
import { defineInvariant } from "../../../contracts/invariant.ts";
import { computeExpectedEntry, formatEntryLocation } from "../indexes/expected-entry.ts";
import { commitSteps, followCommitted } from "../recorders/committed-records.ts";

/**
 * Collects the index entries as they commit, and checks at the end of a backfill that each
 * preexisting item has its entry. Convergence checks would miss an incomplete backfill if a retry
 * or a later write supplied the entry.
 */
export const backfillsAreComplete = defineInvariant({
  name: "backfills-are-complete",
  label: "GSI backfills are complete",
  aspect: "consistency",
  violation: "a GSI backfill missed items",
  statement: "A GSI backfill ends only after the index has committed all preexisting items.",
  source: "developer guide, managing GSIs (backfilling)",
  watches: [replica],
  subscriptions: [commitSteps],
  skipIfNothingChecked: true,
  createCheck({ count }) {
    const readCommitted = followCommitted();
    const entries = new Set<string>();
    return (step) => {
      const { table, records = [] } = readCommitted(step) ?? {};
      for (const record of records) {
        // Only index entries have a `source`, which is the log position of the table write that
        // produced them.
        if (record.extras?.source !== undefined) {
          const { partition, sort, of: baseKey } = parseEntryKey(record.key);
          entries.add(
            `${table} ${formatEntryLocation(partition, sort, baseKey)} = ${record.value}`,
          );
        }
        for (const entry of listBackfilledEntries(step.actor.state, record)) {
          count();
          if (!entries.has(entry))
            return `${step.actor.address} ended a backfill before the entry ${JSON.stringify(entry)} was committed`;
        }
      }
      return undefined;
    };
  },
});

/**
 * If the record ends a backfill, lists the index entries of the items that are unchanged since the
 * backfill began.
 *
 * A "followed" record logs the progress of the log's consumers, and `consumerPositions` holds the positions
 * logged so far. The markers "<index> begun" and "<index> scanned" denote the start and end of a
 * backfill.
 */
function listBackfilledEntries(
  { setup, consumerPositions, items }: Readonly<ReplicaState>,
  { order }: LogRecord,
): readonly string[] {
  const table = setup.derived?.table;
  if (order?.kind !== "followed" || table?.indexes === undefined) return [];
  return table.indexes.flatMap((index) => {
    const name = indexTable(table.name, index.name);
    if (!order.upTo.some(([marker]) => marker === `${name} scanned`)) return [];
    const start = consumerPositions?.get(`${name} begun`) ?? Number.POSITIVE_INFINITY;
    return listSortedEntries(items).flatMap(([key, item]) => {
      const entry = item.lsn <= start ? computeExpectedEntry(index, key, item) : undefined;
      return entry === undefined ? [] : [`${name} ${entry.place} = ${entry.projected}`];
    });
  });
}
