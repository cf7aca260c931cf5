import type { Consistency } from "../../../sim/client/operation.ts";
import type { Column, RecordedOperation } from "../../../sim/client/request-log/recorded-log.ts";
import { itemSizeLimit } from "../../../sim/parts/item-size.ts";
import { parseWhole } from "./parse-number.ts";
import type { TimeReader } from "./time-reader.ts";
import type { TimeUnit } from "./timestamp.ts";

/** A request as a log has it. */
export interface LogEntry {
  /** From 1, blank lines counted; the first, where it takes up several. */
  readonly line: number;
  /** µs since the log's own origin. */
  readonly time: number;
  readonly operation: RecordedOperation;
  readonly key: string;
  /** Size of the item, key and value; where the line has none, that of the key. */
  readonly bytes: number;
  readonly hasSize: boolean;
  readonly client: string | undefined;
  /** Of a read, where the log says. */
  readonly consistency: Consistency | undefined;
}

const said: Readonly<Record<RecordedOperation, readonly string[]>> = {
  get: ["get", "gets", "read", "getitem"],
  put: ["put", "set", "write", "insert", "putitem", "append", "prepend"],
  "put-if-absent": ["add"],
  "put-if-exists": ["replace"],
  "put-if-unchanged": ["cas"],
  increment: ["update", "incr", "increment", "updateitem"],
  decrement: ["decr", "decrement"],
  delete: ["delete", "del", "remove", "deleteitem"],
};

export const operationNames = Object.keys(said) as readonly RecordedOperation[];

const operations = new Map<string, RecordedOperation>(
  operationNames.flatMap((operation) => said[operation].map((name) => [name, operation] as const)),
);

/** What a log's word for an operation means. */
export const operationNamed = (text: string): RecordedOperation | undefined =>
  operations.get(text.trim().toLowerCase());

/** The fields of a line by column; undefined where the line has none. */
export type Fields = (column: Column) => string | undefined;

/** How a log writes what can be written in several ways. */
export interface Spelling {
  readonly time: TimeReader;
  /** "1,5" is one and a half. */
  readonly decimalComma: boolean;
}

/** The request that the fields describe, or why they describe none. */
export function entryOf(
  line: number,
  fields: Fields,
  unit: TimeUnit | undefined,
  spelling: Spelling,
): LogEntry | string {
  const time = timeIn(fields, unit, spelling);
  if (typeof time === "string") return time;

  const operationText = fields("operation")?.trim() ?? "";
  if (operationText === "") return "the operation is missing";
  const operation = operationNamed(operationText);
  if (operation === undefined) return `unknown operation ${quoted(operationText)}`;

  const key = fields("key") ?? "";
  if (key.trim() === "") return "the key is empty";
  const bytes = itemSize(fields, key, spelling);
  if (typeof bytes === "string") return bytes;
  if (bytes > itemSizeLimit) return `expected an item of at most 400 KB, got ${bytes} bytes`;
  const timeToLive = sizeIn(fields, "timeToLive", 0, spelling);
  if (typeof timeToLive === "string") return timeToLive;
  const consistency = consistencyIn(fields);
  if (consistency === null) {
    return `expected true or false for a consistent read, got ${quoted(fields("consistent") ?? "")}`;
  }
  const client = fields("client")?.trim() || undefined;
  const hasSize = isSaid(fields("bytes")) || isSaid(fields("valueBytes"));
  return { line, time, operation, key, bytes, hasSize, client, consistency };
}

function timeIn(fields: Fields, unit: TimeUnit | undefined, spelling: Spelling): number | string {
  const text = fields("time")?.trim() ?? "";
  if (text === "") return "the time is missing";
  const date = /^\d\d?:\d\d/.test(text) ? fields("date")?.trim() : undefined;
  return spelling.time(date === undefined ? text : `${date} ${text}`, unit);
}

/** The size of the item if the log has it, or of key and value apart. */
function itemSize(fields: Fields, key: string, spelling: Spelling): number | string {
  const keyBytes = sizeIn(fields, "keyBytes", key.length, spelling);
  if (typeof keyBytes === "string") return keyBytes;
  const valueBytes = sizeIn(fields, "valueBytes", 0, spelling);
  if (typeof valueBytes === "string") return valueBytes;
  return sizeIn(fields, "bytes", keyBytes + valueBytes, spelling);
}

const wordsFor: Partial<Record<Column, string>> = {
  bytes: "a size in whole bytes",
  keyBytes: "a key size in whole bytes",
  valueBytes: "a value size in whole bytes",
  timeToLive: "a time to live in whole seconds",
};

/** What programs write where there is nothing. */
const nothing = /^(?:-|null|none|nan|n\/a|\\n)?$/i;

const isSaid = (text: string | undefined): boolean =>
  text !== undefined && !nothing.test(text.trim());

function sizeIn(
  fields: Fields,
  column: Column,
  otherwise: number,
  { decimalComma }: Spelling,
): number | string {
  const text = fields(column)?.trim();
  if (text === undefined || nothing.test(text)) return otherwise;
  const size = parseWhole(text, decimalComma);
  return size === "" ? `expected ${wordsFor[column]}, got ${quoted(text)}` : size;
}

/** Undefined where the log does not say, null for what nobody understands. */
function consistencyIn(fields: Fields): Consistency | undefined | null {
  const text = fields("consistent")?.trim().toLowerCase() ?? "";
  if (nothing.test(text)) return undefined;
  if (/^(?:true|yes|y|1|strong|strongly consistent)$/.test(text)) return "strong";
  if (/^(?:false|no|n|0|eventual|eventually consistent)$/.test(text)) return "eventual";
  return null;
}

const quoted = (text: string): string => `"${text.length > 40 ? `${text.slice(0, 40)}…` : text}"`;
