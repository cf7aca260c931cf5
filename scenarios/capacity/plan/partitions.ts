/**
 * The partitions of a table or GSI, and how they split. A partition covers the range `from` to `to`
 * of a hash space from 0 to 1. Its load is that of its popular keys, plus its part of the remaining
 * load, which is spread evenly. Splits can divide a key's load into at most `parts` equal parts.
 */

import { getCachedKeyHash } from "../../../sim/parts/items/key-hash.ts";
import { computeHashSpaceFraction } from "../../../sim/parts/items/key-range.ts";
import type { Direction } from "../../../sim/systems/dynamodb/admission/demand.ts";
import type { Config } from "../../../sim/systems/dynamodb/config.ts";
import { type ShardQueue, scaleQueue } from "./streams/shard-queue.ts";
import { type ByDirection, sumBy } from "./timeline.ts";
import type { PopularKey } from "./traffic/traffic.ts";

interface PlacedKey extends PopularKey {
  /** The key's hash as a fraction of the hash space. */
  readonly position: number;
}

export interface Partition {
  readonly from: number;
  readonly to: number;
  /** In hash order. A key whose items span several partitions appears in each with its part. */
  readonly keys: readonly PlacedKey[];
  /** The fractions of the read and write units. */
  readonly read: number;
  readonly write: number;
  /** The units taken from each token bucket, and the time at which they were counted. */
  readonly spent: { read: number; write: number; readAt: number; writeAt: number };
  /** The end of the last step in which the partition was above the split threshold. */
  busyUntil: number;
  /** When its split starts if it stays busy, and when that split is complete. */
  triggerAt: number;
  splitAt: number;
  /** The unprocessed stream records of each consumer that is behind. */
  queues: (ShardQueue | undefined)[] | undefined;
}

export interface PartitionMap {
  /** The fractions of the load that are spread evenly over the hash space. */
  readonly even: ByDirection;
  /** The partitions, sorted by their fraction of the reads and of the writes, highest first. */
  read: readonly Partition[];
  write: readonly Partition[];
  /** The highest fraction of the writes that reaches one partition from all parts of the table. */
  maxSharedWriteShare: number;
}

export function createPartitionMap(
  keys: readonly PopularKey[],
  count: number,
  salt?: string,
): PartitionMap {
  const even = {
    read: Math.max(0, 1 - sumBy(keys, ({ read }) => read)),
    write: Math.max(0, 1 - sumBy(keys, ({ write }) => write)),
  };
  const groups = Array.from({ length: count }, (): PlacedKey[] => []);
  const placed = keys.map(({ name, read, write, parts, items, fromHotItems = 0 }) => {
    const position = computeHashSpaceFraction({ from: "", to: getCachedKeyHash(name, salt) });
    return { name, read, write, parts, items, fromHotItems, position };
  });
  for (const key of placed.sort((left, right) => left.position - right.position)) {
    groups[Math.floor(key.position * count)]!.push(key);
  }
  const map: PartitionMap = { even, read: [], write: [], maxSharedWriteShare: 0 };
  setPartitions(
    map,
    groups.map((group, index) => createPartition(even, index / count, (index + 1) / count, group)),
  );
  return map;
}

const createPartition = (
  even: ByDirection,
  from: number,
  to: number,
  keys: readonly PlacedKey[],
): Partition => ({
  from,
  to,
  keys,
  read: even.read * (to - from) + sumBy(keys, ({ read }) => read),
  write: even.write * (to - from) + sumBy(keys, ({ write }) => write),
  spent: { read: 0, write: 0, readAt: 0, writeAt: 0 },
  busyUntil: -1,
  triggerAt: Number.POSITIVE_INFINITY,
  splitAt: Number.POSITIVE_INFINITY,
  queues: undefined,
});

function setPartitions(map: PartitionMap, partitions: readonly Partition[]): void {
  map.read = [...partitions].sort((left, right) => right.read - left.read);
  map.write = [...partitions].sort((left, right) => right.write - left.write);
  map.maxSharedWriteShare = partitions.reduce(
    (max, { write, keys }) => Math.max(max, write - sumBy(keys, (key) => key.fromHotItems ?? 0)),
    0,
  );
}

