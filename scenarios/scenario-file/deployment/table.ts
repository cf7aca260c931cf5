/** Reads `table`: the path of a table file, or an inline description. */

import type { DeployedTable, DescribedTable, StreamView } from "../../engine/described-table.ts";
import { isConsumerNote, removeNotes, resolveSettings } from "../../engine/unresolved-values.ts";
import { isObject } from "../../inputs/parsing.ts";
import { keepThroughput } from "../../inputs/workload/capacity-changes.ts";
import { applyTableOverrides } from "../../inputs/workload/table-overrides.ts";
import { defaultTable } from "../../inputs/workload/table-workload.ts";
import { parseWorkloadFlags } from "../../inputs/workload/workload-flag-parser.ts";
import type { Entry } from "../entry.ts";
import { applyOptions, readOptions } from "../options.ts";
import {
  indexSchema,
  inlineTableSchema,
  partitionCountSchema,
  streamViews,
} from "../schema/table-schema.ts";
import { readIndex, readName, withOwnCapacity } from "./indexes.ts";

/** Parses "FILE" or "FILE#NAME". */
export type TableReader = (reference: string) => DescribedTable;

export type TableFields = Partial<Record<keyof typeof inlineTableSchema.properties, Entry>>;

export const readTableFields = (entry: Entry | undefined): TableFields => {
  if (entry === undefined) return {};
  if (typeof entry.value === "string") {
    if (entry.value.split(":")[0]! in inlineTableSchema.properties) entry.rejectMissingSpace();
    return { file: entry };
  }
  if (!isObject(entry.value))
    entry.expected("the path of a table file, or keys such as {wcu: 100}");
  return entry.fields(inlineTableSchema);
};

/** Reads everything but the Regions, which `topology` can also give. */
export function readTable(entry: Entry, readFile: TableReader | undefined): DeployedTable {
  const fields = readTableFields(entry);
  const { file, name, partitionKey, sortKey, stream, ttl, partitions } = fields;
  if (file !== undefined) {
    const key = partitionKey ?? sortKey;
    key?.fail(`the table file defines the primary key: remove ${key.key} or file`, "key");
  }
  let table: DeployedTable = {
    ...(file === undefined ? defaultTable : loadTable(file, readFile)),
    ...(name && { name: readName(name) }),
    ...(fields.prefixKeys?.boolean() && { prefixKeys: true }),
    ...(partitionKey && { partitionKey: partitionKey.line() }),
    ...(sortKey && { sortKey: sortKey.line() }),
    ...(stream && { stream: readStreamView(stream) }),
    ...(fields.transactions?.boolean() && { transactions: true }),
    ...(ttl && { expiry: ttl.line() }),
    ...(partitions && { partitions: partitions.number(partitionCountSchema) }),
  };
  table = { ...table, ...resolveSettings(table, () => ({ stream, ttl })) };
  if (fields.consumers !== undefined) {
    const names = table.consumers?.map((each) => each.name);
    const notes = removeNotes(table, (it) => isConsumerNote(it) || !!names?.includes(it.subject));
    table = { ...table, ...notes, ...(names && { consumers: [] }) };
  }
  const isKey = (attribute?: string) => attribute === table.partitionKey;
  if (isKey(table.sortKey)) sortKey?.expected("an attribute other than the partition key");
  if (isKey(table.expiry) || table.expiry === table.sortKey)
    ttl?.expected("an attribute that is not part of the primary key");
  const indexEntries = fields.indexes?.items("a list such as [{partitionKey: state}]", 25) ?? [];
  for (const index of indexEntries) {
    const { projection, coverage } = index.fields(indexSchema);
    const repeated = (fields.projection && projection) ?? (fields.indexCoverage && coverage);
    repeated?.fail(
      `the table sets the ${repeated.key} of every index: expected it in only one place`,
      "key",
    );
  }
  const firstInline = table.indexes.length;
  for (const index of indexEntries)
    table = { ...table, indexes: [...table.indexes, readIndex(index, table)] };
  const { allRegions: _, ...options } = fields;
  const overrides = parseWorkloadFlags(readOptions(options)).table;
  table = applyOptions(fields, entry, () => applyTableOverrides(table, overrides));
  const inline = indexEntries.map((each, at) =>
    withOwnCapacity(table.indexes[firstInline + at]!, each),
  );
  table = { ...table, indexes: [...table.indexes.slice(0, firstInline), ...inline] };
  const former = entry.beforeSwitch && readTable(entry.beforeSwitch, readFile);
  if (former === undefined) return table;
  const indexes = table.indexes.map((index, at) => keepThroughput(index, former.indexes[at]!));
  return { ...keepThroughput(table, former), indexes };
}

function loadTable(entry: Entry, readFile: TableReader | undefined): DescribedTable {
  const reference = entry.string("the path of a table file");
  if (readFile === undefined)
    entry.fail(`the table file "${reference}" cannot be read from here: describe the table inline`);
  return entry.attempt(() => readFile(reference));
}

function readStreamView(entry: Entry): StreamView {
  if (entry.value === true) return "new-and-old-images";
  return (
    streamViews.find((view) => view === entry.value) ??
    entry.expected(`true or one of ${streamViews.join(", ")}`)
  );
}
