/**
 * Converts a user's table description to a simulated DynamoDB table, with the stream consumers and
 * item attributes that it needs.
 */

import type {
  AttributeChoice,
  RelativeTimeRange,
} from "../../../sim/client/workload/attributes.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { IndexQueries } from "../../../sim/client/workload/page-choice.ts";
import type { TableChange } from "../../../sim/systems/dynamodb/control-plane/table-changes.ts";
import {
  applyDefaultPeaks,
  countInitialPartitions,
} from "../../../sim/systems/dynamodb/partitions.ts";
import type { ConsumerSpec } from "../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import {
  type Capacity,
  type IndexSpec,
  indexTable,
  type TableSpec,
} from "../../../sim/systems/dynamodb/tables.ts";
import type {
  DeployedIndex,
  DeployedTable,
  DescribedCapacity,
  DescribedTable,
} from "../../engine/described-table.ts";
import { regionName } from "./table-topology.ts";

/** The assumed size of a projected attribute's name and value, which no description gives. */
const attributeBytes = 100;

export function buildTableSpec(table: DeployedTable): TableSpec {
  const { name, sortKey, bytes = 0, indexes, stream, expiry, strong } = table;
  const regions = table.regions?.map(regionName);
  const view = regions === undefined || strong !== undefined ? stream : "new-and-old-images";
  return {
    name,
    capacity: toCapacity(table.capacity, table.start),
    bytes,
    ...(table.partitions !== undefined && { partitions: table.partitions }),
    sorted: sortKey !== undefined,
    ...(indexes.length === 0
      ? {}
      : { indexes: indexes.map((index) => buildIndexSpec(index, table)) }),
    ...(view === undefined ? {} : { stream: { view } }),
    ...(expiry === undefined ? {} : { expiry: { attribute: expiry } }),
    ...(strong === undefined
      ? { ...(regions && { regions }) }
      : { strong: strong.witness === undefined ? {} : { witness: regionName(strong.witness) } }),
  };
}

/** Returns the table's initial number of partitions, in each Region, under DynamoDB's settings. */
export function countTablePartitions(
  table: DeployedTable,
  settings: readonly { readonly name: string; readonly value: string }[],
): number {
  const [peakRead = 0, peakWrite = 0, tableQuota = 0] = ["peakRead", "peakWrite", "tableQuota"].map(
    (name) => Number(settings.find((each) => each.name === name)?.value),
  );
  const [spec] = applyDefaultPeaks([buildTableSpec(table)], { peakRead, peakWrite, tableQuota });
  return countInitialPartitions(spec!);
}

/**
 * Lists the UpdateTable requests for the control plane. GSIs follow a change of the table's
 * capacity mode, but not of its capacity units.
 */
export function listTableChanges(table: DeployedTable): readonly TableChange[] {
  const { name, regions, strong, indexes, updates = [] } = table;
  const hasTablePerRegion = regions !== undefined && strong === undefined;
  const names = hasTablePerRegion
    ? regions.map((region) => `${regionName(region)}:${name}`)
    : [name];
  let { mode } = table.capacity;
  return updates.flatMap(({ index: name, ...update }): readonly TableChange[] => {
    if (name !== undefined)
      return names.map((one) => ({ table: indexTable(one, name), ...update }));
    const next = "onDemand" in update ? "on-demand" : "provisioned";
    const isSwitched = next !== mode;
    mode = next;
    const affectedIndexes = indexes.filter(({ kind }) => kind === "global" && isSwitched);
    return names.flatMap((one) =>
      [one, ...affectedIndexes.map((index) => indexTable(one, index.name))].map((each) => ({
        table: each,
        ...update,
      })),
    );
  });
}

/** `savedBurst` starts with burst capacity. By default, only auto scaled reads or writes have it. */
function toCapacity(
  { mode, read = 1, write = 1, ...rest }: DescribedCapacity,
  start: DescribedTable["start"],
): Capacity {
  if (mode === "on-demand") return { mode, ...rest };
  const isInService = (direction: "read" | "write"): boolean =>
    start === undefined ? rest.scaling?.[direction] !== undefined : start === "in-service";
  const savedBurst = { read: isInService("read"), write: isInService("write") };
  return {
    mode,
    read,
    write,
    ...rest,
    ...((savedBurst.read || savedBurst.write) && { savedBurst }),
  };
}

