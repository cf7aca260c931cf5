import type { Scratch } from "../../../sim/kernel/scratch.ts";
import { StoredNumbers } from "../../../sim/kernel/stored-numbers.ts";
import { storedList } from "../../../sim/parts/collections/stored-list.ts";
import type { Consistency } from "../../../sim/parts/requests/operation.ts";
import type { LogEntry } from "./log-entry.ts";
import { operationNames } from "./log-entry.ts";

/** The position of each field in a stored row. */
const column = {
  time: 0,
  operation: 1,
  key: 2,
  bytes: 3,
  client: 4,
  consistency: 5,
  line: 6,
  sort: 7,
};
const rowLength = 8;

const consistencies: readonly (Consistency | undefined)[] = [undefined, "strong", "eventual"];

/** Beyond this, even lists of a few bytes per request use too much memory. */
const maxRequests = 20_000_000;

/**
 * Stores each log entry as a row of numbers in external storage. Each distinct key and client name
 * is kept in memory once.
 */
export class LongLog {
  private readonly scratch: Scratch;
  private readonly keys = new NameTable();
  private readonly clients = new NameTable();
  private readonly sorts = new NameTable();
  private rows: StoredNumbers;
  private latest = Number.NEGATIVE_INFINITY;
  private isInOrder = true;

  constructor(scratch: Scratch) {
    this.scratch = scratch;
    this.rows = this.createRows();
  }

  /** @throws RangeError with a user-facing message if the log has too many requests */
  push(entry: LogEntry): void {
    if (this.rows.length === maxRequests) {
      throw new RangeError(
        "the log has more than 20 million requests: split it or remove part of it",
      );
    }
    const { time, operation, key, bytes, hasSize, client, consistency, line, sort } = entry;
    // In the stored row, an entry without an explicit size has `-1 - bytes` as its size, and an
    // entry without a client or sort key has -1 in its place.
    if (time < this.latest) this.isInOrder = false;
    this.latest = time;
    this.rows.push([
      time,
      operationNames.indexOf(operation),
      this.keys.intern(key),
      hasSize ? bytes : -1 - bytes,
      client === undefined ? -1 : this.clients.intern(client),
      consistencies.indexOf(consistency),
      line,
      sort === undefined ? -1 : this.sorts.intern(sort),
    ]);
  }

  /** Returns the entries sorted by time. The sort is stable. */
  sorted(): readonly LogEntry[] {
    this.sortRows();
    const { rows } = this;
    const [keys, clients, sorts] = [this.keys.names, this.clients.names, this.sorts.names];
    return storedList({
      length: rows.length,
      at: (index): LogEntry => {
        const client = rows.at(index, column.client);
        const bytes = rows.at(index, column.bytes);
        const sort = rows.at(index, column.sort);
        return {
          ...(sort >= 0 && { sort: sorts[sort]! }),
          time: rows.at(index, column.time),
          operation: operationNames[rows.at(index, column.operation)]!,
          key: keys[rows.at(index, column.key)]!,
          bytes: bytes < 0 ? -1 - bytes : bytes,
          hasSize: bytes >= 0,
          client: client < 0 ? undefined : clients[client],
          consistency: consistencies[rows.at(index, column.consistency)],
          line: rows.at(index, column.line),
        };
      },
    });
  }

  /** An external merge sort, which sorts as many rows at a time as fit in memory. */
  private sortRows(): void {
    if (this.isInOrder) return;
    const { held: rowsInMemory } = this.scratch;
    const sorted = this.createRows();
    for (let from = 0; from < this.rows.length; from += rowsInMemory) {
      const length = Math.min(rowsInMemory, this.rows.length - from);
      const rows = Array.from({ length }, (_, index) => readRow(this.rows, from + index));
      for (const row of rows.sort((one, other) => one[0]! - other[0]!)) sorted.push(row);
    }
    this.rows = this.mergeRuns(sorted, rowsInMemory);
    this.isInOrder = true;
  }

