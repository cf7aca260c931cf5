/**
 * Operations on the shards of one partition on a stream server. A shard holds the changes in
 * one range of the partition's log, and only the last shard is open for new records. The log is
 * received up to `upTo`, durable up to `kept` and visible to readers up to `shown`. A shard's
 * `came` lists the arrival time of each record.
 */

import { between, type Duration, type LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { ShardInfo, ShardPosition, StreamAppend, StreamRecord } from "./messages.ts";
import { formatShardId } from "./shard-placement.ts";
import type { PartitionShards, Shard } from "./shards.ts";

export const createPartitionShards = ({
  table,
  partition,
  after,
  since,
  label,
}: StreamAppend): PartitionShards => ({
  table,
  partition,
  upTo: after,
  kept: after,
  shown: after,
  shards: [openShard(partition, after, label, after === since)],
});

const openShard = (partition: string, from: Lsn, label?: string, isFirst = false): Shard => ({
  id: formatShardId(partition, from),
  from,
  to: undefined,
  next: [],
  records: [],
  came: [],
  trimmed: from,
  ...(isFirst ? { isFirst } : {}),
  ...(label === undefined ? {} : { label }),
});

/**
 * Appends the new records of a batch that starts at or before the end of the stored records.
 * `acceptsDuplicates` injects a bug that also appends records already stored.
 */
export function appendStreamBatch(
  partitionShards: PartitionShards,
  batch: StreamAppend,
  at: LocalTime,
  acceptsDuplicates = false,
): void {
  const { upTo, records, rolls: isRollover, since: streamStart, trimmed, label } = batch;
  if (streamStart !== undefined && streamStart > partitionShards.upTo)
    restartStream(partitionShards, streamStart, label);
  if (isRollover) closeShard(partitionShards, partitionShards.upTo, [partitionShards.partition]);
  if (trimmed !== undefined && trimmed > partitionShards.upTo) {
    const open = partitionShards.shards.at(-1)!;
    Object.assign(open, { trimmed, records: [], came: [] }, open.packed && { packed: [] });
  }
  const storedUpTo = acceptsDuplicates ? (0 as Lsn) : partitionShards.upTo;
  const newRecords = records.filter(({ sequence }) => sequence > storedUpTo);
  let index = 0;
  for (const { at: end, child } of listShardEnds(batch)) {
    if (end <= partitionShards.upTo) continue;
    index = appendToOpenShard(partitionShards, newRecords, index, end, at);
    const { partition } = partitionShards;
    closeShard(partitionShards, end, child === undefined ? [partition] : [partition, child]);
  }
  appendToOpenShard(partitionShards, newRecords, index, upTo, at);
  if (upTo > partitionShards.upTo) partitionShards.upTo = upTo;
}

function listShardEnds({
  splits,
  rollovers,
}: StreamAppend): readonly { readonly at: Lsn; readonly child?: string }[] {
  if (rollovers === undefined) return splits;
  return [...splits, ...rollovers.map((at) => ({ at }))].sort((one, other) => one.at - other.at);
}

/**
 * Appends records up to position `end` to the open shard. Returns the index of the first record not
 * appended.
 */
function appendToOpenShard(
  partitionShards: PartitionShards,
  records: readonly StreamRecord[],
  from: number,
  end: Lsn,
  at: LocalTime,
): number {
  const open = partitionShards.shards.at(-1)!;
  let index = from;
  while (index < records.length && records[index]!.sequence <= end) {
    open.records.push(records[index]!);
    open.came.push(at);
    index += 1;
  }
  return index;
}

/**
 * True if the open shard has been accepting records for `lifetime` or longer. Its age resets when
 * the server restarts.
 */
export function isShardDueForRollover(
  { shards }: PartitionShards,
  at: LocalTime,
  lifetime: Duration,
): boolean {
  // The oldest records may have been compacted into groups (`packed`), which precede the others.
  const { packed, came: arrivalTimes } = shards.at(-1)!;
  const firstArrival = packed?.[0]?.began ?? arrivalTimes[0];
  return firstArrival !== undefined && between(firstArrival, at) >= lifetime;
}

export const getShardPosition = ({
  table,
  partition,
  kept,
  shown,
}: PartitionShards): ShardPosition => ({
  table,
  partition,
  durableUpTo: kept,
  visibleUpTo: shown,
});

/**
 * Closes the open shard at position `end` and opens its successor.
 *
 * @param successors the partitions whose shards continue this one: this partition and, after a
 * split, the child
 */
function closeShard(
  { shards, partition }: PartitionShards,
  end: Lsn,
  successors: readonly string[],
): void {
  const open = shards.at(-1)!;
  const parent = open.id;
  open.to = end;
  open.next = successors.map((successor) => ({
    id: formatShardId(successor, end),
    partition: successor,
    parent,
    ...(open.label === undefined ? {} : { label: open.label }),
  }));
  shards.push(openShard(partition, end, open.label));
}

/** Starts a shard with no parent, after the stream was disabled and enabled again. */
function restartStream(partitionShards: PartitionShards, since: Lsn, label?: string): void {
  const open = partitionShards.shards.at(-1)!;
  open.to = partitionShards.upTo;
  partitionShards.shards.push(openShard(partitionShards.partition, since, label, true));
  partitionShards.upTo = since;
}

/** Discards the records that arrived before `horizon`. */
export function trimShards(partitionShards: PartitionShards, horizon: LocalTime): void {
  for (const shard of partitionShards.shards) {
    // A packed group is discarded only when its last record arrived before the horizon.
    while (shard.packed?.[0] !== undefined && shard.packed[0].ended < horizon) {
      shard.trimmed = shard.packed.shift()!.to;
    }
    if (shard.packed !== undefined && shard.packed.length > 0) continue;
    const firstKept = shard.came.findIndex((arrivedAt) => arrivedAt >= horizon);
    const trimCount = firstKept === -1 ? shard.came.length : firstKept;
    if (trimCount === 0) continue;
    shard.trimmed = shard.records[trimCount - 1]!.sequence;
    shard.records = shard.records.slice(trimCount);
    shard.came = shard.came.slice(trimCount);
  }
}

/** Lists the partition's shards, and the first shards of its children that are known here. */
export function listPartitionShards(
  { shards, partition }: PartitionShards,
  includesEndPositions = false,
): ShardInfo[] {
  const shardsById = new Map<string, ShardInfo>();
  for (const { id, next, to, isFirst, label, records, trimmed } of shards) {
    if (!shardsById.has(id)) shardsById.set(id, { id, partition, ...(isFirst && { isFirst }) });
    if (includesEndPositions && to !== undefined)
      shardsById.set(id, { ...shardsById.get(id)!, to });
    if (includesEndPositions && label !== undefined) {
      const last = records.at(-1)?.sequence ?? trimmed;
      shardsById.set(id, { ...shardsById.get(id)!, label, last });
    }
    for (const info of next) shardsById.set(info.id, info);
  }
  return [...shardsById.values()];
}
