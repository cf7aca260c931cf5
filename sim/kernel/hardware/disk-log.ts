import { Fifo } from "../fifo.ts";
import type { RandomStream } from "../random/random.ts";
import type { RecoveredDisk } from "../role.ts";

/**
 * What a crash does to unflushed records. `drawn` keeps a random prefix of them, and `nothing`
 * loses all of them. `torn` keeps a random prefix and leaves the next record partially written.
 */
export type UnflushedWritePolicy = "drawn" | "nothing" | "torn";

/** A record that is being written. A checkpoint replaces all earlier records. */
interface PendingWrite {
  readonly record: unknown;
  readonly checkpoint: boolean;
}

/** Learns when a log begins and ceases to hold falsely acknowledged records. */
export interface FalseFlushListener {
  beginFalseFlushes(): void;
  /** @param isLost true if a crash lost the records */
  endFalseFlushes(isLost: boolean): void;
}

/**
 * One role's on-disk data: an append-only log that checkpoints truncate. A record is in one of
 * three states: being written, falsely acknowledged as flushed (and so lost in a crash), or
 * durable.
 */
export class DiskLog {
  /** The records that are guaranteed to survive a crash, oldest first. */
  durable: unknown[];
  /**
   * The completion time of the latest write. Later writes of this role cannot complete before it.
   */
  lastDone = 0;
  /** The number of writes that were not durable when a crash happened. */
  interruptedWrites = 0;
  /** The record that the last crash left partially written, if any. */
  private torn: unknown;
  private readonly writing = new Fifo<PendingWrite>();
  /** The writes that were acknowledged as flushed but are not durable. */
  private falselyAcknowledged: PendingWrite[] = [];
  private readonly listener: FalseFlushListener | undefined;

  constructor(records: readonly unknown[], listener?: FalseFlushListener) {
    this.listener = listener;
    this.durable = records.slice();
  }

  append(record: unknown, checkpoint: boolean): void {
    this.writing.push({ record, checkpoint });
  }

  /** Completes the oldest write and returns its record. */
  flush(isFlushFaked: boolean): unknown {
    const write = this.writing.shift();
    if (isFlushFaked) {
      if (this.falselyAcknowledged.push(write) === 1) this.listener?.beginFalseFlushes();
      return write.record;
    }
    // A real flush writes the whole cache, so falsely acknowledged records become durable too.
    for (const earlier of this.falselyAcknowledged) this.settle(earlier);
    if (this.falselyAcknowledged.length > 0) this.clearFalseFlushes(false);
    this.settle(write);
    return write.record;
  }

  /**
   * Simulates a power failure, which loses all falsely acknowledged records and some in-progress
   * writes.
   */
  crash(keep: UnflushedWritePolicy, random: RandomStream): void {
    const interrupted = this.writing.toArray();
    this.interruptedWrites += interrupted.length + this.falselyAcknowledged.length;
    this.writing.clear();
    this.lastDone = 0;
    if (this.falselyAcknowledged.length > 0) {
      // The lost records leave a gap in the log, so the in-progress writes after them are unusable
      // too.
      this.clearFalseFlushes(true);
      return;
    }
    if (keep === "nothing" || interrupted.length === 0) return;
    const survivorCount =
      keep === "torn" ? random.below(interrupted.length) : random.below(interrupted.length + 1);
    for (const write of interrupted.slice(0, survivorCount)) this.settle(write);
    if (keep === "torn") this.torn = interrupted[survivorCount]?.record;
  }

  /** Simulates the end of the process. The operating system still writes its page cache to disk. */
  writeBack(): void {
    for (const write of [...this.falselyAcknowledged, ...this.writing.toArray()])
      this.settle(write);
    this.clearFalseFlushes(false);
    this.writing.clear();
    this.lastDone = 0;
  }

  wipe(): void {
    this.durable = [];
    this.clearFalseFlushes(false);
    this.torn = undefined;
  }

  /** Returns the log contents that recovery finds. The role instance adds the `restarted` flag. */
  survived(): Omit<RecoveredDisk<unknown>, "restarted"> {
    return { records: this.durable.slice(), torn: this.torn };
  }

  clearFalseFlushes(isLost: boolean): void {
    if (this.falselyAcknowledged.length === 0) return;
    this.falselyAcknowledged = [];
    this.listener?.endFalseFlushes(isLost);
  }

  /** Makes a write durable. */
  private settle({ record, checkpoint }: PendingWrite): void {
    this.torn = undefined;
    if (checkpoint) this.durable = [record];
    else this.durable.push(record);
  }
}
