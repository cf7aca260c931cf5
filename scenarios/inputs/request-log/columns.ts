/** The columns of a request log, under the names that people give them. */

import type { Column } from "../../../sim/client/request-log/recorded-log.ts";

import type { TimeUnit } from "./timestamp.ts";

/** What a header's name, or a JSON property's, stands for. */
export interface NamedColumn {
  readonly column: Column;
  /** The unit that a time's name ends in: "time_ms". */
  readonly unit: TimeUnit | undefined;
  /** From 0, the column's own name. Where two names would do, the lower one is taken. */
  readonly rank: number;
}

/** The surest name first: an "id" is the key only where nothing else is. */
const names: Readonly<Record<Exclude<Column, "time" | "date">, readonly string[]>> = {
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
  (Object.keys(names) as (keyof typeof names)[]).flatMap((column) =>
    names[column].map((name, rank) => [name, { column, unit: undefined, rank }] as const),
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

/** Letter case, spaces and punctuation do not matter: "Value size" is "value_size". */
export function columnNamed(name: string): NamedColumn | undefined {
  const plain = name.toLowerCase().replace(/[^a-z0-9]/g, "");
  return columns.get(plain) ?? timeNamed(plain);
}

function timeNamed(plain: string): NamedColumn | undefined {
  for (const [rank, name] of timeNames.entries()) {
    if (!plain.startsWith(name)) continue;
    const unitName = plain.slice(name.length);
    const unit = units.get(unitName);
    if (unitName === "" || unit !== undefined) return { column: "time", unit, rank };
  }
  return undefined;
}

/** Of each column the surest name, and of two as sure the first. */
export function columnsAmong(
  given: readonly string[],
): ReadonlyMap<Column, { readonly at: number; readonly named: NamedColumn }> {
  const found = new Map<Column, { readonly at: number; readonly named: NamedColumn }>();
  given.forEach((name, at) => {
    const named = columnNamed(name);
    if (named === undefined) return;
    const before = found.get(named.column);
    if (before === undefined || named.rank < before.named.rank)
      found.set(named.column, { at, named });
  });
  const time = found.get("time");
  const date = given.findIndex((name) => /^\s*date\s*$/i.test(name));
  if (time !== undefined && date >= 0 && date !== time.at)
    found.set("date", { at: date, named: time.named });
  return found;
}

/** A log without these is no log of requests. */
export const requiredColumns: readonly Column[] = ["time", "operation", "key"];
