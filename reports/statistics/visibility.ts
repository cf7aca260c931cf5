/** Prepares staleness curves for charts and tables. */

import { findIntervalEnd } from "../../properties/metrics/staleness/tally.ts";
import type { StalenessCurve } from "../../properties/results/run-result.ts";

/** An interval of elapsed time since a write was acknowledged. */
export interface VisiblePoint {
  /** In µs. */
  readonly from: number;
  readonly until: number;
  /** The number of items read in the interval. */
  readonly items: number;
  /** The fraction of those reads that returned the write or a newer one. */
  readonly share: number;
}

/** An interval with fewer items than this is too noisy and is merged with its neighbor. */
export const minItemsPerInterval = 20;

/**
 * Converts a curve to points, merging intervals that have too few items. Each curve entry holds the
 * interval's start, the number of items read, and how many of those were up to date.
 */
export function computeVisibilityPoints({ visibility }: StalenessCurve): readonly VisiblePoint[] {
  const points: VisiblePoint[] = [];
  for (const [from, items, current] of visibility) {
    const point = { from, until: findIntervalEnd(from), items, share: current / items };
    const previous = points.at(-1);
    if (previous === undefined || previous.items >= minItemsPerInterval) points.push(point);
    else points[points.length - 1] = mergePoints(previous, point);
  }
  const [last, before] = [points.at(-1), points.at(-2)];
  if (last === undefined || before === undefined || last.items >= minItemsPerInterval)
    return points;
  return [...points.slice(0, -2), mergePoints(before, last)];
}

/** Returns the steps of a chart. A delay without reads has no share, even inside a merged point. */
export function listVisibilitySteps(
  curve: StalenessCurve,
): readonly (readonly [from: number, share: number | null])[] {
  const points = computeVisibilityPoints(curve);
  return curve.visibility.flatMap(([from], index) => {
    const step = [from, points.findLast((point) => point.from <= from)!.share] as const;
    const until = findIntervalEnd(from);
    return curve.visibility[index + 1]?.[0] === until ? [step] : [step, [until, null] as const];
  });
}

function mergePoints(one: VisiblePoint, next: VisiblePoint): VisiblePoint {
  const items = one.items + next.items;
  const share = (one.items * one.share + next.items * next.share) / items;
  return { from: one.from, until: next.until, items, share };
}

/**
 * Returns the time in µs from which at least this fraction of reads return a write, or undefined if
 * even the last interval falls short.
 */
export function findVisibilityTime(
  points: readonly VisiblePoint[],
  share: number,
): number | undefined {
  const lastBelow = points.findLastIndex((point) => point.share < share);
  return points[lastBelow + 1]?.from;
}
