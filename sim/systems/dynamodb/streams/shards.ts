/** The data that a stream server stores. */

import type { LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { ShardInfo, StreamRecord } from "./messages.ts";

export interface Shard {
  readonly id: string;
  /** The shard holds changes after this position. */
  readonly from: Lsn;
  /** The last position, or undefined if the shard is open. */
  to: Lsn | undefined;
  /**
   * The child shards once this one is closed: one for this partition and, after a split, one for
   * the new partition.
   */
  next: readonly ShardInfo[];
  records: StreamRecord[];
  /** When each record arrived, on the server's clock. */
  came: LocalTime[];
  /** Packed records that precede `records`, oldest first. Absent if none have been packed. */
  packed?: PackedRecords[];
  /** Records up to this position have been discarded. */
  trimmed: Lsn;
  /** Set if the stream was enabled or re-enabled at this shard, which therefore has no parent. */
  readonly isFirst?: true;
  /** See `StreamSpec`. */
  readonly label?: string;
}

export interface PartitionShards {
  readonly table: string;
  readonly partition: string;
  /** Records up to this position have been received. */
  upTo: Lsn;
  /** Records up to this position are on disk. */
  kept: Lsn;
  /** Records up to this position are visible to readers. */
  shown: Lsn;
  /** Oldest first. The last shard is open. */
  shards: Shard[];
}

/** A group of old shard records, packed into a compact string. */
interface PackedRecords {
  /** Position of the last record. */
  readonly to: Lsn;
  /** The arrival times of the first and the last record. */
  readonly began: LocalTime;
  readonly ended: LocalTime;
  /** The records and their arrival times (see `packed-records.ts`). */
  readonly text: string;
}

/** A checkpoint of the server's shards, which replaces all earlier disk records. */
export interface StreamCheckpoint {
  readonly kind: "stream-checkpoint";
  readonly shelves: readonly PartitionShards[];
}
