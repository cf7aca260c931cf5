/** The metrics that a scenario file can put bounds on. */

import type { MetricBound } from "../../../properties/metrics/metric-record.ts";
import { metricRecords } from "../../../properties/metrics/metric-records.ts";

export interface BoundedMetric extends MetricBound {
  /** Defaults to all systems. */
  readonly systems?: readonly string[] | undefined;
}

const reportingSystems: Readonly<Record<string, readonly string[]>> = {
  rolledBack: ["mongodb", "relational"],
  failovers: ["dynamodb", "mongodb", "relational"],
};

export const boundedMetrics: Readonly<Record<string, BoundedMetric>> = Object.fromEntries(
  [...metricRecords].flatMap(([name, { bound }]) =>
    bound === undefined ? [] : [[name, { ...bound, systems: reportingSystems[name] }]],
  ),
);