/** Halves partitions until none covers more than 1 / `count` of the hash space. */
export function splitEvenly(map: PartitionMap, count: number): void {
  const halve = (partition: Partition): readonly Partition[] => {
    const { from, to, keys } = partition;
    if ((to - from) * count <= 1 + 1e-9) return [partition];
    const middle = (from + to) / 2;
    const left = keys.filter(({ position }) => position < middle);
    return divide(map, partition, middle, left, keys.slice(left.length)).flatMap(halve);
  };
  setPartitions(map, map.write.flatMap(halve));
}

function divide(
  { even }: PartitionMap,
  parent: Partition,
  boundary: number,
  left: readonly PlacedKey[],
  right: readonly PlacedKey[],
): readonly Partition[] {
  const children = [
    createPartition(even, parent.from, boundary, left),
    createPartition(even, boundary, parent.to, right),
  ];
  for (const child of children) {
    const share = parent.write === 0 ? 0 : child.write / parent.write;
    child.queues = parent.queues?.map((queue) => queue && scaleQueue(queue, share));
  }
  return children;
}

/**
 * Splits a busy partition next to its hot item, or else where the load is halved.
 *
 * @returns false if no split would help
 */
export function splitForHeat(
  map: PartitionMap,
  partition: Partition,
  direction: Direction,
  { hotKeyThreshold: hotItemShare, isolateHotItems }: Config,
): boolean {
  const { keys, from, to } = partition;
  const hotIndex = keys.findIndex(
    (key) => key[direction] / key.parts > hotItemShare * partition[direction],
  );
  let children: readonly Partition[];
  if (hotIndex === -1) children = halveLoad(map, partition, direction);
  else {
    const { position } = keys[hotIndex]!;
    const isFirst = hotIndex === 0 && position <= from;
    if (!isolateHotItems || (isFirst && keys.length === 1 && position >= to)) return false;
    const count = isFirst ? 1 : hotIndex;
    children = divide(map, partition, position, keys.slice(0, count), keys.slice(count));
  }
  setPartitions(map, [...map.write.filter((each) => each !== partition), ...children]);
  return true;
}

/** Splits where half of the load is on each side, which can be between the items of one key. */
function halveLoad(map: PartitionMap, partition: Partition, direction: Direction) {
  const { keys } = partition;
  const evenLoadDensity = map.even[direction];
  let [remainingLoad, boundary, count] = [partition[direction] / 2, partition.from, 0];
  for (const key of keys) {
    const evenLoadBeforeKey = evenLoadDensity * (key.position - boundary);
    if (evenLoadBeforeKey >= remainingLoad) break;
    remainingLoad -= evenLoadBeforeKey;
    boundary = key.position;
    if (key[direction] >= remainingLoad) {
      const parts = Math.round((key.parts * remainingLoad) / key[direction]);
      const left = [...keys.slice(0, count), ...takeParts(key, parts)];
      const right = [...takeParts(key, key.parts - parts), ...keys.slice(count + 1)];
      return divide(map, partition, boundary, left, right);
    }
    remainingLoad -= key[direction];
    count += 1;
  }
  boundary += remainingLoad / evenLoadDensity;
  return divide(map, partition, boundary, keys.slice(0, count), keys.slice(count));
}

function takeParts(key: PlacedKey, parts: number): readonly PlacedKey[] {
  const { read, write, fromHotItems = 0 } = key;
  const share = parts / key.parts;
  const part = { read: read * share, write: write * share, fromHotItems: fromHotItems * share };
  return parts === 0 ? [] : [{ ...key, ...part, parts, items: key.items && parts }];
}

/** Returns the key that causes most of the partition's load, if there is one. */
export const findDominantKey = (partition: Partition, direction: Direction): string | undefined =>
  partition.keys.find((key) => key[direction] > partition[direction] / 2)?.name;
