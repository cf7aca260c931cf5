/** Converts a user's table description to a simulated DynamoDB table and its stream consumers. */

import { toRegionId } from "../../../properties/results/display-names.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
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
import { averageItemBytes, getChangeView, listConsumers } from "../../engine/described-table.ts";
import { describeIndexKeys } from "../../engine/index-keys.ts";

/** The assumed size of a projected attribute's name and value, which no description gives. */
const attributeBytes = 100;

export function buildTableSpec(table: DeployedTable, workloadItemBytes?: number): TableSpec {
  const { name, sortKey, bytes = 0, indexes, expiry, strong } = table;
  const stream = table.regions ? table.stream : getChangeView(table);
  const regions = table.regions?.map(toRegionId);
  const view = regions === undefined || strong !== undefined ? stream : "new-and-old-images";
  return {
    name,
    capacity: toCapacity(table.capacity, table.start),
    bytes,
    ...(table.partitions !== undefined && { partitions: table.partitions }),
    sorted: sortKey !== undefined,
    ...(indexes.length === 0
      ? {}
      : {
          indexes: indexes.map((index) =>
            buildIndexSpec(index, table, averageItemBytes(table) ?? workloadItemBytes),
          ),
        }),
    ...(view === undefined ? {} : { stream: { view } }),
    ...(expiry === undefined ? {} : { expiry: { attribute: expiry } }),
    ...(strong === undefined
      ? { ...(regions && { regions }) }
      : { strong: strong.witness === undefined ? {} : { witness: toRegionId(strong.witness) } }),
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
    ? regions.map((region) => `${toRegionId(region)}:${name}`)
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

function toCapacity(
  { mode, read = 1, write = 1, savedBurst: byDefault, ...rest }: DescribedCapacity,
  start: DescribedTable["start"],
): Capacity {
  if (mode === "on-demand") return { mode, ...rest };
  const isFull = start === "in-service";
  const savedBurst = start === undefined ? byDefault : { read: isFull, write: isFull };
  const hasBurst = savedBurst?.read || savedBurst?.write;
  return { mode, read, write, ...rest, ...(hasBurst && { savedBurst }) };
}

function buildIndexSpec(
  index: DeployedIndex,
  table: DescribedTable,
  storedItemBytes?: number,
): IndexSpec {
  const { name, kind, projection, capacity, coverage = 1, bytes } = index;
  const { tableKeys, ...keys } = describeIndexKeys(index, table);
  const start = index.addedAt === undefined ? table.start : "new";
  return {
    name,
    kind,
    ...keys,
    projection:
      typeof projection === "string" ? projection : { bytes: projection.length * attributeBytes },
    ...(capacity === undefined ? {} : { capacity: toCapacity(capacity, start) }),
    ...(tableKeys && { tableKeys }),
    ...(coverage < 1 && { coverage }),
    ...(kind === "global" && bytes !== undefined && { bytes }),
    ...(index.partitions !== undefined && { partitions: index.partitions }),
    ...(index.addedAt !== undefined && {
      from: index.addedAt,
      ...(storedItemBytes && { storedItemBytes }),
    }),
  };
}

/** Kinesis allows this many consumers with enhanced fan-out, and a stream's shard serves only two. */
const maxConsumers = 20;

/**
 * A table with a stream is assumed to have one consumer, unless its definition has readers.
 *
 * @throws RangeError if it has too many
 */
export function createStreamConsumers(table: DescribedTable, zone = "a"): readonly ConsumerSpec[] {
  const consumers = listConsumers(table);
  if (consumers.length > maxConsumers) {
    throw new RangeError(
      `table ${table.name} has ${countOf(consumers.length, "stream consumer")}: expected at most ${maxConsumers}, so disable the other mappings, or list the relevant ones under table.consumers in a scenario file`,
    );
  }
  // A sum can only be maintained from both images of each change.
  const kind = getChangeView(table) === "new-and-old-images" ? "aggregate" : "archive";
  return consumers.map(({ name, ...rest }) => ({
    name,
    table: table.name,
    zone,
    kind,
    ...rest,
  }));
}
