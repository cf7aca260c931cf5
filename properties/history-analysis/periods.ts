/** Intervals of simulated time. */

import type { Incident } from "../results/incident.ts";

export type Period = Pick<Incident, "from" | "until">;

export const overlaps = (one: Period, other: Period): boolean =>
  one.from < other.until && other.from < one.until;

export const spanPeriods = (periods: readonly Period[]): Period => ({
  from: periods.reduce((min, { from }) => Math.min(min, from), Number.POSITIVE_INFINITY),
  until: periods.reduce((max, { until }) => Math.max(max, until), 0),
});
