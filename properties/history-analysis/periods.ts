/** Intervals of simulated time. */

import type { Incident } from "../results/incident.ts";

export type Period = Pick<Incident, "from" | "until">;

export const overlaps = (one: Period, other: Period): boolean =>
  one.from < other.until && other.from < one.until;

export const spanPeriods = (periods: readonly Period[]): Period => ({
  from: periods.reduce((min, { from }) => Math.min(min, from), Number.POSITIVE_INFINITY),
  until: periods.reduce((max, { until }) => Math.max(max, until), 0),
});

/** Returns the time that at least one of the periods covers. */
export function measureUnion(periods: readonly Period[]): number {
  let [total, end] = [0, Number.NEGATIVE_INFINITY];
  for (const { from, until } of periods.toSorted((one, other) => one.from - other.from)) {
    total += Math.max(0, until - Math.max(from, end));
    end = Math.max(end, until);
  }
  return total;
}
