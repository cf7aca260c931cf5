/** Recognizes the columns of a request log by their common names. */

import type { Column } from "../../../sim/client/request-log/recorded-log.ts";

import type { TimeUnit } from "./timestamp.ts";

/** The column that a header name or JSON property refers to. */
export interface NamedColumn {
  readonly column: Column;
  /** The unit suffix of a time column, as in "time_ms". */
  readonly unit: TimeUnit | undefined;
  /** 0 is the column's canonical name. If two names match the same column, the lower rank wins. */
  readonly rank: number;
}

/** Names in order of preference. For example, "id" is the key only if no other name matches. */
const columnNames: Readonly<Record<Exclude<Column, "time" | "date">, readonly string[]>> = {
  operation: [
    ...["operation", "op", "operationname", "eventname", "apioperation", "api"],
    ...["command", "cmd", "verb", "method", "action", "request", "kind", "type"],
  ],
  key: [
    ...["key", "partitionkey", "pk", "partitionkeyvalue", "pkvalue", "hashkey", "itemkey"],
    ...["keyname", "anonymizedkey", "keys", "object", "item", "id"],
  ],
  bytes: [
    ...["bytes", "itembytes", "itemsize", "itemsizebytes", "itemsizeinbytes", "sizebytes"],
    ...["sizeinbytes", "size", "objectsize", "length"],
  ],
  keyBytes: ["keybytes", "keysize", "keysizebytes", "keylength"],
  valueBytes: ["valuebytes", "valuesize", "valuesizebytes", "valuelength"],
  client: [
    ...["client", "clientid", "clientname", "process", "session", "user", "userid", "host"],
    ...["sourceipaddress"],
  ],
  consistent: ["consistent", "consistentread", "consistency", "stronglyconsistent", "strong"],
  timeToLive: ["ttl", "timetolive"],
};

const columns = new Map<string, NamedColumn>(
  (Object.keys(columnNames) as (keyof typeof columnNames)[]).flatMap((column) =>
    columnNames[column].map((name, rank) => [name, { column, unit: undefined, rank }] as const),
  ),
);

const timeNames = ["time", "timestamp", "eventtime", "requesttime", "datetime", "ts", "at", "date"];

const units: ReadonlyMap<string, TimeUnit> = new Map([
  ["s", "s"],
  ["sec", "s"],
  ["seconds", "s"],
  ["ms", "ms"],
  ["millis", "ms"],
  ["milliseconds", "ms"],
  ["us", "us"],
  ["micros", "us"],
  ["microseconds", "us"],
  ["ns", "ns"],
  ["nanos", "ns"],
  ["nanoseconds", "ns"],
]);

/** Ignores case, spaces and punctuation, so "Value size" matches "value_size". */
export function recognizeColumn(name: string): NamedColumn | undefined {
  const normalized = name.toLowerCase().replace(/[^a-z0-9]/g, "");
  return columns.get(normalized) ?? recognizeTimeColumn(normalized);
}

function recognizeTimeColumn(normalized: string): NamedColumn | undefined {
  for (const [rank, name] of timeNames.entries()) {
    if (!normalized.startsWith(name)) continue;
    const unitName = normalized.slice(name.length);
    const unit = units.get(unitName);
    if (unitName === "" || unit !== undefined) return { column: "time", unit, rank };
  }
  return undefined;
}

/**
 * Finds the best-ranked name for each column, with its index (`at`) in `headers`. On a tie, the
 * first one wins.
 */
export function matchColumns(
  headers: readonly string[],
): ReadonlyMap<Column, { readonly at: number; readonly named: NamedColumn }> {
  const matches = new Map<Column, { readonly at: number; readonly named: NamedColumn }>();
  headers.forEach((name, at) => {
    const named = recognizeColumn(name);
    if (named === undefined) return;
    const previous = matches.get(named.column);
    if (previous === undefined || named.rank < previous.named.rank)
      matches.set(named.column, { at, named });
  });
  const time = matches.get("time");
  // A separate "date" column supplies the day for a time column that has only the time of day.
  const date = headers.findIndex((name) => /^\s*date\s*$/i.test(name));
  if (time !== undefined && date >= 0 && date !== time.at)
    matches.set("date", { at: date, named: time.named });
  return matches;
}

/** Every request log must have these columns. */
export const requiredColumns: readonly Column[] = ["time", "operation", "key"];
