/**
 * A string-keyed map with ordered iteration, which models a replica's B-tree. Values are stored in
 * hash buckets. A sorted index of the keys is maintained only after `keepOrder` is called, so a
 * table that is read only by key does not pay for it on every insert.
 *
 * In check mode, where immer copies each container that changes, one change copies one bucket and
 * one page. A small map has few of either, and an empty map has none.
 */

import { type Buckets, getBucketIndex, growBuckets, needsMoreBuckets } from "./hash-buckets.ts";
import {
  createKeyPages,
  insertKey,
  type KeyPages,
  removeKey,
  removeKeysFrom,
  visitKeys,
  visitKeysInReverse,
} from "./key-pages.ts";

export interface OrderedMap<Value> {
  buckets: Buckets<Value>;
  /** The sorted keys. Undefined until `keepOrder` is called. */
  order: KeyPages | undefined;
  size: number;
}

export type Entry<Value> = readonly [key: string, value: Value];

export interface RangeReadOptions {
  /** The maximum number of entries. Defaults to all. */
  readonly limit?: number;
  readonly backwards?: boolean;
}

export const emptyOrderedMap = <Value>(): OrderedMap<Value> => ({
  buckets: [],
  order: undefined,
  size: 0,
});

export const lookUp = <Value>(map: OrderedMap<Value>, key: string): Value | undefined =>
  map.buckets[getBucketIndex(key, map.buckets.length)]?.get(key);

/** Sets the value for `key`, replacing any existing value. */
export function insert<Value>(map: OrderedMap<Value>, key: string, value: Value): void {
  if (needsMoreBuckets(map.buckets.length, map.size)) map.buckets = growBuckets(map.buckets);
  const bucket = map.buckets[getBucketIndex(key, map.buckets.length)];
  if (bucket === undefined) return;
  const before = bucket.size;
  bucket.set(key, value);
  if (bucket.size === before) return;
  map.size += 1;
  if (map.order !== undefined) insertKey(map.order, key);
}

export function remove<Value>(map: OrderedMap<Value>, key: string): void {
  if (map.buckets[getBucketIndex(key, map.buckets.length)]?.delete(key) !== true) return;
  map.size -= 1;
  if (map.order !== undefined) removeKey(map.order, key);
}

/**
 * Starts maintaining the sorted index, so that the cost of a range read is proportional to its
 * result. Without the index, each range read sorts all keys but does not modify the map, so an
 * observer can read a frozen map.
 */
export function keepOrder<Value>(map: OrderedMap<Value>): void {
  map.order ??= getKeyOrder(map);
}

/**
 * Visits the entries in [`from`, `to`) in code unit order, or in reverse, until `visit` returns
 * false. If `to` is undefined, the range has no upper bound. The map must not change during the
 * visit.
 */
export function visitBetween<Value>(
  map: OrderedMap<Value>,
  from: string,
  to: string | undefined,
  visit: (key: string, value: Value) => boolean,
  backwards = false,
): void {
  const traverse = backwards ? visitKeysInReverse : visitKeys;
  traverse(getKeyOrder(map), from, to, (key) => visit(key, lookUp(map, key) as Value));
}

/**
 * Returns a new array of the entries in [`from`, `to`). If `to` is undefined, the range has no
 * upper bound.
 */
export function entriesBetween<Value>(
  map: OrderedMap<Value>,
  from: string,
  to: string | undefined,
  { limit = Number.POSITIVE_INFINITY, backwards = false }: RangeReadOptions = {},
): Entry<Value>[] {
  const entries: Entry<Value>[] = [];
  if (limit <= 0) return entries;
  const visit = (key: string, value: Value): boolean => entries.push([key, value]) < limit;
  visitBetween(map, from, to, visit, backwards);
  return entries;
}

/** Returns a new array of all entries, sorted by key in code unit order. */
export const listSortedEntries = <Value>(map: OrderedMap<Value>): Entry<Value>[] =>
  entriesBetween(map, "", undefined);

/** Like `listSortedEntries`, but faster and in no particular order. */
export function listEntries<Value>({ buckets }: OrderedMap<Value>): Entry<Value>[] {
  const entries: Entry<Value>[] = [];
  for (const bucket of buckets) for (const entry of bucket) entries.push(entry);
  return entries;
}

/** Whether the maps have the same keys with equal values. It does not sort the keys. */
export function hasSameEntries<Value extends object>(
  left: OrderedMap<Value>,
  right: OrderedMap<Value>,
  isEqual: (left: Value, right: Value) => boolean,
): boolean {
  if (left.size !== right.size) return false;
  const hasSameBuckets = left.buckets.length === right.buckets.length;
  for (const [index, bucket] of left.buckets.entries()) {
    for (const [key, value] of bucket) {
      const other = hasSameBuckets ? right.buckets[index]!.get(key) : lookUp(right, key);
      if (other === undefined || !isEqual(value, other)) return false;
    }
  }
  return true;
}

/** Builds a map without a sorted index. For duplicate keys, the last entry wins. */
export function fromEntries<Value>(entries: readonly Entry<Value>[]): OrderedMap<Value> {
  const map = emptyOrderedMap<Value>();
  for (const [key, value] of entries) insert(map, key, value);
  return map;
}

/**
 * Moves the entries with keys greater than or equal to `key` into a new map and returns it. Both
 * maps have a sorted index afterward.
 */
export function splitOff<Value>(map: OrderedMap<Value>, key: string): OrderedMap<Value> {
  keepOrder(map);
  const right = emptyOrderedMap<Value>();
  const movedKeys = map.order === undefined ? [] : removeKeysFrom(map.order, key);
  for (const name of movedKeys) {
    const bucket = map.buckets[getBucketIndex(name, map.buckets.length)];
    insert(right, name, bucket?.get(name) as Value);
    bucket?.delete(name);
  }
  right.order = createKeyPages(movedKeys);
  map.size -= movedKeys.length;
  return right;
}

const getKeyOrder = <Value>(map: OrderedMap<Value>): KeyPages =>
  map.order ?? createKeyPages(sortedKeys(map));

const sortedKeys = <Value>({ buckets }: OrderedMap<Value>): string[] =>
  // Without a comparator, `sort` orders strings by code unit and is much faster.
  buckets.flatMap((bucket) => [...bucket.keys()]).sort(); // as text
