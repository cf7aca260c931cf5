/**
 * Measures a partition and finds the key that splits it in half. A partition holds at most 10 GB
 * (developer guide, quotas). The paper does not say how a split for size chooses its key.
 */

import type { LocalTime } from "../../../kernel/time.ts";
import { after } from "../../../kernel/time.ts";
import {
  keepOrder,
  listSortedEntries,
  type OrderedMap,
} from "../../../parts/collections/ordered-map.ts";
import { itemSizeLimit } from "../../../parts/items/item-size.ts";
import {
  computeHashSpaceFraction,
  contains,
  type KeyRange,
  pointAt,
} from "../../../parts/items/key-range.ts";
import type { Item } from "../messages/records.ts";
import type { ReplicaEffects } from "../messages.ts";
import { isLeading, type ReplicaState } from "./state.ts";
import type { SizeMeasurement } from "./state-types.ts";

/** Returns the total size of the items and the ballast (simulated bulk data), in bytes. */
export function measurePartitionBytes({
  items,
  ballast: bulkBytes,
}: Readonly<ReplicaState>): number {
  let bytes = bulkBytes;
  for (const bucket of items.buckets) for (const item of bucket.values()) bytes += item.bytes;
  return bytes;
}

/** Leader only: periodically measures the partition and notifies the node if it should be split. */
export function reportSize(state: ReplicaState, at: LocalTime, effects: ReplicaEffects): void {
  const { node, partition, config } = state.setup;
  if (node === undefined || partition === undefined || !config.splitting) return;
  if (!isLeading(state) || state.leaving !== undefined) return;
  const { weighed: lastMeasurement } = state;
  if (lastMeasurement !== undefined && !shouldMeasure(state, lastMeasurement, at)) return;
  const bytes = measurePartitionBytes(state);
  state.weighed = { at, upTo: state.committed, bytes };
  if (bytes < config.splitSizeThreshold) return;
  // Keep the items sorted: the middle key is recomputed until the split happens, and the split also
  // needs the order.
  keepOrder(state.items);
  const middle = findMiddleKey(state.items, state.range, state.ballast);
  effects.send(node, { kind: "partition-size", partition, bytes, middle });
}

/**
 * True if enough time has passed and the partition could have reached the split size. Each record
 * adds at most one item.
 */
function shouldMeasure(
  { setup, committed }: ReplicaState,
  { at: last, upTo, bytes }: SizeMeasurement,
  at: LocalTime,
): boolean {
  const { splitCheckInterval, splitSizeThreshold } = setup.config;
  return (
    at >= after(last, splitCheckInterval) &&
    bytes + (committed - upTo) * itemSizeLimit >= splitSizeThreshold
  );
}

/**
 * Returns the key that has half of the bytes before it. Items count at their actual size, and
 * ballast is spread evenly over the range. Returns undefined if no key leaves data on both sides.
 */
export function findMiddleKey(
  items: Readonly<OrderedMap<Item>>,
  range: KeyRange,
  bulkBytes: number,
): string | undefined {
  const getHashPosition = (key: string) => computeHashSpaceFraction({ from: "", to: key });
  const entries = listSortedEntries(items);
  const half = (entries.reduce((sum, [, { bytes }]) => sum + bytes, 0) + bulkBytes) / 2;
  const ballastDensity = bulkBytes / computeHashSpaceFraction(range);
  let bytesBefore = 0;
  let previousKey = range.from;
  const findMiddleInBallast = () =>
    pointAt(getHashPosition(previousKey) + Math.max(0, half - bytesBefore) / ballastDensity);
  for (const [key, { bytes }] of entries) {
    const ballastBytes = ballastDensity * (getHashPosition(key) - getHashPosition(previousKey));
    if (bulkBytes > 0 && bytesBefore + ballastBytes >= half)
      return keepIfInterior(range, findMiddleInBallast());
    bytesBefore += ballastBytes;
    // The item on the boundary goes to the side that makes the halves more even.
    if (bytesBefore + bytes / 2 >= half && key !== range.from) return key;
    bytesBefore += bytes;
    previousKey = key;
  }
  return keepIfInterior(range, bulkBytes === 0 ? previousKey : findMiddleInBallast());
}

const keepIfInterior = (range: KeyRange, key: string): string | undefined =>
  key !== range.from && contains(range, key) ? key : undefined;