  /** Merges sorted runs of `runLength` rows each. */
  private mergeRuns(sorted: StoredNumbers, runLength: number): StoredNumbers {
    const merged = this.createRows();
    const runCursors: { at: number; readonly end: number; time: number }[] = [];
    for (let at = 0; at < sorted.length; at += runLength) {
      const end = Math.min(at + runLength, sorted.length);
      runCursors.push({ at, end, time: sorted.at(at, column.time) });
    }
    while (merged.length < sorted.length) {
      let next = runCursors[0]!;
      for (const cursor of runCursors) if (cursor.time < next.time) next = cursor;
      merged.push(readRow(sorted, next.at));
      next.at += 1;
      next.time = next.at < next.end ? sorted.at(next.at, column.time) : Number.POSITIVE_INFINITY;
    }
    return merged;
  }

  private createRows(): StoredNumbers {
    return new StoredNumbers(this.scratch, rowLength, { pagesAtHand: 64, longestPage: 512 });
  }
}

/**
 * Builds the columns of a log whose entries are in external storage.
 * @param start the time at which the recording starts
 */
export function buildExternalColumns(
  entries: readonly LogEntry[],
  hasMissingSizes: boolean,
  scratch: Scratch,
  start = entries[0]?.time ?? 0,
) {
  /** Caches the last entry, because its other columns are usually read next. */
  let cached: { readonly at: number; readonly entry: LogEntry } | undefined;
  const mapLazily: MapEntries = (select) =>
    storedList({
      length: entries.length,
      at(index) {
        if (cached?.at !== index) cached = { at: index, entry: entries[index]! };
        return select(cached.entry);
      },
    });
  return { ...buildColumns(entries, hasMissingSizes, start, mapLazily), scratch };
}

type MapEntries = <Value>(select: (entry: LogEntry) => Value) => readonly Value[];

/** Converts entries to one list per field. A request without a client has the client -1. */
export function buildColumns(
  entries: readonly LogEntry[],
  hasMissingSizes: boolean,
  start: number,
  mapEntries: MapEntries = (select) => entries.map(select),
) {
  const [keys, clients] = [new NameTable(), new NameTable()];
  let hasConsistency = false;
  let hasSorts = false;
  for (const { key, client, consistency, sort } of entries) {
    if (sort !== undefined) hasSorts = true;
    keys.intern(key);
    if (client !== undefined) clients.intern(client);
    if (consistency !== undefined) hasConsistency = true;
  }
  const sizeOf = createItemSizeLookup(entries, hasMissingSizes, (key) => keys.intern(key));
  return {
    times: mapEntries(({ time }) => time - start),
    operations: mapEntries(({ operation }) => operation),
    keys: mapEntries(({ key }) => keys.intern(key)),
    ...(hasSorts ? { sorts: mapEntries(({ sort = "" }) => sort) } : {}),
    bytes: mapEntries(sizeOf),
    clients: mapEntries(({ client }) => (client === undefined ? -1 : clients.intern(client))),
    ...(hasConsistency ? { consistencies: mapEntries(({ consistency }) => consistency) } : {}),
    keyNames: keys.names,
  };
}

/**
 * Creates a function that returns an entry's item size. An entry without a size uses the first size
 * that the log gives for the same item, or the key's size if there is none.
 */
function createItemSizeLookup(
  entries: Iterable<LogEntry>,
  hasMissingSizes: boolean,
  getKeyIndex: (key: string) => number,
): (entry: LogEntry) => number {
  if (!hasMissingSizes) return ({ bytes }) => bytes;
  const sizes = new Map<number | string, number>();
  const getItemId = ({ key, sort }: LogEntry): number | string =>
    sort === undefined ? getKeyIndex(key) : `${getKeyIndex(key)}/${sort}`;
  for (const entry of entries) {
    const item = getItemId(entry);
    // A size of 0 means that the item did not exist.
    if (entry.hasSize && entry.bytes > 0 && !sizes.has(item)) sizes.set(item, entry.bytes);
  }
  return (entry) => (entry.hasSize ? entry.bytes : (sizes.get(getItemId(entry)) ?? entry.bytes));
}

const readRow = (rows: StoredNumbers, index: number): number[] =>
  Array.from({ length: rowLength }, (_, at) => rows.at(index, at));

/** Numbers names from 0, in the order of their first use. */
class NameTable {
  readonly names: string[] = [];
  private readonly numbers = new Map<string, number>();

  intern(name: string): number {
    const known = this.numbers.get(name);
    if (known !== undefined) return known;
    // A substring keeps its whole parent string in memory, so the name is copied.
    const copy = ` ${name}`.slice(1);
    this.numbers.set(copy, this.names.length);
    return this.names.push(copy) - 1;
  }
}
