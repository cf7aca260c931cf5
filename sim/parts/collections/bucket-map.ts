/**
 * A string-keyed map split into hash buckets. It models single-key access to a B-tree.
 *
 * In check mode, immer copies a whole Map to change one entry. The buckets limit the size of that
 * copy.
 */

import { fnv1a } from "../../kernel/fnv.ts";

export interface BucketMap<Value> {
  buckets: Map<string, Value>[];
  size: number;
}

const bucketCount = 128;

export const emptyBucketMap = <Value>(): BucketMap<Value> => ({
  buckets: Array.from({ length: bucketCount }, () => new Map<string, Value>()),
  size: 0,
});

export const lookUp = <Value>(map: BucketMap<Value>, key: string): Value | undefined =>
  map.buckets[getBucketIndex(key)]?.get(key);

export function insert<Value>(map: BucketMap<Value>, key: string, value: Value): void {
  const bucket = map.buckets[getBucketIndex(key)];
  if (bucket === undefined) return;
  const before = bucket.size;
  bucket.set(key, value);
  map.size += bucket.size - before;
}

/** Hashes the key with FNV-1a. The choice of bucket is not visible outside this module. */
function getBucketIndex(key: string): number {
  const hash = fnv1a(key);
  return ((hash ^ (hash >>> 15)) >>> 0) % bucketCount;
}
