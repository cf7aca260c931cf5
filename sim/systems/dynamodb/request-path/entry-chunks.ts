/**
 * Stores a table's partition entries in chunks, so that a change copies only one chunk and the list
 * of chunks. No function here modifies its arguments.
 */

import type { KeyRange } from "../../../parts/items/key-range.ts";
import { type EntryChunk, isBelow, type PartitionEntry } from "./partition-entry.ts";

/**
 * The location of the entries that overlap a key range. [`firstChunk`, `endChunk`) are the affected
 * chunks, `entries` holds all entries of those chunks, and [`first`, `end`) are the indexes in
 * `entries` that overlap the range.
 */
export interface OverlapLocation {
  readonly firstChunk: number;
  readonly endChunk: number;
  readonly entries: readonly PartitionEntry[];
  readonly first: number;
  readonly end: number;
}

/**
 * With 10,000 partitions, a chunk of 128 entries and the list of 80 to 160 chunks cost about the
 * same to copy.
 */
const maxEntriesPerChunk = 128;

/** Divides sorted entries into chunks of nearly equal size. */
export function splitIntoChunks(entries: readonly PartitionEntry[]): EntryChunk[] {
  const chunkCount = Math.ceil(entries.length / maxEntriesPerChunk);
  return Array.from({ length: chunkCount }, (_, chunkIndex) => {
    const start = Math.floor((chunkIndex * entries.length) / chunkCount);
    const end = Math.floor(((chunkIndex + 1) * entries.length) / chunkCount);
    const chunkEntries = entries.slice(start, end);
    return {
      from: chunkEntries[0]!.range.from,
      starts: chunkEntries.map(({ range }) => range.from),
      entries: chunkEntries,
    };
  });
}

/**
 * Returns the index of the last of the sorted `items` that starts at or before `key`, or -1 if
 * there is none.
 */
export function findFloorIndex<Item>(
  items: readonly Item[],
  key: string,
  getStartKey: (item: Item) => string,
): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (getStartKey(items[middle]!) <= key) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

/** Locates the entries that overlap `range`, or the position where they would be inserted. */
export function locateOverlap(chunks: readonly EntryChunk[], range: KeyRange): OverlapLocation {
  const floorChunk = findFloorIndex(chunks, range.from, ({ from }) => from);
  const firstChunk = Math.max(0, floorChunk);
  let endChunk = firstChunk;
  while (endChunk < chunks.length && isBelow(chunks[endChunk]!.from, range.to)) endChunk += 1;
  // A range below all entries belongs at the start of the first chunk.
  endChunk = Math.min(Math.max(endChunk, firstChunk + 1), chunks.length);
  const entries = collectEntries(chunks, firstChunk, endChunk);
  const floorIndex = findFloorIndex(entries, range.from, (entry) => entry.range.from);
  const first =
    floorIndex >= 0 && isBelow(range.from, entries[floorIndex]!.range.to)
      ? floorIndex
      : floorIndex + 1;
  let end = first;
  while (end < entries.length && isBelow(entries[end]!.range.from, range.to)) end += 1;
  return { firstChunk, endChunk, entries, first, end };
}

/** Replaces the overlapping entries with `replacements`. Untouched chunks are shared. */
export function spliceChunks(
  chunks: readonly EntryChunk[],
  { firstChunk, endChunk, entries, first, end }: OverlapLocation,
  replacements: readonly PartitionEntry[],
): EntryChunk[] {
  const touched = splitIntoChunks([
    ...entries.slice(0, first),
    ...replacements,
    ...entries.slice(end),
  ]);
  return [...chunks.slice(0, firstChunk), ...touched, ...chunks.slice(endChunk)];
}

/**
 * Returns the entries of the chunks [`first`, `end`), without a copy in the common case of a single
 * chunk.
 */
function collectEntries(
  chunks: readonly EntryChunk[],
  first: number,
  end: number,
): readonly PartitionEntry[] {
  if (end === first + 1) return chunks[first]!.entries;
  return chunks.slice(first, end).flatMap(({ entries }) => entries);
}
