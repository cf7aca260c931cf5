import type { Column, ColumnTaken } from "../../../sim/client/request-log/recorded-log.ts";
import { columnNamed, type NamedColumn } from "./columns.ts";
import { entryOf, type LogEntry } from "./log-entry.ts";
import { timeReader } from "./time-reader.ts";

interface Taken {
  readonly name: string;
  readonly named: NamedColumn;
  readonly text: string;
}

/** Objects that hold what a request was about, as CloudTrail and the SDKs' own logs have them. */
const inner = /^(?:requestparameters|parameters|params|input|detail|_source|fields)$/i;

/** Reads objects of one log as requests; remembers what each name stands for. */
export function objectReader(): {
  readonly columns: readonly ColumnTaken[];
  read(line: number, object: object): LogEntry | string;
} {
  const known = new Map<string, NamedColumn | undefined>();
  const taken = new Map<Column, string>();
  const spelling = { time: timeReader(false), decimalComma: false };

  function namedAs(name: string): NamedColumn | undefined {
    if (!known.has(name)) known.set(name, columnNamed(name));
    return known.get(name);
  }

  function collect(object: object, fields: Map<Column, Taken>): void {
    for (const [name, value] of Object.entries(object)) {
      const named = namedAs(name);
      const text = named?.column === "key" ? keyText(value, namedAs) : plainText(value);
      if (text === undefined) {
        if (isObject(value) && inner.test(name)) collect(value, fields);
      } else if (named !== undefined) {
        const before = fields.get(named.column);
        if (before === undefined || named.rank < before.named.rank) {
          fields.set(named.column, { name, named, text });
        }
      }
    }
  }

  return {
    get columns() {
      return [...taken].map(([column, name]) => ({ column, name }));
    },
    read(line, object) {
      const fields = new Map<Column, Taken>();
      collect(object, fields);
      for (const [column, { name }] of fields) if (!taken.has(column)) taken.set(column, name);
      const unit = fields.get("time")?.named.unit;
      return entryOf(line, (column) => fields.get(column)?.text, unit, spelling);
    },
  };
}

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const plainText = (value: unknown): string | undefined =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean"
    ? String(value)
    : undefined;

/**
 * A key may be an item's whole primary key, {"pk": "a", "sk": 7} or {"pk": {"S": "a"}}: the partition
 * key is the attribute that is called so, or else the first.
 */
function keyText(
  value: unknown,
  namedAs: (name: string) => NamedColumn | undefined,
): string | undefined {
  if (!isObject(value)) return plainText(value);
  const attributes = Object.entries(value);
  const [, chosen] =
    attributes.find(([name]) => namedAs(name)?.column === "key") ?? attributes[0] ?? [];
  return isObject(chosen) ? plainText(Object.values(chosen)[0]) : plainText(chosen);
}
