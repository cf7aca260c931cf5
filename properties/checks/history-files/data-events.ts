import { type Datum, type DatumMap, formatEdn, isMap } from "./datum.ts";
import { DatumReader } from "./datum-reader.ts";
import { FormatError, quoteExcerpt } from "./format-error.ts";
import type { StoredEvent } from "./stored-call.ts";

/**
 * Parses an EDN or JSON history with one map per event, either in sequence or in a list. Knossos,
 * Elle, Jepsen and Porcupine's key-value logs use this format. Nemesis events are skipped. If every
 * event has an `index`, events are sorted by it.
 * @throws FormatError with the line of the first invalid event
 */
export function readDataEvents(text: string): readonly StoredEvent[] {
  const reader = new DatumReader(text);
  const isListed = reader.peek() === "[" || reader.peek() === "(";
  const close = reader.peek() === "[" ? "]" : ")";
  if (isListed) reader.step();
  const found: { readonly event: StoredEvent; readonly index: number }[] = [];
  for (let next = reader.peek(); !(isListed && next === close); next = reader.peek()) {
    if (next === "" && !isListed) break;
    if (next === "") throw reader.error(`unexpected end of file: expected "${close}"`);
    const line = reader.lineHere();
    const datum = reader.read();
    if (!isMap(datum)) throw createInvalidEventError(line, datum);
    const event = parseEvent(datum, line);
    if (event !== undefined) found.push({ event, index: getEventIndex(datum) });
  }
  if (isListed) rejectTrailingContent(reader);
  const isIndexed = found.every(({ index }) => !Number.isNaN(index));
  if (isIndexed) found.sort((one, two) => one.index - two.index);
  return found.map(({ event }) => event);
}

const createInvalidEventError = (line: number, datum: Datum): FormatError =>
  new FormatError(
    line,
    `found ${quoteExcerpt(formatEdn(datum))}, expected a map with :type and :value`,
  );

function rejectTrailingContent(reader: DatumReader): void {
  reader.step();
  const trailing = reader.peek();
  if (trailing !== "")
    throw reader.error(`found ${quoteExcerpt(trailing)} after the end of the list`);
}

const eventTypes: ReadonlySet<Datum> = new Set(["invoke", "ok", "fail", "info"]);

/** Returns undefined for a nemesis event. */
function parseEvent(map: DatumMap, line: number): StoredEvent | undefined {
  const process = map.get("process");
  if (process === "nemesis") return undefined;
  const type = map.get("type");
  if (type === undefined || !eventTypes.has(type)) {
    const found = type === undefined ? "no :type" : `the :type ${formatEdn(type)}`;
    throw new FormatError(line, `an event has ${found}: expected invoke, ok, fail or info`);
  }
  const f = map.get("f");
  const key = map.get("key");
  const error = map.get("error");
  return {
    line,
    process: process === undefined || process === null ? undefined : toName(process),
    type: type as StoredEvent["type"],
    // Elle treats an event without an operation name as a transaction.
    f: f === undefined || f === null ? "txn" : toName(f),
    key: key === undefined ? undefined : toName(key),
    value: map.get("value") ?? null,
    ...(error === undefined ? {} : { error: toName(error) }),
  };
}

const toName = (datum: Datum): string => (typeof datum === "string" ? datum : formatEdn(datum));

function getEventIndex(map: DatumMap): number {
  const index = map.get("index");
  return typeof index === "number" ? index : Number.NaN;
}
