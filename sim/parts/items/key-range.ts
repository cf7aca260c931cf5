/**
 * A contiguous range of item keys, such as the range that a partition owns (USENIX ATC '22, §3).
 * Ranges are half-open, so the ranges of a table are adjacent without overlapping. An item key
 * starts with the 32 hex digits of its partition key's hash, so a hex prefix is a point in the hash
 * space.
 */

import { assert, InvariantViolation } from "../../kernel/assert.ts";

export interface KeyRange {
  /** The inclusive lower bound. "" is the start of the key space. */
  readonly from: string;
  /** The exclusive upper bound, or undefined if the range is unbounded. */
  readonly to: string | undefined;
}

export const wholeRange: KeyRange = { from: "", to: undefined };

export const contains = ({ from, to }: KeyRange, key: string): boolean =>
  from <= key && (to === undefined || key < to);

export const isEmpty = ({ from, to }: KeyRange): boolean => to !== undefined && to <= from;

/**
 * Splits a range at `key`, which goes to the right part. `key` must be in the range and must not be
 * its lower bound.
 */
export function splitAt(range: KeyRange, key: string): readonly [left: KeyRange, right: KeyRange] {
  assert(
    contains(range, key) && key !== range.from,
    `cannot split ${describeRange(range)} at "${key}": one part would be empty`,
  );
  return [
    { from: range.from, to: key },
    { from: key, to: range.to },
  ];
}

export const areDisjoint = (one: KeyRange, other: KeyRange): boolean =>
  isEmpty(one) || isEmpty(other) || endsBefore(one, other.from) || endsBefore(other, one.from);

/**
 * Returns the reason that the ranges, in any order, do not cover `whole` exactly, or undefined if
 * they do.
 */
export function findCoverageError(
  ranges: readonly KeyRange[],
  whole: KeyRange = wholeRange,
): string | undefined {
  let coveredUpTo: string | undefined = whole.from;
  for (const range of ranges.toSorted((left, right) => inKeyOrder(left.from, right.from))) {
    const { from } = range;
    if (isEmpty(range)) return `${describeRange(range)} is empty`;
    if (coveredUpTo === undefined || from < coveredUpTo) {
      return `${describeRange(range)} overlaps the previous range, which ends at "${coveredUpTo ?? "the end"}"`;
    }
    if (from > coveredUpTo) return `no range covers the keys from "${coveredUpTo}" to "${from}"`;
    coveredUpTo = range.to;
  }
  if (coveredUpTo === whole.to) return undefined;
  return `the ranges end at ${formatUpperBound(coveredUpTo)} instead of at ${formatUpperBound(whole.to)}`;
}

/** Returns the fraction of the hash space that the range covers, with 52 bits of precision. */
export const computeHashSpaceFraction = ({ from, to }: KeyRange): number =>
  (to === undefined ? 1 : computeFractionBefore(to)) - computeFractionBefore(from);

/** Returns the point at fraction `share` of the hash space, for 0 <= `share` < 1. */
export function pointAt(share: number): string {
  assert(
    share >= 0 && share < 1,
    `expected a fraction of at least 0 and less than 1, got ${share}`,
  );
  return Math.floor(share * pointCount)
    .toString(16)
    .padStart(hexDigits, "0");
}

/** Divides the hash space into `count` equal ranges, as for a new table. */
export function evenRanges(count: number): readonly KeyRange[] {
  assert(
    Number.isInteger(count) && count > 0,
    `expected the number of ranges to be a positive integer, got ${count}`,
  );
  return Array.from({ length: count }, (_, index) => ({
    from: index === 0 ? "" : pointAt(index / count),
    to: index === count - 1 ? undefined : pointAt((index + 1) / count),
  }));
}

export const describeRange = ({ from, to }: KeyRange): string =>
  `["${from}", ${formatUpperBound(to)})`;

/** The number of leading hex digits to use, which is the most that a double holds exactly. */
const hexDigits = 13;
const pointCount = 0x10_0000_0000_0000;

function computeFractionBefore(point: string): number {
  const leadingDigits = point.slice(0, hexDigits);
  if (!/^[0-9a-f]*$/.test(leadingDigits)) {
    throw new InvariantViolation(`expected key "${point}" to start with a hexadecimal hash`);
  }
  return leadingDigits === ""
    ? 0
    : Number.parseInt(leadingDigits.padEnd(hexDigits, "0"), 16) / pointCount;
}

const endsBefore = ({ to }: KeyRange, key: string): boolean => to !== undefined && to <= key;
const formatUpperBound = (to: string | undefined): string =>
  to === undefined ? "the end" : `"${to}"`;
/** Compares keys in storage order, which is code unit order. */
export const inKeyOrder = (left: string, right: string): number =>
  left < right ? -1 : left > right ? 1 : 0;
