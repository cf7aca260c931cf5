import type { MetricCheck } from "../../../properties/contracts/property.ts";
import type {
  MetricName,
  TimeMetricName,
} from "../../../properties/results/metric-records/metric-records.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import { formatDuration } from "../../../sim/parts/text/duration-text.ts";
import { Entry } from "../entry.ts";
import { readMetricBounds } from "./metric-bounds.ts";
import { findBoundedMetric } from "./metrics.ts";

/** Inclusive bounds. A duration or a share can also be text, such as "2s" or "99%". */
export interface MetricBounds<Value = number> {
  readonly min?: Value | string;
  readonly max?: Value | string;
}

/**
 * The check of one entry of a file's `expect.metrics`, such as
 * `metricWithin("indexLagMax", { max: seconds(1) })`. It is unknown if the run lacks the metric.
 *
 * @throws InputError for an unknown metric or an invalid bound
 */
export function metricWithin<Name extends MetricName>(
  name: Name | `${string}.${Name}`,
  bounds: MetricBounds<Name extends TimeMetricName ? Duration : number>,
): MetricCheck {
  validateOptions<MetricBounds>("metricWithin", bounds, { min: true, max: true });
  const isTime = findBoundedMetric(String(name).split(".").at(-1)!)?.unit === "time";
  const toText = (bound: unknown) =>
    isTime && Number.isSafeInteger(bound) ? formatDuration(bound as Duration) : bound;
  const given = Object.entries(bounds).filter(([, bound]) => bound !== undefined);
  const data = Object.fromEntries(given.map(([side, bound]) => [side, toText(bound)]));
  const { check } = readMetricBounds(
    new Entry({ data, locate: () => "metricWithin()" }, data, [name]),
  );
  return { ...check, source: "the scenario's expectations", isRequired: true };
}
