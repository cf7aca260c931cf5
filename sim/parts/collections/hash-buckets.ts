/**
 * String-keyed values in hash buckets. An empty collection has no buckets, so thousands of idle
 * replicas cost nothing. A small one has one bucket, and it gets many once a single bucket would be
 * too large to copy on each change.
 */

import { fnvMix, fnvOffsetBasis } from "../../kernel/fnv.ts";

/** There are 0, 1 or `maxBuckets` buckets. */
export type Buckets<Value> = Map<string, Value>[];

const maxBuckets = 128;
/** The maximum number of entries while there is only one bucket. */
const singleBucketCapacity = 64;

/** Returns the index of the bucket for `key` among `count` buckets, or 0 if there are none. */
export function getBucketIndex(key: string, count: number): number {
  if (count <= 1) return 0;
  const { length } = key;
  // For a key longer than 16 characters, apply FNV-1a to the first and last 8 only. Long keys
  // differ in their leading hash or their trailing number.
  const head = length <= 16 ? length : 8;
  let hash = fnvOffsetBasis ^ length;
  for (let index = 0; index < head; index += 1) {
    hash = fnvMix(hash, key.charCodeAt(index));
  }
  for (let index = Math.max(head, length - 8); index < length; index += 1) {
    hash = fnvMix(hash, key.charCodeAt(index));
  }
  return (hash ^ (hash >>> 15)) & (count - 1);
}

/**
 * Returns true if `count` buckets that hold `size` entries must be split before another entry is
 * added.
 */
export const needsMoreBuckets = (count: number, size: number): boolean =>
  count === 0 || (count === 1 && size >= singleBucketCapacity);

export function growBuckets<Value>(buckets: Buckets<Value>): Buckets<Value> {
  const count = buckets.length === 0 ? 1 : maxBuckets;
  const newBuckets = Array.from({ length: count }, () => new Map<string, Value>());
  for (const bucket of buckets) {
    for (const [key, value] of bucket) newBuckets[getBucketIndex(key, count)]?.set(key, value);
  }
  return newBuckets;
}
