/**
 * Samples the keys accessed in a partition, so that a split divides the traffic instead of the key
 * range, and so that a split that cannot help is avoided (Elhemali et al., ATC '22, §4.4). The
 * paper does not say how keys are observed, or when a split is skipped because of a hot item or
 * sequential access. Those rules are this model's own.
 *
 * Memory is bounded and no randomness is used. Counters find the hottest keys, and every nth access
 * is kept in a sample in access order. Each time the sample fills, n doubles so that the sample
 * spans more time. Once n reaches its maximum, the older half is dropped instead. Accesses are
 * selected by multiples of the golden ratio, which is as even as a fixed stride but cannot
 * synchronize with keys that are accessed in rotation.
 */

import { InvariantViolation } from "../../../kernel/assert.ts";
import { countLeading } from "../../../parts/collections/binary-search.ts";
import { contains, inKeyOrder, type KeyRange } from "../../../parts/items/key-range.ts";
import { getKeySuccessor } from "../../../parts/items/primary-key.ts";
import {
  countAccess,
  createHeavyHitters,
  findHottestKey,
  type HeavyHitters,
  halveCounts,
} from "./heavy-hitters.ts";

interface SampledAccess {
  readonly key: string;
  /** Thousandths of a capacity unit. */
  readonly weight: number;
  /** Sequence number of the access, modulo 2^32. */
  readonly index: number;
}

export interface KeySample {
  /** Accesses so far, modulo 2^32. */
  accesses: number;
  /** One in `every` accesses is kept. Always a power of two. */
  every: number;
  /** Oldest first. */
  kept: SampledAccess[];
  readonly hitters: HeavyHitters;
  /** Accesses since the counters were last halved. */
  sinceHalving: number;
}

/** Fractions of the traffic above which a split would not help. These are not from the paper. */
export interface SplitRules {
  /** The limit on the hottest key's fraction of the traffic. */
  readonly hottestShare: number;
  /** The limit on the fraction of accesses that move through the keys in sequence. */
  readonly movingShare: number;
}

export const defaultSplitRules: SplitRules = { hottestShare: 0.5, movingShare: 0.8 };

/** At this size, the split point is accurate to about ±2% of the traffic. */
const maxSampleSize = 512;
/**
 * At this stride, the sample spans 16,384 to 32,768 accesses, or about 10 s for a partition at its
 * limit.
 */
const maxStride = 64;
/** With this many counters, a key's share is accurate to 1/32 of the traffic. */
const counters = 32;
/** 2^32 divided by the golden ratio, made odd. */
const goldenRatioMultiplier = 0x9e3779b9;

export const createKeySample = (): KeySample => ({
  accesses: 0,
  every: 1,
  kept: [],
  hitters: createHeavyHitters(counters),
  sinceHalving: 0,
});

/** Records an access to `key` that consumed `units`. Takes amortized constant time. */
export function recordKeyAccess(sample: KeySample, key: string, units = 1): void {
  if (!(units >= 0))
    throw new InvariantViolation(`consumed capacity units must be 0 or more, got ${units}`);
  const weight = Math.round(units * 1_000);
  countAccess(sample.hitters, key, weight);
  sample.sinceHalving += 1;
  if (sample.sinceHalving === maxSampleSize * maxStride) {
    halveCounts(sample.hitters);
    sample.sinceHalving = 0;
  }
  const index = sample.accesses;
  sample.accesses = (index + 1) >>> 0;
  if (!isKept(index, sample.every)) return;
  if (sample.kept.length === maxSampleSize) makeRoom(sample);
  if (isKept(index, sample.every)) sample.kept.push({ key, weight, index });
}

/**
 * Returns the key that splits the observed traffic in half, as the first key of the upper half. It
 * is greater than `span.from`, and each side has at least one sampled key. Returns undefined if
 * fewer than two distinct keys were sampled in `span`.
 */
