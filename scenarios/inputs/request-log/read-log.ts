import type { RecordedLog, RejectedLine } from "../../../sim/client/request-log/recorded-log.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { storedList } from "../../../sim/parts/collections/stored-list.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/settings/options.ts";
import { splitIntoLines } from "../../../sim/parts/text/lines.ts";
import { describedTableKeys } from "../../engine/described-table.ts";
import { readWithRealNames } from "../tables/secrets.ts";
import type { LogTable } from "./columns.ts";
import { readTable } from "./csv-log.ts";
import { isDocument, isJsonLines, readJsonDocument, readJsonLines } from "./json-log.ts";
import type { LogEntry } from "./log-entry.ts";
import { buildColumns, buildExternalColumns, LongLog } from "./long-log.ts";
import { isRejected, maxEntryLength, type ParsedLog } from "./parsed-log.ts";
import { createTableFilter } from "./table-filter.ts";
import { findTimeOutliers } from "./time-outliers.ts";

export interface ReadLogOptions {
  /**
   * A timestamp that goes backward by at most this much is raised to the latest earlier timestamp.
   * Default 0.
   */
  readonly tolerance?: Duration;
  /**
   * External storage for a log that does not fit in memory. By default the whole log is kept in
   * memory.
   */
  readonly scratch?: Scratch;
  /** Selects the table's requests by its name, and their keys by its key schema. */
  readonly table?: LogTable | undefined;
  /** The size of items for which the log gives none. Defaults to the size of the key. */
  readonly itemBytes?: number | undefined;
  /**
   * The length of the recording in µs, if the log's times count from its start. By default the
   * recording lasts from the first request to the last.
   */
  readonly length?: number | undefined;
}

const optionKeys: OptionKeys<ReadLogOptions> = {
  tolerance: true,
  scratch: true,
  itemBytes: true,
  length: true,
  table: describedTableKeys,
};

const maxListedRejections = 10_000;

/** Reads a request log from its lines. See `readLogText`. */
export function readRequestLog(lines: Iterable<string>, options: ReadLogOptions = {}): RecordedLog {
  validateOptions("readRequestLog", options, optionKeys);
  return readLogText(withNewlines(lines), options);
}

function* withNewlines(lines: Iterable<string>): Generator<string> {
  for (const line of lines) yield `${line}\n`;
}

/**
 * Reads a whole request log from chunks of text and sorts it by time. It keeps every valid line and
 * counts the invalid ones.
 *
 * @throws RangeError if a required column is missing, or an entry is too large
 */
export function readLogText(chunks: Iterable<string>, options: ReadLogOptions = {}): RecordedLog {
  validateOptions("readLogText", options, optionKeys);
  const parse = (table: LogTable) => parseLog(chunks, table, options);
  return readWithRealNames(options.table ?? {}, parse, ["columns", "rejected", "remarks"]);
}

function parseLog(chunks: Iterable<string>, table: LogTable, options: ReadLogOptions): RecordedLog {
  const { scratch, itemBytes, length } = options;
  const parsedLog = readEntries(chunks, table);
  const rejected: RejectedLine[] = [];
  let rejectedCount = 0;
  let isPartlyRead = false;
  let buffer = createEntryBuffer(options);
  const filter = createTableFilter(table.name, () => {
    buffer = createEntryBuffer(options);
  });
  for (const parsed of parsedLog.entries) {
    if (isRejected(parsed)) {
      const { line, text, why } = parsed;
      rejectedCount += 1;
      if (rejected.length < maxListedRejections) rejected.push({ line, text, why });
      filter.reject(parsed);
      isPartlyRead ||= parsed.endsReading === true;
      continue;
    }
    const accepted = filter.accept(parsed);
    if (accepted !== undefined) buffer.add(accepted);
  }
  const { sizes } = buffer;
  const inOrder = buffer.sorted();
  const times = storedList({ length: inOrder.length, at: (index) => inOrder[index]!.time });
  const outliers = length === undefined ? findTimeOutliers(times) : [];
  const isOutlier = (at: number) => outliers.some(({ from, below }) => at >= from && at < below);
  for (const { from, below, why } of outliers) {
    rejectedCount += below - from;
    rejected.push(...inOrder.slice(from, below).map(({ line }) => ({ line, text: "", why })));
  }
  rejected.sort((a, b) => a.line - b.line);
  const { format, columns } = parsedLog;
  const hasSomeSizes = sizes.given > 0 && sizes.missing > 0;
  const validEntries = outliers.length === 0 ? inOrder : inOrder.filter((_, at) => !isOutlier(at));
  const start = length === undefined ? (validEntries[0]?.time ?? 0) : 0;
  const columnData =
    !buffer.isExternal() || scratch === undefined
      ? buildColumns(validEntries, hasSomeSizes, start)
      : buildExternalColumns(validEntries, hasSomeSizes, scratch, start);
  const timeToLive = columns.find(({ column }) => column === "timeToLive");
  const { ofOtherTables: rejectedOfOtherTables, bytes: rejectedBytes } = filter.countRejected();
  return {
    format,
    ...columnData,
    ...(length !== undefined && { length }),
    rejected: rejected.slice(0, maxListedRejections),
    rejectedCount,
    ...(rejectedOfOtherTables > 0 && { rejectedOfOtherTables }),
    ...(rejectedBytes > 0 && { rejectedBytes }),
    ...(isPartlyRead && { isPartlyRead }),
    columns,
    remarks: [
      ...parsedLog.remarks,
      ...filter.finish(),
      ...(timeToLive
        ? [`ignored the column ${timeToLive.name}: replayed items do not expire`]
        : []),
      ...describeSortKeyMismatch(table, columnData.sorts !== undefined),
      ...describeMissingSizes(sizes, itemBytes),
    ],
  };
}

