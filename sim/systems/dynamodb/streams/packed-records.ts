/**
 * Compresses the old records of a shard. They must stay readable for a day but are rarely read, and
 * as objects they take about 20 times as much memory. Packing is only used in Regions that serve
 * external programs, because scenario checks inspect shards directly.
 */

import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { PartitionShards, Shard } from "./shards.ts";

/** Converts plain data to and from a compact string. */
export interface RecordCodec {
  pack(data: unknown): string;
  unpack(text: string): unknown;
}

/** The per-record data of a `Shard`: the records and their arrival times. */
export type ShardRecords = Pick<Shard, "records" | "came">;

/**
 * The number of records packed together. At least this many of the newest records stay unpacked.
 */
const recordsPerPack = 1_000;

/**
 * Packs old records that are both durable and visible to readers. Returns false if there were none.
 */
export function packOldRecords(
  { shards, shown: visibleUpTo, kept: durableUpTo }: PartitionShards,
  packing: RecordCodec,
): boolean {
  let isPacked = false;
  for (const shard of shards) {
    while (shard.records.length >= 2 * recordsPerPack) {
      const records = shard.records.slice(0, recordsPerPack);
      const arrivalTimes = shard.came.slice(0, recordsPerPack);
      const to = records[recordsPerPack - 1]!.sequence;
      if (to > visibleUpTo || to > durableUpTo) break;
      const text = packing.pack({ records, came: arrivalTimes } satisfies ShardRecords);
      shard.packed ??= [];
      shard.packed.push({
        to,
        began: arrivalTimes[0]!,
        ended: arrivalTimes[recordsPerPack - 1]!,
        text,
      });
      shard.records = shard.records.slice(recordsPerPack);
      shard.came = shard.came.slice(recordsPerPack);
      isPacked = true;
    }
  }
  return isPacked;
}

/**
 * Returns the group of records that contains the first record after this position, unpacking it if
 * needed.
 */
export function getRecordsAfter(
  shard: Shard,
  after: Lsn,
  packing: RecordCodec | undefined,
): ShardRecords {
  const matchingPack = packing && shard.packed?.find(({ to }) => to > after);
  return matchingPack === undefined ? shard : (packing!.unpack(matchingPack.text) as ShardRecords);
}

/** Copies the shards for a checkpoint, so that later changes do not affect it. */
export const clonePartitionShards = (partitionShards: PartitionShards): PartitionShards => ({
  ...partitionShards,
  shards: partitionShards.shards.map((shard) => ({
    ...shard,
    records: shard.records.slice(),
    came: shard.came.slice(),
    ...(shard.packed && { packed: shard.packed.slice() }),
  })),
});
