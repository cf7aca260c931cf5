import type { Column, ColumnMapping } from "../../../sim/client/request-log/recorded-log.ts";
import { type NamedColumn, recognizeColumn } from "./columns.ts";
import { type LogEntry, parseLogEntry } from "./log-entry.ts";
import { createTimeReader } from "./time-reader.ts";

interface MatchedField {
  readonly name: string;
  readonly named: NamedColumn;
  readonly text: string;
}

/** Properties that hold a request's parameters in CloudTrail and SDK logs. */
const nestedParameterNames =
  /^(?:requestparameters|parameters|params|input|detail|_source|fields)$/i;

/**
 * Creates a reader that converts a log's JSON objects to requests, and caches the column for each
 * property name.
 */
export function createObjectReader(): {
  readonly columns: readonly ColumnMapping[];
  read(line: number, object: object): LogEntry | string;
} {
  const columnCache = new Map<string, NamedColumn | undefined>();
  const usedNames = new Map<Column, string>();
  const formats = { time: createTimeReader(false), decimalComma: false };

  function lookUpColumn(name: string): NamedColumn | undefined {
    if (!columnCache.has(name)) columnCache.set(name, recognizeColumn(name));
    return columnCache.get(name);
  }

  function collect(object: object, fields: Map<Column, MatchedField>): void {
    for (const [name, value] of Object.entries(object)) {
      const named = lookUpColumn(name);
      const text =
        named?.column === "key" ? extractPartitionKey(value, lookUpColumn) : scalarToString(value);
      if (text === undefined) {
        if (isObject(value) && nestedParameterNames.test(name)) collect(value, fields);
      } else if (named !== undefined) {
        const previous = fields.get(named.column);
        if (previous === undefined || named.rank < previous.named.rank) {
          fields.set(named.column, { name, named, text });
        }
      }
    }
  }

  return {
    get columns() {
      return [...usedNames].map(([column, name]) => ({ column, name }));
    },
    read(line, object) {
      const fields = new Map<Column, MatchedField>();
      collect(object, fields);
      for (const [column, { name }] of fields)
        if (!usedNames.has(column)) usedNames.set(column, name);
      const unit = fields.get("time")?.named.unit;
      return parseLogEntry(line, (column) => fields.get(column)?.text, unit, formats);
    },
  };
}

const isObject = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

const scalarToString = (value: unknown): string | undefined =>
  typeof value === "string" || typeof value === "number" || typeof value === "boolean"
    ? String(value)
    : undefined;

/**
 * A key may be a full primary key, such as {"pk": "a", "sk": 7} or {"pk": {"S": "a"}}. The
 * partition key is then the attribute with a recognized key name, or otherwise the first attribute.
 */
function extractPartitionKey(
  value: unknown,
  lookUpColumn: (name: string) => NamedColumn | undefined,
): string | undefined {
  if (!isObject(value)) return scalarToString(value);
  const attributes = Object.entries(value);
  const [, chosen] =
    attributes.find(([name]) => lookUpColumn(name)?.column === "key") ?? attributes[0] ?? [];
  return isObject(chosen) ? scalarToString(Object.values(chosen)[0]) : scalarToString(chosen);
}
