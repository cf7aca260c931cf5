/** Requested, consumed and provisioned capacity over time, under CloudWatch's metric names. */

import { describeReachedLimit } from "../../properties/capacity/capacity-limit-text.ts";
import type { CapacityPlan, PlannedResource } from "../../properties/capacity/capacity-plan.ts";
import { countText, plainText } from "../../sim/parts/text/number-text.ts";
import { findMax, sum } from "../statistics/collections.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { Chart, SeriesRow } from "../viewer/chart.ts";
import { renderChart } from "../viewer/figure.ts";
import { chooseScaleMax, seriesLooks, toSteps } from "../viewer/series.ts";
import { formatOffset, groupWindows, type Interval } from "./windows.ts";

/**
 * The first chart is that of the limit which the answer names.
 *
 * @param prefix keeps the IDs of several cases apart
 */
export function renderCapacityPanel(plan: CapacityPlan, prefix: string): Markup {
  const [firstLimit] = plan.limits;
  const isLimiting = ({ kind, name }: PlannedResource): boolean =>
    kind === firstLimit?.resourceKind && name === firstLimit.resource;
  const resources = plan.resources.toSorted(
    (one, other) => Number(isLimiting(other)) - Number(isLimiting(one)),
  );
  const figures = resources.map((resource) => {
    const { kind, name, partitions } = resource;
    const directions =
      isLimiting(resource) && firstLimit?.direction === "read"
        ? (["Read", "Write"] as const)
        : (["Write", "Read"] as const);
    const growth = partitions.end === partitions.start ? "" : `${countText(partitions.start)} to `;
    const partitionText = `${growth}${countText(partitions.end)} partition${partitions.end === 1 ? "" : "s"}`;
    return markup`<h3 class="sub">${kind === "gsi" ? "GSI" : "Table"} ${name} <span class="small soft">· ${partitionText}</span></h3>
${directions.map((direction) => renderDirection(plan, resource, direction, prefix))}`;
  });
  const limits = plan.limits.map((each) => markup`<li>${describeReachedLimit(each)}</li>`);
  return markup`<section id="${prefix}capacity"><h2>Capacity over time</h2>
${figures}${limits.length > 0 && markup`<h3 class="sub">Limits reached</h3><ul class="small">${limits}</ul>`}<p class="small soft note">Times count from the start of the workload. CloudWatch reports consumed capacity as a sum per period, so divide its values by the period to compare them.</p></section>
`;
}

export function buildCapacityChart(
  plan: CapacityPlan,
  resource: PlannedResource,
  direction: "Read" | "Write",
): Chart {
  const series = direction === "Read" ? resource.read : resource.write;
  const { requested, consumed, provisioned, throttleEvents } = series;
  const unit = direction === "Read" ? "RCU" : "WCU";
  const limit = provisioned ?? series.ceiling;
  const limitName = provisioned ? `Provisioned${direction}CapacityUnits` : "On-demand limit";
  const intervals = groupWindows(plan, requested.length);
  const step = intervals[0]?.until ?? plan.length;
  const samplePeaks = (values: readonly number[]) =>
    toSteps(
      intervals.map((each) => getValueAtPeak(each, requested, values)),
      step,
      plan.length,
    );
  const capacity = [
    {
      ...seriesLooks.consumed,
      name: `Consumed${direction}CapacityUnits`,
      ...samplePeaks(consumed),
    },
    { ...seriesLooks.requested, name: "Requested", ...samplePeaks(requested) },
    ...(limit ? [{ ...seriesLooks.limit, name: limitName, ...samplePeaks(limit) }] : []),
  ];
  const label = `${unit}, ${intervals.length < requested.length ? `busiest ${formatOffset(plan.window)} of each` : "mean per"} ${formatOffset(step)}`;
  // Provisioned capacity is billed, so the scale includes it however little is used.
  const max = provisioned ? findMax([...provisioned, ...requested]) : chooseScaleMax(capacity);
  const rows: SeriesRow[] = [{ kind: "series", label, unit, height: 140, max, series: capacity }];
  const name = `${direction}ThrottleEvents`;
  const events = intervals.map(({ slice }) => sum(slice(throttleEvents)));
  // The counts are expected values, so they have fractions.
  if (sum(events) >= 0.5)
    rows.push({
      kind: "series",
      label: name,
      unit: `per ${formatOffset(step)}`,
      height: 52,
      series: [{ ...seriesLooks.throttled, name, ...toSteps(events, step, plan.length) }],
    });
  return {
    id: `${resource.name}-${unit}`,
    title: `${direction} capacity of ${resource.name} over time`,
    span: { from: 0, until: plan.length },
    rows,
  };
}

function renderDirection(
  plan: CapacityPlan,
  resource: PlannedResource,
  direction: "Read" | "Write",
  prefix: string,
): Markup {
  const series = direction === "Read" ? resource.read : resource.write;
  const { peakRequested, requestedUnits, consumedUnits, provisioned, throttleEvents } = series;
  const unit = direction === "Read" ? "RCU" : "WCU";
  if (requestedUnits === 0) {
    const unused =
      provisioned &&
      ` Up to ${plainText(findMax(provisioned))} ${unit} are provisioned and unused.`;
    return markup`<p class="small soft note"><b>${direction}s:</b> none.${unused}</p>`;
  }
  const chart = buildCapacityChart(plan, resource, direction);
  return renderChart({ ...chart, id: prefix + chart.id }, undefined, {
    isStatic: true,
    caption: markup`<b>${direction}s.</b> The busiest minute requests ${plainText(peakRequested)} ${unit}. ${countText(consumedUnits)} of ${countText(requestedUnits)} requested units are consumed, with ${countText(sum(throttleEvents))} ${direction}ThrottleEvents.`,
  });
}

/** Returns the value in the interval's busiest window, so that no peak is averaged away. */
function getValueAtPeak(
  { slice }: Interval,
  requested: readonly number[],
  values: readonly number[],
): number {
  const demand = slice(requested);
  return slice(values)[demand.indexOf(findMax(demand))] ?? 0;
}