function buildIndexSpec(index: DeployedIndex, table: DescribedTable): IndexSpec {
  const { name, kind, partitionKey, sortKey, projection, capacity, coverage = 1, bytes } = index;
  const keyNames = listKeyAttributes(kind === "local" ? undefined : partitionKey, sortKey);
  const usesTableKey = keyNames.some((key) => key === table.partitionKey || key === table.sortKey);
  const start = index.addedAt === undefined ? table.start : "new";
  const tableKeys = {
    partition: table.partitionKey,
    ...(table.sortKey !== undefined && { sort: table.sortKey }),
  };
  return {
    name,
    kind,
    ...(kind === "local" || partitionKey === undefined ? {} : { key: toIndexKey(partitionKey) }),
    ...(sortKey === undefined ? {} : { sort: toIndexKey(sortKey) }),
    projection:
      typeof projection === "string" ? projection : { bytes: projection.length * attributeBytes },
    ...(capacity === undefined ? {} : { capacity: toCapacity(capacity, start) }),
    ...(usesTableKey && { tableKeys }),
    ...(coverage < 1 && { coverage }),
    ...(kind === "global" && bytes !== undefined && { bytes }),
    ...(index.partitions !== undefined && { partitions: index.partitions }),
    ...(index.addedAt !== undefined && { from: index.addedAt }),
  };
}

/** Describes how clients query each index of the table. */
export const listIndexQueries = (table: DescribedTable): readonly IndexQueries[] =>
  table.indexes.map((index) => {
    const { name, key, tableKeys } = buildIndexSpec(index, table);
    return { name, ...(key !== undefined && { by: key }), ...(tableKeys && { tableKeys }) };
  });

/** A multi-attribute key is written as "state+shard". */
export const listKeyAttributes = (...keys: (string | undefined)[]): readonly string[] =>
  keys.flatMap((key) => key?.split("+") ?? []);

function toIndexKey(key: string): string | readonly string[] {
  const names = listKeyAttributes(key);
  return names.length === 1 ? key : names;
}

/** A table with a stream is assumed to have one consumer, such as a Lambda function. */
export function createStreamConsumers(table: DescribedTable, zone = "a"): readonly ConsumerSpec[] {
  if (table.stream === undefined || table.regions !== undefined) return [];
  // A sum can only be maintained from both images of each change.
  const kind = table.stream === "new-and-old-images" ? "aggregate" : "archive";
  return [{ name: "reader", table: table.name, zone, kind, ...table.reader }];
}

const defaultCardinality = 10_000;

/** Creates an attribute for each index key that is not a table key, and one for the TTL. */
export function buildItemAttributes({
  name: seedTable,
  partitionKey: key,
  sortKey: sort,
  indexes,
  expiry,
}: DescribedTable): readonly AttributeChoice[] {
  const names = new Set(
    indexes.flatMap((index) => listKeyAttributes(index.partitionKey, index.sortKey)),
  );
  const indexKeys = [...names].filter((name) => name !== key && name !== sort && name !== expiry);
  const ttlIndexing = expiry && names.has(expiry) ? { onEveryItem: true } : { unindexed: true };
  return [
    ...indexKeys.map((name) => ({
      name,
      values: prefixed({ prefix: `${name}-`, keys: uniformKeys({ keys: defaultCardinality }) }),
      stays: true,
      seedTable,
      onEveryItem: true,
    })),
    ...(expiry === undefined ? [] : [{ name: expiry, values: aDayFromNow, ...ttlIndexing }]),
  ];
}

/** A TTL value of 86,400 seconds from now. `below` is the range's exclusive upper bound. */
const aDayFromNow: RelativeTimeRange = { kind: "instants", from: 86_400, below: 86_401 };
