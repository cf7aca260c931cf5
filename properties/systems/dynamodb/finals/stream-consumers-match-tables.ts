import { listSortedEntries } from "../../../../sim/parts/collections/ordered-map.ts";
import { parseItemKey } from "../../../../sim/parts/items/primary-key.ts";
import type { Value } from "../../../../sim/parts/requests/condition.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import { streamSince } from "../../../../sim/systems/dynamodb/derived.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { streamConsumer } from "../../../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type {
  ConsumerState,
  Totals,
} from "../../../../sim/systems/dynamodb/streams/consumer/state.ts";
import type { StreamRecord } from "../../../../sim/systems/dynamodb/streams/messages.ts";
import { defineFinalCheck, type World } from "../../../contracts/property.ts";
import { findNewestReplica, listReplicationGroups } from "../groups/replication-groups.ts";
import { listStoredShards } from "../groups/stored-shards.ts";

/**
 * Applies after the system has quiesced, to consumers that read their stream from the beginning and
 * have no event filter.
 */
export const streamConsumersMatchTables = defineFinalCheck({
  name: "stream-consumers-match-tables",
  label: "stream consumers match the table",
  aspect: "consistency",
  violation: "stream consumer does not match the table",
  statement:
    "A stream consumer's aggregate or copy matches the table, and an archiving consumer has every stream record.",
  source: "developer guide, Streams (each change once, in order); claim S2",

  check(world) {
    let checked = 0;
    const summaries: string[] = [];
    for (const { state, up } of world.instancesOf(streamConsumer)) {
      const { spec } = state.setup;
      const comparison = up && compareWithTable(world, state);
      if (!comparison) continue;
      const { seen, expected, count } = comparison;
      checked += count;
      if (seen !== expected) {
        return {
          verdict: "broken",
          checked,
          reason: `consumer ${spec.name} has ${seen}, expected ${expected}`,
        };
      }
      summaries.push(`consumer ${spec.name} has ${seen}`);
    }
    if (checked === 0)
      return {
        verdict: "unknown",
        checked,
        reason: "no consumer aggregated, archived or copied a stream",
      };
    return { verdict: "holds", checked, reason: `${summaries.join(", ")}, as expected` };
  },
});

interface Comparison {
  readonly seen: string;
  readonly expected: string;
  /** The number of items or records compared. */
  readonly count: number;
}

/** Returns undefined for a consumer that keeps no result, or that does not get every change. */
export function compareWithTable(
  world: World,
  state: Readonly<ConsumerState>,
): Comparison | undefined {
  const { from, kind, only } = state.setup.spec;
  if (from === "latest" || kind === "broadcast" || only) return undefined;
  const compare = { aggregate: compareAggregate, archive: compareArchive, copy: compareCopy };
  return compare[kind](world, state);
}

function compareAggregate(world: World, { setup, totals }: Readonly<ConsumerState>): Comparison {
  const { table } = setup.spec;
  const currentTotals = computeTableTotals(world, table);
  const initialTotals = computeInitialTotals(world, table);
  // The consumer sees only the changes, so its result starts from the table's initial totals.
  const seenTotals = {
    items: initialTotals.items + totals.items,
    sum: initialTotals.sum + totals.sum,
  };
  return {
    seen: formatTotals(seenTotals),
    expected: formatTotals(currentTotals),
    count: currentTotals.items,
  };
}

const formatTotals = ({ items, sum }: Totals): string =>
  `${counted(items, "item")} with a sum of ${sum}`;

const computeTableTotals = (world: World, table: string): Totals =>
  sumItems(
    listPartitionStates(world, table).flatMap(({ items }) =>
      listSortedEntries(items).map(([, item]) => item),
    ),
  );

/**
 * Computes the table's totals at the time its stream was enabled, if that was after the table was
 * created. It sums the items not written since then, and the old image in the first stream record
 * of every other item. The `streamSince` entry of a replica's `consumerPositions` map is the log position at
 * which the stream began.
 */
function computeInitialTotals(world: World, table: string): Totals {
  const partitions = listPartitionStates(world, table);
  if (!partitions.some(({ consumerPositions }) => consumerPositions?.has(streamSince)))
    return sumItems([]);
  const firstRecordByKey = new Map<string, StreamRecord>();
  for (const partitionShards of listStoredShards(world)) {
    if (partitionShards.table !== table) continue;
    for (const record of partitionShards.shards.flatMap(({ records }) => records)) {
      const known = firstRecordByKey.get(record.key);
      if (known === undefined || record.sequence < known.sequence)
        firstRecordByKey.set(record.key, record);
    }
  }
  const unchangedItems = partitions.flatMap(({ items, consumerPositions }) => {
    const since = consumerPositions?.get(streamSince) ?? 0;
    // Preloaded items have the value 0 or -1. A write that keeps that value has no record.
    return listSortedEntries(items).flatMap(([key, item]) =>
      item.lsn <= since || ((item.value === 0 || item.value === -1) && !firstRecordByKey.has(key))
        ? [item]
        : [],
    );
  });
  const oldImages = [...firstRecordByKey.values()].flatMap(({ before }) => before ?? []);
  return sumItems([...unchangedItems, ...oldImages]);
}

/** Returns the state of the most up-to-date replica of each partition. */
const listPartitionStates = (world: World, table: string): readonly Readonly<ReplicaState>[] =>
  listReplicationGroups(world)
    .flatMap(({ views }) => findNewestReplica(views) ?? [])
    .filter(({ setup }) => setup.table === table);

function sumItems(all: readonly { readonly value: Value | undefined }[]): Totals {
  const values = all.flatMap(({ value }) => value ?? []);
  const numbers = values.map((value) => (typeof value === "number" ? value : 0));
  return { items: values.length, sum: numbers.reduce((sum, value) => sum + value, 0) };
}

/** Compares the number of records on the stream servers with the number that the consumer archived. */
function compareArchive(
  world: World,
  { setup, archived, skipped }: Readonly<ConsumerState>,
): Comparison {
  let count = 0;
  for (const { table, shards } of listStoredShards(world)) {
    if (table !== setup.spec.table) continue;
    for (const { records } of shards) count += records.length;
  }
  return {
    seen:
      counted(archived, "record") +
      (skipped.length > 0 ? ` after discarding ${skipped.length}` : ""),
    expected: counted(count, "record"),
    count,
  };
}

/** Compares every item that has changed. The copy has only those, because it starts empty. */
function compareCopy(world: World, { setup, copy }: Readonly<ConsumerState>): Comparison {
  const { table } = setup.spec;
  const stored = new Map(
    listPartitionStates(world, table).flatMap(({ items }) => listSortedEntries(items)),
  );
  const changed = listStoredShards(world)
    .filter((each) => each.table === table)
    .flatMap(({ shards }) => shards.flatMap(({ records }) => records.map(({ key }) => key)));
  const keys = [...new Set([...changed, ...copy!.items.keys()])];
  const format = (item: { readonly value: Value | undefined } | undefined) =>
    item?.value === undefined ? "no item" : `the value ${JSON.stringify(item.value)}`;
  const wrong = keys.filter((key) => format(copy!.items.get(key)) !== format(stored.get(key)));
  const [first] = wrong;
  const all = `a copy of ${counted(keys.length, "item")}`;
  if (first === undefined) return { seen: all, expected: all, count: keys.length };
  return {
    seen: `${wrong.length} of ${counted(keys.length, "item")} wrong, such as ${format(copy!.items.get(first))} for ${parseItemKey(first).partition}`,
    expected: format(stored.get(first)),
    count: keys.length,
  };
}
