/** What DynamoDB makes of a described table, and what its clients write so that its indexes have entries. */

import type { AttributeChoice, Instants } from "../../../sim/client/workload/attributes.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { DrawnWorkload } from "../../../sim/client/workload/workload.ts";
import type { TableChange } from "../../../sim/systems/dynamodb/control-plane/table-changes.ts";
import { overRegions, region } from "../../../sim/systems/dynamodb/hardware.ts";
import type { ConsumerSpec } from "../../../sim/systems/dynamodb/streams/consumer/spec.ts";
import {
  type Capacity,
  type IndexSpec,
  indexTable,
  type TableSpec,
} from "../../../sim/systems/dynamodb/tables.ts";
import type {
  DescribedCapacity,
  DescribedIndex,
  DescribedTable,
} from "../../engine/described-table.ts";
import type { Tenant } from "../../engine/scenario.ts";

/** Of an attribute that an index takes, name and value; nobody's description says it. */
const attributeBytes = 100;

export function tableSpecOf(table: DescribedTable): TableSpec {
  const { name, sortKey, bytes = 0, indexes, stream, expiry, strong } = table;
  const regions = table.regions?.map(regionName);
  const view = regions === undefined || strong !== undefined ? stream : "new-and-old-images";
  return {
    name,
    capacity: capacityOf(table.capacity),
    bytes,
    sorted: sortKey !== undefined,
    ...(indexes.length === 0 ? {} : { indexes: indexes.map(indexSpecOf) }),
    ...(view === undefined ? {} : { stream: { view } }),
    ...(expiry === undefined ? {} : { expiry: { attribute: expiry } }),
    ...(strong === undefined
      ? { ...(regions && { regions }) }
      : { strong: strong.witness === undefined ? {} : { witness: regionName(strong.witness) } }),
  };
}

/** What is asked of the control plane. Indexes follow the table's capacity mode, not its units. */
export function changesOf(table: DescribedTable): readonly TableChange[] {
  const { name, regions, strong, indexes, updates = [] } = table;
  const isEach = regions !== undefined && strong === undefined;
  const names = isEach ? regions.map((region) => `${regionName(region)}:${name}`) : [name];
  let { mode } = table.capacity;
  return updates.flatMap((update): readonly TableChange[] => {
    const next = "onDemand" in update ? "on-demand" : "provisioned";
    const isSwitched = next !== mode;
    mode = next;
    const followers = indexes.filter(({ kind }) => kind === "global" && isSwitched);
    return names.flatMap((one) =>
      [one, ...followers.map((index) => indexTable(one, index.name))].map((each) => ({
        table: each,
        ...update,
      })),
    );
  });
}

/** A zone's name begins with its Region's, up to the first "-". */
const regionName = (region: string): string => region.replaceAll("-", "_");

/** Where clients in the first Region find the table, and in which zones everything is. */
export function placesOf({ name, regions, strong, everywhere }: DescribedTable) {
  const zones = ["a", "b", "c"];
  if (regions === undefined) {
    return { table: name, ...region, zones: zones.map((zone) => ({ name: zone, ...usual })) };
  }
  const named = regions.map(regionName);
  const { zones: all, ...network } = overRegions(
    Object.fromEntries(named.map((one) => [one, zones.map((zone) => `${one}-${zone}`)])),
  );
  return {
    table: strong === undefined ? `${named[0]}:${name}` : name,
    ...network,
    zones: all.map((zone) => ({
      ...usual,
      name: zone.name,
      clients: !everywhere && zone.name.startsWith(`${named[0]}-`) ? usual.clients : 0,
    })),
  };
}

/** Who asks in each Region for the replica there, of a table whose clients are everywhere; else nobody. */
export function askersOf(
  { name, regions = [], strong, everywhere }: DescribedTable,
  load: DrawnWorkload,
): readonly Tenant[] {
  if (everywhere === undefined) return [];
  if (regions.length < 2 || strong !== undefined) {
    throw new RangeError("--all-regions is about a global table: expected a --table with Regions");
  }
  return regions.map(regionName).map((region) => ({
    name: region,
    workload: { ...load, table: `${region}:${name}` },
    zones: Object.fromEntries(["a", "b", "c"].map((zone) => [`${region}-${zone}`, usual.clients])),
  }));
}

/** Of a zone. */
const usual = { machines: 4, clients: 2 };

const capacityOf = ({ mode, read = 1, write = 1, ...more }: DescribedCapacity): Capacity =>
  mode === "provisioned" ? { mode, read, write, ...more } : { mode, ...more };

function indexSpecOf({
  name,
  kind,
  partitionKey,
  sortKey,
  projection,
  capacity,
}: DescribedIndex): IndexSpec {
  return {
    name,
    kind,
    ...(kind === "local" || partitionKey === undefined ? {} : { key: keyOf(partitionKey) }),
    ...(sortKey === undefined ? {} : { sort: keyOf(sortKey) }),
    projection:
      typeof projection === "string" ? projection : { bytes: projection.length * attributeBytes },
    ...(capacity === undefined ? {} : { capacity: capacityOf(capacity) }),
  };
}

/** Several attributes are described as "state+shard". */
const attributesIn = (key: string): readonly string[] => key.split("+");

function keyOf(key: string): string | readonly string[] {
  const names = attributesIn(key);
  return names.length === 1 ? key : names;
}

/** Somebody follows a stream, or nobody would pay for it: one Lambda function, say. */
export const readersOf = (table: DescribedTable): readonly ConsumerSpec[] =>
  table.stream === undefined || table.regions !== undefined
    ? []
    : [{ name: "reader", table: table.name, zone: "a", kind: "aggregate", ...table.reader }];

/** How many values an attribute has that an index is by, unless somebody says it. */
const usualValues = 10_000;

/** One for each attribute that an index is by and the table is not. */
export function attributesOf({
  partitionKey: key,
  sortKey: sort,
  indexes,
  expiry,
}: DescribedTable): readonly AttributeChoice[] {
  const names = new Set(
    indexes.flatMap((index) =>
      [index.partitionKey, index.sortKey].flatMap((one) =>
        one === undefined ? [] : attributesIn(one),
      ),
    ),
  );
  const by = [...names].filter((name) => name !== key && name !== sort && name !== expiry);
  return [
    ...by.map((name) => ({
      name,
      values: prefixed({ prefix: `${name}-`, keys: uniformKeys({ keys: usualValues }) }),
      stays: true,
    })),
    ...(expiry === undefined
      ? []
      : [{ name: expiry, values: aDayFromNow, ...(names.has(expiry) ? {} : { unindexed: true }) }]),
  ];
}

const aDayFromNow: Instants = { kind: "instants", from: 86_400, below: 86_401 };
