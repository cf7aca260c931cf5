/** Computes the series, the heading and the annotations of one row of the throttling picture. */

import { countOf, countText, plainText, shareText } from "../../../properties/number-text.ts";
import type { CaseRecording, DemandSeries, ResourceDemand } from "../../../properties/result.ts";
import { computeMinTokenLevels, minHotKeyShare } from "../../charts/tokens-over-time.ts";
import { findMax } from "../../collections.ts";
import { capitalizeFirst } from "../../panels/verdict-badge.ts";
import type { ChartSeries } from "../../plan/step-chart.ts";
import {
  findResource,
  findThrottling,
  hasExhaustedBurst,
  listQueues,
  type RowChoice,
  withQueuedDemand,
} from "./demand-rows.ts";

export const seriesStyles = {
  requested: "line p50",
  consumed: "ok fill",
  burst: "burst fill",
  throttled: "failed fill",
  limit: "line limit",
  level: "level fill",
} as const;

export interface RowContent {
  readonly title: string;
  readonly note: string;
  readonly isThrottled: boolean;
  /** Areas start at 0, so later series are drawn over earlier ones. */
  readonly series: readonly ChartSeries[];
  readonly limit?: { readonly name: string; readonly unit: string; values: readonly number[] };
  /** The time of the first throttled attempt, in µs. */
  readonly throttledFrom?: number | undefined;
}

export const formatSeconds = (micros: number): string =>
  `${micros < 1e6 ? Math.round(micros / 1e4) / 100 : plainText(micros / 1e6)}\u00a0s`;

const formatRate = (rate: number): string => (rate < 10 ? plainText(rate) : countText(rate));

const getUnit = ({ direction }: ResourceDemand): string => (direction === "read" ? "RCU" : "WCU");

const nameResource = ({ kind, name }: ResourceDemand): string =>
  kind === "gsi" ? `GSI ${name.slice(name.indexOf("/") + 1)}` : `table ${name}`;

export function buildRowContent(
  recording: CaseRecording,
  choice: RowChoice,
): RowContent | undefined {
  const resource = findResource(recording, choice);
  if (resource === undefined) return undefined;
  switch (choice.part) {
    case "total":
      return buildTotalRow(withQueuedDemand(recording, resource), recording);
    case "busiest":
    case "second":
      return buildPartitionRow(resource, choice.part === "busiest" ? 0 : 1);
    case "burst":
      return buildBurstRow(recording, resource);
    case "backlog":
      return buildBacklogRow(recording, resource);
  }
}

/** The throttled area is the demand that was not served while attempts were being throttled. */
function buildSeries(demand: DemandSeries, hasBurst: boolean): readonly ChartSeries[] {
  const { requested, consumed, throttled, limit } = demand;
  const unserved = requested.map((value, index) =>
    throttled[index]! > 0 ? Math.min(value, consumed[index]! + throttled[index]!) : 0,
  );
  const withinLimit = consumed.map((value, index) => Math.min(value, limit?.[index] ?? value));
  // An excess of up to 20% is too small to draw as a burst.
  const showsBurst = hasBurst && consumed.some((value, index) => value > 1.2 * withinLimit[index]!);
  return [
    ...(findMax(unserved) > 0 ? [{ style: seriesStyles.throttled, values: unserved }] : []),
    ...(showsBurst ? [{ style: seriesStyles.burst, values: consumed }] : []),
    { style: seriesStyles.consumed, values: showsBurst ? withinLimit : consumed },
    { style: seriesStyles.requested, values: requested },
  ];
}

export function describePeak(demand: DemandSeries, resource: ResourceDemand): string {
  const max = findMax(demand.requested);
  const peak = `${formatRate(max)} ${getUnit(resource)}`;
  const limit = demand.limit?.[demand.requested.indexOf(max)];
  if (!limit) return peak;
  const utilization = max / limit;
  const share =
    utilization < 1
      ? shareText(Number(utilization.toPrecision(2)))
      : `${countText(100 * utilization)}\u00a0%`;
  return `${peak}, ${share} of the limit`;
}

function buildTotalRow(resource: ResourceDemand, recording: CaseRecording): RowContent {
  const { total, mode, direction, hasBurst, throttling } = resource;
  const limitName = mode === "provisioned" ? mode : "limit";
  return {
    title: `${capitalizeFirst(nameResource(resource))}${mode === "on-demand" ? " (on-demand)" : ""}: ${direction}s, in ${getUnit(resource)}`,
    note:
      describeThrottling(resource, recording) ??
      `Not throttled. Peak demand: ${describePeak(total, resource)}.`,
    isThrottled: throttling.length > 0,
    series: buildSeries(total, hasBurst),
    ...(total.limit && {
      limit: { name: limitName, unit: getUnit(resource), values: total.limit },
    }),
    throttledFrom: throttling[0]?.from,
  };
}

/** A router's errors name the table's limit even if the router only lost its admission server. */
function nameResourceLimits(
  { kind, direction }: ResourceDemand,
  { result }: CaseRecording,
): string {
  const own = `at the ${kind === "gsi" ? "GSI" : "table"}'s limit`;
  const names = (result.facts?.throttling ?? [])
    .filter(
      ({ resource, access, limit }) =>
        resource.kind === kind && access === direction && limit !== "partition",
    )
    .map(({ limit }) => (limit === "fallback" ? "while admission control was unreachable" : own));
  return [...new Set(names)].join(" and ") || own;
}

