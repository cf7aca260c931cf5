import type { RecordedLog, RejectedLine } from "../../../sim/client/request-log/recorded-log.ts";
import type { Scratch } from "../../../sim/kernel/scratch.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { storedList } from "../../../sim/parts/stored-list.ts";
import { readEntries } from "./entries.ts";
import { itemSizes } from "./item-sizes.ts";
import type { LogEntry } from "./log-entry.ts";
import { columnsOutside, LongLog } from "./long-log.ts";
import { isRejected } from "./parsed-log.ts";
import { strayTimes } from "./time-outliers.ts";

interface Options {
  /** How far a time may step back from the latest before it and be taken for the latest. Default 0. */
  readonly tolerance?: Duration;
  /** Room for a log that is too long for memory; absent: all of it is held there. */
  readonly scratch?: Scratch;
}

const shownRejections = 10_000;

/** Reads a request log from its lines: see `readLogText`. */
export const readRequestLog = (lines: Iterable<string>, options: Options = {}): RecordedLog =>
  readLogText(withEnds(lines), options);

function* withEnds(lines: Iterable<string>): Generator<string> {
  for (const line of lines) yield `${line}\n`;
}

/**
 * Reads a whole request log, in the order of its times, from its text, which comes in pieces. Keeps
 * every good line and counts the others.
 *
 * @throws RangeError for a table without the columns that every request needs
 */
export function readLogText(pieces: Iterable<string>, options: Options = {}): RecordedLog {
  const { tolerance, scratch } = options;
  const reading = readEntries(pieces);
  const rejected: RejectedLine[] = [];
  let rejectedCount = 0;
  const timely = patience(tolerance);
  let entries: LogEntry[] = [];
  let long: LongLog | undefined;
  const sizes = { given: 0, missing: 0 };
  for (const one of reading.entries) {
    if (!isRejected(one)) {
      sizes[one.hasSize ? "given" : "missing"] += 1;
      (long ?? entries).push(timely(one));
      if (scratch === undefined || entries.length <= scratch.held) continue;
      long = new LongLog(scratch);
      for (const entry of entries) long.push(entry);
      entries = [];
    } else {
      rejectedCount += 1;
      if (rejected.length < shownRejections) rejected.push(one);
    }
  }
  const inOrder = long?.sorted() ?? orderedByTime(entries);
  const { length } = inOrder;
  const strays = strayTimes(storedList({ length, at: (place) => inOrder[place]!.time }));
  const isStray = (at: number) => strays.some(({ from, below }) => at >= from && at < below);
  for (const { from, below, why } of strays) {
    rejectedCount += below - from;
    rejected.push(...inOrder.slice(from, below).map(({ line }) => ({ line, text: "", why })));
  }
  rejected.sort((a, b) => a.line - b.line);
  const { format, columns, remarks } = reading;
  const hasGaps = sizes.given > 0 && sizes.missing > 0;
  const good = strays.length === 0 ? inOrder : inOrder.filter((_, at) => !isStray(at));
  return {
    format,
    ...(long === undefined || scratch === undefined
      ? columnsOf(good, hasGaps)
      : columnsOutside(good, hasGaps, scratch)),
    rejected: rejected.slice(0, shownRejections),
    rejectedCount,
    columns,
    remarks: hasGaps ? [...remarks, withoutSize(sizes.missing)] : remarks,
  };
}

const withoutSize = (count: number): string =>
  `${count} of its requests ${count === 1 ? "has" : "have"} no size: their items are taken to be as ` +
  "large as elsewhere in the log, or else as their keys";

/** Two lines of one time stay as they are. */
function orderedByTime(entries: readonly LogEntry[]): readonly LogEntry[] {
  const isInOrder = entries.every(({ time }, at) => at === 0 || entries[at - 1]!.time <= time);
  return isInOrder ? entries : [...entries].sort((a, b) => a.time - b.time);
}

/** Takes a time that steps back by no more than this for the latest before it. */
function patience(tolerance = 0): (entry: LogEntry) => LogEntry {
  let latest = Number.NEGATIVE_INFINITY;
  return (entry) => {
    if (entry.time < latest && latest - entry.time <= tolerance) return { ...entry, time: latest };
    latest = Math.max(latest, entry.time);
    return entry;
  };
}

type Columns = Omit<RecordedLog, "format" | "calls" | "rejected" | "rejectedCount">;

function columnsOf(entries: readonly LogEntry[], hasGaps: boolean): Columns {
  const keys = numbering();
  const sizeOf = itemSizes(entries, hasGaps, keys.numberOf);
  const clients = numbering();
  const start = entries[0]?.time ?? 0;
  const says = entries.some(({ consistency }) => consistency !== undefined);
  return {
    times: entries.map(({ time }) => time - start),
    operations: entries.map(({ operation }) => operation),
    keys: entries.map(({ key }) => keys.numberOf(key)),
    bytes: entries.map(sizeOf),
    clients: entries.map(({ client }) => (client === undefined ? -1 : clients.numberOf(client))),
    ...(says ? { consistencies: entries.map(({ consistency }) => consistency) } : {}),
    keyNames: keys.names,
  };
}

/** Numbers names from 0, in the order in which they are first asked for. */
function numbering(): { readonly names: readonly string[]; numberOf(name: string): number } {
  const names: string[] = [];
  const numbers = new Map<string, number>();
  return {
    names,
    numberOf(name) {
      const known = numbers.get(name);
      if (known !== undefined) return known;
      numbers.set(name, names.length);
      names.push(name);
      return names.length - 1;
    },
  };
}
