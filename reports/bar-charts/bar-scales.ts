/** Chooses the scale of each group of bars. */

import type { Measure } from "../../properties/results/measure.ts";
import { ln } from "../../sim/kernel/random/exact-math.ts";

export interface BarScale {
  readonly isLog: boolean;
  /** Returns a bar's length as a fraction of the full width. Above 1, the bar is drawn clipped. */
  readonly getLength: (value: number) => number;
}

type MetricValues = readonly (Measure | undefined)[];

/** Columns of one unit share a scale unless that would shrink one of them by more than this. */
const maxSharedRatio = 5;
/** Values that span this ratio get a logarithmic scale, if there are at least three of them. */
const minLogRatio = 1_000;
/** A bar that is this many times longer than the emphasized bars is clipped to keep them legible. */
const maxOutlierRatio = 12;
/** Shares are drawn out of 100 % unless all of them are smaller than this. */
const minFullShare = 0.1;

const microseconds = new Map([
  ["µs", 1],
  ["ms", 1_000],
  ["s", 1_000_000],
]);

/**
 * Returns one scale per metric.
 * @param emphasized the indexes of the values whose difference must stay visible
 * @param isStacked true if the metrics are drawn above one another, which invites comparison
 */
export function createBarScales(
  metrics: readonly MetricValues[],
  emphasized: readonly number[],
  { isStacked }: { readonly isStacked: boolean },
): readonly BarScale[] {
  const columns = metrics.map((column) => {
    const unit = column.find((each) => each !== undefined)?.unit ?? "";
    const factor = microseconds.get(unit) ?? 1;
    const values = column.map((each) => Math.max(each?.value ?? 0, 0) * factor);
    const kind = microseconds.has(unit) ? "time" : unit.startsWith("share") ? "share" : unit;
    return { kind, factor, values, max: Math.max(...values) };
  });
  return columns.map(({ kind, factor, max }) => {
    const related = columns.filter((other) => other.kind === kind);
    const maxima = related.map((other) => other.max).filter((each) => each > 0);
    const isShared = isStacked || Math.max(...maxima) <= maxSharedRatio * Math.min(...maxima);
    const group = isShared ? related : related.filter((other) => other.max === max);
    const scale = createScale(
      group.flatMap(({ values }) => values),
      group.flatMap(({ values }) => emphasized.map((index) => values[index] ?? 0)),
      kind === "share",
    );
    return { ...scale, getLength: (value) => (value > 0 ? scale.getLength(value * factor) : 0) };
  });
}

function createScale(
  values: readonly number[],
  emphasized: readonly number[],
  isShare: boolean,
): BarScale {
  const positive = [...new Set(values.filter((value) => value > 0))];
  const [min, max] = [Math.min(...positive), Math.max(...positive)];
  if (isShare) return createLinearScale(max >= minFullShare ? Math.max(max, 1) : max);
  if (positive.length >= 3 && max / min >= minLogRatio) {
    // d3-scale would add 30 KB to the playground.
    const project = (value: number) => ln(Math.max(1, (3 * value) / min));
    return { isLog: true, getLength: (value) => project(value) / project(max) };
  }
  const reference = Math.max(0, ...emphasized);
  if (reference === 0 || emphasized.length < 2 || max <= maxOutlierRatio * reference)
    return createLinearScale(max);
  const inliers = positive.filter((value) => value <= maxOutlierRatio * reference);
  return createLinearScale(1.25 * Math.max(...inliers));
}

const createLinearScale = (max: number): BarScale => ({
  isLog: false,
  getLength: (value) => value / max,
});