function describeThrottling(
  resource: ResourceDemand,
  recording: CaseRecording,
): string | undefined {
  const { interval } = recording.demand!;
  const { throttling, retries, direction, kind, firstRequestAt } = resource;
  const [firstThrottling] = throttling;
  if (firstThrottling === undefined) return undefined;
  const limits = {
    resource: nameResourceLimits(resource, recording),
    partition: "at a partition's limit",
    "back-pressure": "by GSI back pressure",
  };
  const causes = throttling.map(({ cause }) => limits[cause]).join(", then ");
  // The report's headline counts requests. With retries, a count of attempts would contradict it.
  const attempts = throttling.reduce((total, each) => total + each.attempts, 0);
  const subject = retries > 0 ? "Throttled" : `${countOf(attempts, direction)} throttled`;
  // Mention the time until throttling only if traffic began after the first two intervals.
  const delayText =
    firstRequestAt > 2 * interval
      ? ` after ${formatSeconds(firstThrottling.from - firstRequestAt)} of traffic`
      : "";
  return throttling.length === 1 && hasExhaustedBurst(resource, interval)
    ? `Burst capacity ran out${delayText}. Then the ${kind === "gsi" ? "GSI" : "table"}'s limit applied.`
    : `${subject} ${causes}${delayText}.`;
}

function buildPartitionRow(resource: ResourceDemand, rank: 0 | 1): RowContent | undefined {
  const { partitions, hotKey, direction } = resource;
  const demand = resource.busiest[rank];
  if (demand === undefined) return undefined;
  const isHot = rank === 0 && findThrottling(resource, "partition") !== undefined;
  const secondName =
    partitions === 2
      ? "Other partition"
      : `Busiest of ${countText(partitions - 1)} other partitions`;
  const busiestName =
    partitions === 1 ? "Only partition in use" : `Busiest of ${countText(partitions)} partitions`;
  const name = rank === 1 ? secondName : isHot ? "Hot partition" : busiestName;
  const keyNote =
    isHot && hotKey !== undefined && hotKey.share >= minHotKeyShare
      ? ` ${shareText(Number(hotKey.share.toFixed(2)))} is for key “${hotKey.key}”.`
      : "";
  const owner = resource.kind === "gsi" ? ` of ${nameResource(resource)}` : "";
  return {
    title: `${name}${owner}: ${direction}s, in ${getUnit(resource)}`,
    note: `Peak demand: ${describePeak(demand, resource)}.${keyNote}`,
    isThrottled: isHot,
    series: buildSeries(demand, false),
    ...(demand.limit && {
      limit: { name: "limit", unit: getUnit(resource), values: demand.limit },
    }),
  };
}

function buildBurstRow(
  { tokens, demand, loadEnds }: CaseRecording,
  resource: ResourceDemand,
): RowContent | undefined {
  const bucket = tokens?.buckets.find(
    ({ name, of: resourceKind, side: direction }) =>
      resourceKind === "table" && name === resource.name && direction === resource.direction,
  );
  if (bucket === undefined) return undefined;
  const levels = computeMinTokenLevels(bucket, { from: 0, until: loadEnds }, demand!.interval);
  // The bucket is first sampled at the first request. Until then, it has been filling or full.
  const [firstSampleTime = 0, firstLevel = 0] = bucket.levels[0] ?? [];
  const unitsPerMicro = (resource.total.limit?.[0] ?? 0) / 1e6;
  // The bucket started full if it holds over 10% more than it could have saved since the start.
  const startedFull = firstLevel > 1.1 * unitsPerMicro * firstSampleTime;
  const values = resource.total.requested.map((_, index) => {
    const time = index * demand!.interval;
    const levelBeforeSampling = startedFull
      ? firstLevel
      : Math.min(firstLevel, unitsPerMicro * time);
    return levels[index]?.units ?? (time < firstSampleTime ? levelBeforeSampling : 0);
  });
  const peak = findMax(bucket.levels.map(([, units]) => units));
  // Capacity that was used up within one interval would leave the chart empty.
  if (findMax(values) < peak / 4) return undefined;
  return {
    title: `Unused capacity saved for bursts, in ${resource.direction} units`,
    note: `The ${resource.kind === "gsi" ? "GSI" : "table"} had saved at most ${countText(peak)} units.`,
    isThrottled: false,
    series: [{ style: seriesStyles.level, values }],
  };
}

function buildBacklogRow(
  recording: CaseRecording,
  resource: ResourceDemand,
): RowContent | undefined {
  const { demand } = recording;
  const queues = listQueues(recording, resource);
  const [firstQueue] = queues;
  if (firstQueue === undefined) return undefined;
  const values = resource.total.requested.map(() => 0);
  for (const { steps } of queues) {
    for (const [position, [from, entries]] of steps.entries()) {
      const until = steps[position + 1]?.[0] ?? Number.POSITIVE_INFINITY;
      const lastIndex = Math.min(values.length - 1, Math.floor(until / demand!.interval));
      for (let index = Math.floor(from / demand!.interval); index <= lastIndex; index += 1)
        values[index] = Math.max(values[index]!, entries);
    }
  }
  return {
    title: `Updates waiting for ${nameResource(resource)}`,
    note: `The ${queues.length > 1 ? "longest " : ""}backlog reached ${countOf(findMax(values), "entry", "entries")}.`,
    isThrottled: false,
    series: [{ style: seriesStyles.level, values }],
    limit: { name: "limit", unit: "entries", values: values.map(() => firstQueue.full) },
  };
}
