/** Reads the secondary indexes of a scenario file's table. */

import type {
  DeployedIndex,
  DeployedTable,
  DescribedCapacity,
} from "../../engine/described-table.ts";
import { applyTableOverrides } from "../../inputs/workload/table-overrides.ts";
import { parseWorkloadFlags } from "../../inputs/workload/workload-flag-parser.ts";
import type { Entry } from "../entry.ts";
import { readOptions } from "../options.ts";
import {
  indexSchema,
  maxIndexes,
  namePattern,
  partitionCountSchema,
} from "../schema/table-schema.ts";

export function readName(entry: Entry): string {
  const what = "a name of letters, digits, hyphens, underscores and dots";
  return new RegExp(namePattern).test(entry.string(what)) ? entry.string() : entry.expected(what);
}

/** Reads an index without its capacity, which depends on the table's options. */
export function readIndex(entry: Entry, table: DeployedTable): DeployedIndex {
  const fields = entry.fields(indexSchema);
  const [partitionKey, sortKey] = [fields.partitionKey?.line(), fields.sortKey?.line()];
  const kind = partitionKey === undefined ? "local" : "global";
  if (kind === "local") validateLocalIndex(entry, table);
  if (partitionKey !== undefined && partitionKey === sortKey)
    fields.sortKey!.expected("an attribute other than the partition key");
  const name = fields.name
    ? readName(fields.name)
    : `by-${(partitionKey ?? sortKey)!.replaceAll(/[^\w.-]/g, "-")}`;
  if (table.indexes.some((index) => index.name === name))
    (fields.name ?? entry).fail(`the table already has an index "${name}": expected another name`);
  if (table.indexes.filter((index) => index.kind === kind).length >= maxIndexes[kind])
    entry.fail(`a table can have at most ${maxIndexes[kind]} ${kind} secondary indexes`);
  const coverage = fields.coverage && readOptions({ indexCoverage: fields.coverage });
  return {
    name,
    kind,
    ...(partitionKey !== undefined && { partitionKey, capacity: inheritCapacity(table.capacity) }),
    ...(sortKey !== undefined && { sortKey }),
    projection: readProjection(fields.projection),
    ...(coverage && { coverage: parseWorkloadFlags(coverage).table.indexCoverage! }),
    ...(fields.partitions && { partitions: fields.partitions.number(partitionCountSchema) }),
  };
}

const inheritCapacity = ({ warmRead: _, warmWrite: __, ...capacity }: DescribedCapacity) =>
  capacity;

function validateLocalIndex(entry: Entry, table: DeployedTable): void {
  const { name: _, projection: __, coverage: ___, sortKey, ...others } = entry.fields(indexSchema);
  if (sortKey === undefined)
    entry.fail("the index has no key: expected partitionKey for a GSI, or only sortKey for an LSI");
  if (table.sortKey === undefined)
    entry.fail("an index without partitionKey is an LSI, which needs a table with a sortKey");
  const [capacity] = Object.values(others);
  capacity?.fail(
    `an LSI shares the table's capacity and partitions: remove ${capacity.key}`,
    "key",
  );
}

function readProjection(entry: Entry | undefined): DeployedIndex["projection"] {
  const what = "all, keys-only or a list of attributes";
  if (entry === undefined) return "all";
  if (Array.isArray(entry.value)) return entry.items(what, 100).map((item) => item.line());
  return entry.value === "all" || entry.value === "keys-only" ? entry.value : entry.expected(what);
}

/** Applies the capacity keys of an index. A GSI is always in the capacity mode of its table. */
export function withOwnCapacity(index: DeployedIndex, entry: Entry): DeployedIndex {
  const fields = entry.fields(indexSchema);
  const { projection: _, ...options } = fields;
  if (index.capacity === undefined) return index;
  const overrides = parseWorkloadFlags(readOptions(options)).table;
  const { capacity } = applyTableOverrides({ capacity: index.capacity }, overrides);
  if (capacity.mode === index.capacity.mode) return { ...index, capacity };
  const key = (fields.wcu ?? fields.rcu ?? fields.maxWcu ?? fields.maxRcu)!;
  const fix =
    capacity.mode === "provisioned" ? "give the table wcu too, or use maxWcu" : "use wcu or rcu";
  return key.fail(
    `a GSI has its table's capacity mode, which is ${index.capacity.mode}: ${fix}`,
    "key",
  );
}
