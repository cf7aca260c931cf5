/**
 * The map from keys to partitions. Storage nodes, the metadata service and router caches each hold
 * a version of it (Elhemali et al., ATC '22, §6.6).
 *
 * A map is an immutable snapshot. A change creates a new map that shares everything with the old
 * one except the affected chunk and the list of chunks, about 200 references for 10,000 partitions.
 * Thousands of routers can therefore share the memory of one map, and a message can carry one.
 *
 * For each key, the entry with the highest version wins, so entries can arrive in any order, late
 * or twice. Partitions split but never merge, and each half starts with a higher version than its
 * parent, so any two maps that received the same entries are equal. An entry that is newer for only
 * part of its range is kept for that part. A map can have gaps, as in a mostly empty cache.
 */

import { assert, InvariantViolation } from "../../../kernel/assert.ts";
import { inKeyOrder, type KeyRange } from "../../../parts/items/key-range.ts";
import { findFloorIndex, locateOverlap, spliceChunks, splitIntoChunks } from "./entry-chunks.ts";
import { type EntryChunk, isBelow, type PartitionEntry } from "./partition-entry.ts";

export interface PartitionMap {
  /** Each table's chunks, sorted by range. */
  readonly tables: ReadonlyMap<string, readonly EntryChunk[]>;
}

export const emptyPartitionMap: PartitionMap = { tables: new Map() };

/**
 * Returns a map in which the table's entries are replaced by `entries`, which need not be sorted.
 */
export function withTable(
  map: PartitionMap,
  table: string,
  entries: readonly PartitionEntry[],
): PartitionMap {
  const ordered = [...entries].sort((left, right) => inKeyOrder(left.range.from, right.range.from));
  const problem = describeOverlap(ordered);
  assert(problem === undefined, `table ${table}: ${problem}`);
  return withChunks(map, table, splitIntoChunks(ordered));
}

export function withoutTable(map: PartitionMap, table: string): PartitionMap {
  const tables = new Map(map.tables);
  return tables.delete(table) ? { tables } : map;
}

/**
 * Merges entries into a table wherever they are newer. Returns the same map object if none is
 * newer. A split is a single change with two entries.
 */
export function withEntries(
  map: PartitionMap,
  table: string,
  entries: readonly PartitionEntry[],
): PartitionMap {
  const before = map.tables.get(table) ?? [];
  const chunks = entries.reduce(withEntry, before);
  return chunks === before ? map : withChunks(map, table, chunks);
}

/** Returns the entry whose range contains `key`, or undefined if there is none. Takes O(log n). */
export function findPartitionEntry(
  map: PartitionMap,
  table: string,
  key: string,
): PartitionEntry | undefined {
  const chunks = map.tables.get(table);
  const entry = chunks === undefined ? undefined : findFloorEntry(chunks, key);
  if (entry === undefined) return undefined;
  return entry.range.to === undefined || key < entry.range.to ? entry : undefined;
}

/** Returns the last entry that starts at or before `key`. */
function findFloorEntry(chunks: readonly EntryChunk[], key: string): PartitionEntry | undefined {
  const chunk = chunks[findFloorIndex(chunks, key, (each) => each.from)];
  return chunk?.entries[findFloorIndex(chunk.starts, key, (start) => start)];
}

/** Returns all entries of a table, sorted by range. */
export const listTableEntries = (map: PartitionMap, table: string): PartitionEntry[] =>
  (map.tables.get(table) ?? []).flatMap(({ entries }) => entries);

/**
 * Describes the first gap or overlap in the table's entries. Returns undefined if there is none.
 */
export function describeCoverageGap(map: PartitionMap, table: string): string | undefined {
  let coveredUpTo: string | undefined = "";
  for (const { id, range } of listTableEntries(map, table)) {
    if (range.from !== coveredUpTo) {
      return `expected partition ${id} to start at ${formatKey(coveredUpTo)}, but it starts at ${formatKey(range.from)}`;
    }
    coveredUpTo = range.to;
  }
  return coveredUpTo === undefined
    ? undefined
    : `no partition covers the keys from ${formatKey(coveredUpTo)} onward`;
}

