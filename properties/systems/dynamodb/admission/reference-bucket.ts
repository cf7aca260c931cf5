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
  bucket.level = getLevelAt(bucket, at);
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

/** Returns the level at time `at` without updating the bucket. */
export const getLevelAt = (bucket: ReferenceBucket, at: number): number =>
  Math.min(bucket.capacity, bucket.level + (bucket.rate * Math.max(0, at - bucket.at)) / 1_000_000);

/** Refills the bucket and adds `units`, which can be negative. Returns the units that overflowed. */
export function addToReferenceBucket(bucket: ReferenceBucket, units: number, at: number): number {
  const refilled = bucket.level + (bucket.rate * Math.max(0, at - bucket.at)) / 1_000_000;
  const level = Math.min(bucket.capacity, refilled) + units;
  bucket.level = Math.min(bucket.capacity, level);
  bucket.at = at;
  return Math.max(0, refilled - bucket.capacity) + (level - bucket.level);
}

/** Changes the rate and the size as of `at`. Tokens that no longer fit are discarded. */
export function resizeReferenceBucket(
  bucket: ReferenceBucket,
  rate: number,
  capacity: number,
  at: number,
): void {
  refillReferenceBucket(bucket, at);
  Object.assign(bucket, { rate, capacity, level: Math.min(bucket.level, capacity) });
}

/** True if `units` exceeds `bound` by more than rounding explains. */
export const exceeds = (units: number, bound: number): boolean => units > bound + tolerance;

export const differs = (one: number, other: number): boolean => Math.abs(one - other) > tolerance;

export const directions = ["read", "write"] as const;