/** Holds the entries in memory, and moves them to `scratch` once there are too many. */
function createEntryBuffer({ tolerance, scratch, itemBytes }: ReadLogOptions) {
  const clampTime = createTimeClamp(tolerance);
  const sizes = { given: 0, missing: 0 };
  const entries: LogEntry[] = [];
  let longLog: LongLog | undefined;
  function add(entry: LogEntry): void {
    sizes[entry.hasSize ? "given" : "missing"] += 1;
    const sized = entry.hasSize || itemBytes === undefined ? entry : { ...entry, bytes: itemBytes };
    (longLog ?? entries).push(clampTime(sized));
    if (scratch === undefined || entries.length <= scratch.held) return;
    longLog = new LongLog(scratch);
    for (const each of entries.splice(0)) longLog.push(each);
  }
  const sorted = () => longLog?.sorted() ?? sortByTime(entries);
  return { sizes, add, sorted, isExternal: () => longLog !== undefined };
}

function describeSortKeyMismatch(table: LogTable, hasSorts: boolean): readonly string[] {
  if (table.partitionKey === undefined || hasSorts === (table.sortKey !== undefined)) return [];
  return hasSorts
    ? ["the log has sort keys although the table has none; each one was replayed as its own item"]
    : [`the log lacks the sort key ${table.sortKey}, so each partition key has one item`];
}

function describeMissingSizes(
  { given, missing }: { readonly given: number; readonly missing: number },
  itemBytes: number | undefined,
): readonly string[] {
  if (given === 0 || missing === 0) return [];
  const fallback =
    itemBytes === undefined ? "from the size of the key" : `it is ${itemBytes} bytes`;
  return [
    `${missing} of the requests ${missing === 1 ? "has" : "have"} no size, so the item size is taken from another request for the same key, or else ${fallback}`,
  ];
}

/** Sorts entries by time. Entries with equal times keep their order. */
function sortByTime(entries: readonly LogEntry[]): readonly LogEntry[] {
  const isInOrder = entries.every(({ time }, at) => at === 0 || entries[at - 1]!.time <= time);
  return isInOrder ? entries : [...entries].sort((a, b) => a.time - b.time);
}

/**
 * Creates a function that raises a timestamp to the latest one so far if it is behind by at most
 * `tolerance`.
 */
function createTimeClamp(tolerance = 0): (entry: LogEntry) => LogEntry {
  let latest = Number.NEGATIVE_INFINITY;
  return (entry) => {
    if (entry.time < latest && latest - entry.time <= tolerance) return { ...entry, time: latest };
    latest = Math.max(latest, entry.time);
    return entry;
  };
}

/** Number of lines used to detect the format, enough to tolerate a few malformed ones. */
const sampleSize = 20;
/** Maximum number of characters to sample, which holds `sampleSize` lines of any realistic log. */
const sampleLength = 1 << 16;

/**
 * Reads a request log from chunks of text that may be split anywhere. The format, either CSV with
 * any common separator or JSON, is detected from the first lines.
 *
 * @throws RangeError if a required column is missing, or an entry is too large
 */
function readEntries(chunks: Iterable<string>, table: LogTable = {}): ParsedLog {
  const iterator = chunks[Symbol.iterator]();
  const first: string[] = [];
  let length = 0;
  let lines = 0;
  while (length < sampleLength && lines <= sampleSize) {
    const { value, done } = iterator.next();
    if (done) break;
    const text = length === 0 && value.startsWith("\uFEFF") ? value.slice(1) : value;
    first.push(text);
    length += text.length;
    if (/\S/.test(text)) lines += text.split(/\r\n?|\n/).length - 1;
  }
  const sample = takeSampleLines(first);
  const all = concat(first, { [Symbol.iterator]: () => iterator });
  if (sample.length === 0) return { format: "csv", columns: [], remarks: [], entries: [] };
  const batches = splitIntoLines(all, maxEntryLength);
  if (isJsonLines(sample)) return readJsonLines(batches, sample, table);
  if (isDocument(sample)) return readJsonDocument(sample, all, table);
  return readTable(sample, batches, table);
}

const takeSampleLines = (chunks: readonly string[]): readonly string[] =>
  [...splitIntoLines(chunks)]
    .flat()
    .filter((line) => line.trim() !== "")
    .slice(0, sampleSize);

function* concat<Item>(first: readonly Item[], rest: Iterable<Item>): Generator<Item> {
  yield* first;
  yield* rest;
}