export function findSplitPoint(sample: KeySample, span: KeyRange): string | undefined {
  const samplesInSpan = sample.kept.filter(({ key }) => contains(span, key)).sort(compareByKey);
  const total = samplesInSpan.reduce((sum, { weight }) => sum + weight, 0);
  let best: { key: string; imbalance: number } | undefined;
  let weightBelow = 0;
  samplesInSpan.forEach(({ key, weight }, index) => {
    const imbalance = Math.abs(total - 2 * weightBelow);
    const isFirstOfKey = index > 0 && samplesInSpan[index - 1]!.key !== key;
    if (isFirstOfKey && (best === undefined || imbalance < best.imbalance)) {
      best = { key, imbalance };
    }
    weightBelow += weight;
  });
  return best?.key;
}

/**
 * Returns the hottest key's fraction of the recently consumed units, from 0 to 1. This is a lower
 * bound that can be up to 1/32 too low.
 */
export const computeHottestShare = ({ hitters }: KeySample): number =>
  hitters.total === 0 ? 0 : (findHottestKey(hitters)?.weight ?? 0) / hitters.total;

/**
 * Returns the fraction of sampled accesses that form one ascending or descending key sequence, from
 * 0 to 1. Slightly reordered accesses still count as one sequence. A sample of n random keys scores
 * about 2/√n, which is below 0.1 for a full sample but 1 for a single key.
 */
export function computeSequentialShare({ kept: samples }: KeySample): number {
  if (samples.length === 0) return 0;
  const keys = samples.map(({ key }) => key);
  const increasingLength = measureLongestIncreasingRun(keys);
  return Math.max(increasingLength, measureLongestIncreasingRun(keys.reverse())) / keys.length;
}

/**
 * Returns the next split point that isolates the hottest key: first before the key, then after it.
 * Returns undefined if it is already isolated.
 */
export function findIsolatingSplitPoint(
  { hitters }: KeySample,
  span: KeyRange,
): string | undefined {
  const { key } = findHottestKey(hitters) ?? {};
  if (key === undefined || !contains(span, key)) return undefined;
  const afterKey = getKeySuccessor(key);
  return key > span.from ? key : contains(span, afterKey) ? afterKey : undefined;
}

/** Returns the reason a split would not help, or undefined if it would. */
export function findReasonNotToSplit(
  sample: KeySample,
  span: KeyRange,
  rules: SplitRules = defaultSplitRules,
): "one-hot-key" | "moving-front" | "no-two-keys" | undefined {
  if (computeHottestShare(sample) > rules.hottestShare) return "one-hot-key";
  if (findSplitPoint(sample, span) === undefined) return "no-two-keys";
  return computeSequentialShare(sample) > rules.movingShare ? "moving-front" : undefined;
}

/** Of any n consecutive accesses, n / stride are kept in the sample, give or take two. */
const isKept = (index: number, stride: number): boolean =>
  Math.imul(index, goldenRatioMultiplier) >>> 0 < 0x1_0000_0000 / stride;

/**
 * Doubles the stride and drops the accesses that it would have skipped. At the maximum stride,
 * drops the older half instead.
 */
function makeRoom(sample: KeySample): void {
  if (sample.every === maxStride) {
    sample.kept = sample.kept.slice(maxSampleSize / 2);
    return;
  }
  const stride = sample.every * 2;
  sample.kept = sample.kept.filter(({ index }) => isKept(index, stride));
  sample.every = stride;
}

const compareByKey = (left: SampledAccess, right: SampledAccess): number =>
  inKeyOrder(left.key, right.key) || left.index - right.index;

/**
 * Returns the length of the longest strictly increasing subsequence of `keys`, which measures how
 * sequential the accesses are. Uses patience sorting and takes O(n log n). For n keys in random
 * order, the result is about 2√n.
 */
export function measureLongestIncreasingRun(keys: readonly string[]): number {
  // `ends[k]` is the smallest key that ends an increasing subsequence of length k + 1.
  const ends: string[] = [];
  for (const key of keys) ends[countLeading(ends, (end) => end < key)] = key;
  return ends.length;
}
