/**
 * A study's data has the lower bound of a latency that failed requests leave open. Its tables and
 * charts show the latency of the served requests instead, as those of a single run do.
 */

import type { PointRuns, Study, StudyPoint } from "../results/study-result.ts";

export function withServedRuns({ served = {}, ...runs }: PointRuns): PointRuns {
  const lowerBounds = Object.entries(runs.lowerBounds).filter(([name]) => !served[name]);
  const metrics = { ...runs.metrics, ...served };
  return { ...runs, metrics, lowerBounds: Object.fromEntries(lowerBounds) };
}

export function withServedMetrics(point: StudyPoint): StudyPoint {
  const metrics = Object.entries(point.metrics).map(([name, each]) => [name, each.served ?? each]);
  return { ...point, metrics: Object.fromEntries(metrics) };
}

export const withServedLatencies = (study: Study): Study => ({
  ...study,
  points: study.points.map(withServedMetrics),
  columns: study.columns.map(withServedRuns),
});
