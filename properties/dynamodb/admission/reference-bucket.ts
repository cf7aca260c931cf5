/**
 * The checker's own token bucket, computed from the requests served. It shares no code with the
 * buckets under test, so it cannot mask their bugs.
 */

export interface ReferenceBucket {
  /** Units per second. */
  rate: number;
  capacity: number;
  /** The number of tokens currently in the bucket. It can be negative. */
  level: number;
  /** The time of the last update, in µs on the clock that enforces the limit. */
  at: number;
}

export const createReferenceBucket = (
  { rate, capacity, level }: { rate: number; capacity: number; level: number },
  at: number,
): ReferenceBucket => ({ rate, capacity, level, at });

/** Adds the tokens accrued since the last update. A backward clock step adds none. */
export function refillReferenceBucket(bucket: ReferenceBucket, at: number): void {
  const elapsed = Math.max(0, at - bucket.at);
  bucket.level = Math.min(bucket.capacity, bucket.level + (bucket.rate * elapsed) / 1_000_000);
  bucket.at = at;
}

/** Whether a request for `units` may be admitted: the bucket has enough tokens or is full. */
export const mayAdmit = ({ level, capacity }: ReferenceBucket, units: number): boolean =>
  level >= units - tolerance || level >= capacity - tolerance;

/** Whether the bucket has enough tokens that throttling cannot be explained by rounding. */
export const mustAdmit = ({ level }: ReferenceBucket, units: number): boolean =>
  level >= units + tolerance;

/**
 * Allows for rounding: the buckets under test count in millionths and refill from whole
 * microseconds.
 */
const tolerance = 0.1;
