/**
 * An in-memory write-ahead log: contiguous, immutable records starting at `first`, stored in
 * segments.
 *
 * Segments keep the cost of an append independent of the log's length, even in check mode, where
 * immer copies each container that changes.
 */

import { assert, InvariantViolation } from "../../kernel/assert.ts";

/** A log sequence number: the position of a record, starting at 1. */
export type Lsn = number & { readonly brand: "Lsn" };

export interface Positioned {
  readonly lsn: Lsn;
}

export interface ReplicatedLog<Record extends Positioned> {
  /** The LSN of the oldest retained record. Older records have been trimmed. */
  first: Lsn;
  /** The LSN of the newest record, or `first - 1` if the log is empty. */
  last: Lsn;
  /** `segments[k]` holds positions `base + k * 64` to `base + k * 64 + 63`. */
  segments: Record[][];
  /** The LSN of the first slot in the first segment. It is at most `first`. */
  base: number;
}

const segmentSize = 64;

export const emptyLog = <R extends Positioned>(first: Lsn): ReplicatedLog<R> => ({
  first,
  last: (first - 1) as Lsn,
  segments: [],
  base: first,
});

/** Appends a record. Throws InvariantViolation if its LSN does not directly follow the last one. */
export function append<R extends Positioned>(log: ReplicatedLog<R>, record: R): void {
  if (record.lsn !== log.last + 1) {
    throw new InvariantViolation(
      `cannot append record ${record.lsn}: it would leave a gap after the last record, ${log.last}`,
    );
  }
  if ((record.lsn - log.base) % segmentSize === 0) log.segments.push([]);
  const segment = log.segments[log.segments.length - 1];
  assert(segment !== undefined, "the log has no segment to append to");
  segment.push(record);
  log.last = record.lsn;
}

/** Replaces the existing record that has the same LSN. */
export function overwrite<R extends Positioned>(log: ReplicatedLog<R>, record: R): void {
  const { lsn } = record;
  assert(
    lsn >= log.first && lsn <= log.last,
    `cannot overwrite position ${lsn}: the log has no record there`,
  );
  const slot = lsn - log.base;
  log.segments[Math.floor(slot / segmentSize)]![slot % segmentSize] = record;
}

/** Returns the record at `lsn`, or undefined if it is outside the log. */
export function recordAt<R extends Positioned>(log: ReplicatedLog<R>, lsn: number): R | undefined {
  if (lsn < log.first || lsn > log.last) return undefined;
  const slot = lsn - log.base;
  return log.segments[Math.floor(slot / segmentSize)]?.[slot % segmentSize];
}

/** Removes all records after `lsn`, which must be at least `first - 1`. */
export function truncateAfter<R extends Positioned>(log: ReplicatedLog<R>, lsn: Lsn): void {
  assert(lsn >= log.first - 1, `cannot truncate after ${lsn}: the log begins at ${log.first}`);
  if (lsn >= log.last) return;
  const retainedCount = lsn + 1 - log.base;
  const segmentCount = Math.ceil(retainedCount / segmentSize);
  log.segments.length = segmentCount;
  const tail = log.segments[segmentCount - 1];
  if (tail !== undefined) tail.length = retainedCount - (segmentCount - 1) * segmentSize;
  log.last = lsn;
}

/**
 * Discards records before `lsn`. Only whole segments are removed, so `first` can remain below
 * `lsn`.
 */
export function trimBefore<R extends Positioned>(log: ReplicatedLog<R>, lsn: Lsn): void {
  const segmentCount = Math.min(
    Math.floor((lsn - log.base) / segmentSize),
    log.segments.length - 1,
  );
  if (segmentCount <= 0) return;
  log.segments.splice(0, segmentCount);
  log.base += segmentCount * segmentSize;
  log.first = log.base as Lsn;
}

/** Returns the records that the log holds from `from` to `to`, inclusive. */
export function recordsBetween<R extends Positioned>(
  log: ReplicatedLog<R>,
  from: number,
  to: number,
): R[] {
  const records: R[] = [];
  for (let lsn = Math.max(from, log.first); lsn <= Math.min(to, log.last); lsn += 1) {
    const record = recordAt(log, lsn);
    if (record === undefined)
      throw new InvariantViolation(`the log is missing the record at position ${lsn}`);
    records.push(record);
  }
  return records;
}