function withEntry(chunks: readonly EntryChunk[], entry: PartitionEntry): readonly EntryChunk[] {
  const { from, to } = entry.range;
  // Fast path: most entries are already known, because routers look up routes that they have
  // cached.
  if (findFloorEntry(chunks, from) === entry) return chunks;
  if (to !== undefined && from >= to) {
    throw new InvariantViolation(
      `partition ${entry.id} has an empty key range: ${formatKey(from)} to ${formatKey(to)}`,
    );
  }
  const location = locateOverlap(chunks, entry.range);
  const existing = location.entries.slice(location.first, location.end);
  const merged = overlayEntry(existing, entry);
  return merged === undefined ? chunks : spliceChunks(chunks, location, merged);
}

function withChunks(map: PartitionMap, table: string, chunks: readonly EntryChunk[]): PartitionMap {
  return { tables: new Map(map.tables).set(table, chunks) };
}

function describeOverlap(ordered: readonly PartitionEntry[]): string | undefined {
  for (const [index, { id, range }] of ordered.entries()) {
    if (range.to !== undefined && range.to <= range.from)
      return `partition ${id} has an empty key range`;
    const next = ordered[index + 1];
    if (next === undefined || (range.to !== undefined && range.to <= next.range.from)) continue;
    return `partitions overlap: ${id} ends at ${formatKey(range.to)}, but ${next.id} starts at ${formatKey(next.range.from)}`;
  }
  return undefined;
}

const formatKey = (key: string | undefined): string =>
  key === undefined ? "the end" : JSON.stringify(key);

/**
 * Merges `entry` into the sorted entries that overlap its range. It fills gaps and replaces older
 * entries, while entries with the same or a newer version stay. Returns undefined if nothing
 * changes.
 */
function overlayEntry(
  existing: readonly PartitionEntry[],
  entry: PartitionEntry,
): PartitionEntry[] | undefined {
  const sameOrNewer = existing.filter(({ version }) => version >= entry.version);
  const uncovered = findUncoveredRanges(entry.range, sameOrNewer);
  if (uncovered.length === 0) return undefined;
  const merged = [
    ...sameOrNewer,
    ...uncovered.map((range) => restrictEntry(entry, range)),
    ...findOverhangs(existing, entry),
  ];
  return merged.sort((left, right) => (left.range.from < right.range.from ? -1 : 1));
}

/** Returns the parts of `range` that none of the sorted `entries` covers. */
function findUncoveredRanges(range: KeyRange, entries: readonly PartitionEntry[]): KeyRange[] {
  const uncovered: KeyRange[] = [];
  let from: string | undefined = range.from;
  for (const { range: taken } of entries) {
    if (from !== undefined && from < taken.from) uncovered.push({ from, to: taken.from });
    from = taken.to;
  }
  if (from !== undefined && isBelow(from, range.to)) uncovered.push({ from, to: range.to });
  return uncovered;
}

/**
 * Returns the parts of older entries that extend beyond the entry's range, at most one at each end.
 */
function findOverhangs(
  existing: readonly PartitionEntry[],
  entry: PartitionEntry,
): PartitionEntry[] {
  const { from, to } = entry.range;
  const older = existing.filter(({ version }) => version < entry.version);
  const left = older.filter(({ range }) => range.from < from);
  const right = older.filter(({ range }) => to !== undefined && isBelow(to, range.to));
  return [
    ...left.map((other) => restrictEntry(other, { from: other.range.from, to: from })),
    ...right.map((other) => restrictEntry(other, { from: to!, to: other.range.to })),
  ];
}

/** Restricts the entry to part of its range. Returns the same object if the range is unchanged. */
const restrictEntry = (entry: PartitionEntry, { from, to }: KeyRange): PartitionEntry =>
  entry.range.from === from && entry.range.to === to ? entry : { ...entry, range: { from, to } };
