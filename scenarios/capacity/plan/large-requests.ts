/**
 * Models requests that are large compared with the token bucket. They can empty it although the
 * mean demand is within the capacity. They arrive at random, so the bucket behaves like a finite
 * "dam", the M/D/1 queue with bounded work, whose steady state has a closed form. A page is
 * admitted while the bucket has any tokens, and leaves it in debt. Until the debt is repaid, all
 * reads are throttled, including the next page.
 */

import { exp, ln } from "../../../sim/kernel/random/exact-math.ts";
import type { RetryQueue } from "./retries.ts";
import type { Throughput } from "./throughput.ts";
import type { LargeRead } from "./traffic/traffic.ts";

export interface LargeReadOutcome {
  /** The mean units of a large read. It is less than `units` if some are abandoned. */
  readonly units: number;
  /** The fraction of the flow's requests that fail after their retries. */
  readonly failedShare: number;
  /** The part of `failedShare` that fails at its first page, and so consumes nothing. */
  readonly rejectedShare: number;
  /** The throttled attempts per request of the flow. */
  readonly throttledShare: number;
}

/** If the bucket holds more requests than this, their mean demand describes them well enough. */
const maxRequestsPerBucket = 16;

/** A smaller request's debt is repaid too soon to matter, so it is never treated as large. */
export const minLargeUnits = 32;

/** Returns true if reads of this size can empty the bucket by themselves. */
export const isLarge = ({ units }: LargeRead, { tokens }: Throughput): boolean =>
  units >= minLargeUnits && units * maxRequestsPerBucket > tokens;

/**
 * @param rate the flow's requests per second
 * @param cost their mean units
 * @returns undefined if the bucket does not run empty, or if the other reads alone empty it
 */
export function computeLargeReadOutcome(
  { share, units, pageUnits }: LargeRead,
  throughput: Throughput,
  retries: RetryQueue,
  rate: number,
  cost: number,
): LargeReadOutcome | undefined {
  const arrivals = rate * share;
  const spareRate = throughput.rate - rate * (cost - share * units);
  // The pages are read one after another, no faster than a partition serves them.
  const netUnits = units - (spareRate * (units - pageUnits)) / throughput.partitionLimit;
  const requestsHeld = throughput.tokens / netUnits;
  if (spareRate <= 0 || netUnits <= 0 || arrivals === 0 || requestsHeld >= maxRequestsPerBucket)
    return undefined;
  const load = (arrivals * netUnits) / spareRate;
  const damScale = computeDamScale(requestsHeld, load);
  const emptyChance = 1 - computeDamScale(requestsHeld - 1, load) / damScale;
  if (emptyChance < 1e-6) return undefined;
  const unitsFromBucket = (units * (1 - 1 / damScale)) / load;
  const pagesLeft = Math.max(0, (units - unitsFromBucket) / emptyChance / pageUnits - 0.5);
  const { abandonChance, extraPages, failingSeconds, debtSeconds } = followPages(
    pagesLeft,
    pageUnits / throughput.rate,
    retries,
  );
  const failingShare = arrivals * emptyChance * failingSeconds;
  const debtTimeShare = arrivals * emptyChance * debtSeconds;
  const consumed = unitsFromBucket + emptyChance * (0.5 + extraPages) * pageUnits;
  return {
    units: Math.min(units, Math.max(pageUnits, consumed)),
    failedShare: (failingShare + share * emptyChance * abandonChance) / (1 + failingShare),
    rejectedShare: failingShare / (1 + failingShare),
    throttledShare:
      (failingShare * retries.delays.length + debtTimeShare) / (1 + debtTimeShare) +
      share * emptyChance,
  };
}

/**
 * Returns the fraction of single-page requests that fail, which is 0 unless provisioned capacity
 * holds only a few of them.
 *
 * @param arrivals the requests per second
 */
export function computeRandomLoss(
  { rate, bucketSize, exceeded }: Throughput,
  { delays }: RetryQueue,
  arrivals: number,
  units: number,
): number {
  if (exceeded.limit !== "provisioned" || units * maxRequestsPerBucket <= bucketSize) return 0;
  // A request also succeeds if the debt is repaid before its last retry.
  const requestsHeld = (bucketSize + rate * delays.reduce((sum, delay) => sum + delay, 0)) / units;
  if (requestsHeld >= maxRequestsPerBucket) return 0;
  const load = (arrivals * units) / rate;
  const scale = computeDamScale(requestsHeld, load);
  const loss = 1 - scale / (1 + load * scale);
  return loss < 1e-6 ? 0 : loss;
}

/**
 * Returns the probability that the dam lacks at most `requests` requests' worth of tokens, relative
 * to the probability that it is full.
 */
function computeDamScale(requests: number, load: number): number {
  let sum = 0;
  for (let count = 0; count <= requests; count += 1) {
    const mean = Math.min(maxExponent, load * (requests - count));
    let term = exp(mean);
    for (let factor = 1; factor <= count; factor += 1) term *= -mean / factor;
    sum += term;
  }
  return sum;
}

/** Keeps `exp` from overflowing. */
const maxExponent = 600;

/** The debt after a page is evenly distributed up to one page. This many points sample it. */
const debtSamples = 8;

/**
 * Follows a request from the page that empties the bucket.
 *
 * @param pageTime the seconds in which the table earns the units of one page
 * @returns the probability that the request is abandoned, the further pages that it reads, and the
 *   seconds in which new requests fail for good or at their first attempt
 */
function followPages(pagesLeft: number, pageTime: number, { delays }: RetryQueue) {
  const backoff = delays.reduce((sum, delay) => sum + delay, 0);
  let [failChance, failingSecondsPerDebt] = [0, 0];
  for (let sample = 0; sample < debtSamples; sample += 1) {
    const position = (sample + 0.5) / debtSamples;
    // `odds` approximates the odds that the debt is repaid before the last retry.
    const odds = delays.reduce((product) => (product * backoff) / (position * pageTime), 1);
    const debtOutlastsRetries = delays.length === 0 ? 1 : 1 / (1 + odds);
    failChance += debtOutlastsRetries / debtSamples;
    failingSecondsPerDebt += (debtOutlastsRetries * (1 - position) * pageTime) / debtSamples;
  }
  const abandonChance =
    pagesLeft === 0 ? 0 : failChance === 1 ? 1 : 1 - power(1 - failChance, pagesLeft);
  const extraPages =
    failChance < 1e-9 ? pagesLeft : (abandonChance * (1 - failChance)) / failChance;
  // While the request goes on, the bucket is out of debt only until its next retry arrives.
  const debtShare = pageTime / (1.25 * pageTime + (delays[0] ?? 0));
  const allThrottled = delays.reduce((chance) => chance * debtShare, debtShare);
  return {
    abandonChance,
    extraPages,
    failingSeconds: failingSecondsPerDebt + extraPages * pageTime * allThrottled,
    debtSeconds: (0.5 + extraPages * debtShare) * pageTime,
  };
}

const power = (base: number, exponent: number): number => exp(Math.max(-40, exponent * ln(base)));
