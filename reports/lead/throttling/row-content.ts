/** Computes the series, the heading and the annotations of one row of the throttling picture. */

import type { DemandSeries, ResourceDemand } from "../../../properties/results/capacity-demand.ts";
import type { CaseRecording } from "../../../properties/results/run-result.ts";
import { countOf, countText, plainText, shareText } from "../../../sim/parts/text/number-text.ts";
import { capitalizeFirst } from "../../layout/verdict-badge.ts";
import { findMax } from "../../statistics/collections.ts";
import type { Series, SeriesRow } from "../../viewer/chart.ts";
import { type Sample, seriesLooks, thinSamples, toSteps } from "../../viewer/series.ts";
import {
  findResource,
  findThrottling,
  hasExhaustedBurst,
  listQueues,
  type RowChoice,
  withQueuedDemand,
} from "./demand-rows.ts";

/** A key with a smaller share of the requests than this is not reported as hot. */
export const minHotKeyShare = 0.1;
const maxSplitMarkers = 8;

const formatSeconds = (micros: number): string =>
  `${micros < 1e6 ? Math.round(micros / 1e4) / 100 : plainText(micros / 1e6)}\u00a0s`;

const formatRate = (rate: number): string => (rate < 10 ? plainText(rate) : countText(rate));

const getUnit = ({ direction }: ResourceDemand): string => (direction === "read" ? "RCU" : "WCU");

const nameResource = ({ kind, name }: ResourceDemand): string =>
  kind === "gsi" ? `GSI ${name.slice(name.indexOf("/") + 1)}` : `table ${name}`;

export function buildDemandRow(recording: CaseRecording, choice: RowChoice): SeriesRow | undefined {
  const resource = findResource(recording, choice);
  if (resource === undefined) return undefined;
  switch (choice.part) {
    case "total":
      return buildTotalRow(withQueuedDemand(recording, resource), recording);
    case "busiest":
    case "second":
      return buildPartitionRow(recording, resource, choice.part === "busiest" ? 0 : 1);
    case "burst":
      return buildBurstRow(recording, resource);
    case "backlog":
      return buildBacklogRow(recording, resource);
  }
}

/** The throttled area is the demand that was not served while attempts were being throttled. */
function buildSeries(
  recording: CaseRecording,
  demand: DemandSeries,
  hasBurst = false,
): readonly Series[] {
  const { interval, includesRetries, resources } = recording.demand!;
  const { requested, consumed, throttled, limit } = demand;
  const unserved = requested.map((value, index) =>
    Math.max(0, Math.min(value - consumed[index]!, throttled[index]!)),
  );
  const withinLimit = consumed.map((value, index) => Math.min(value, limit?.[index] ?? value));
  // An excess of up to 20% is too small to draw as a burst.
  const showsBurst = hasBurst && consumed.some((value, index) => value > 1.2 * withinLimit[index]!);
  const excess = consumed.map((value, index) => value - withinLimit[index]!);
  const retryNote = resources.some(({ retries }) => retries > 0) ? " (retries not counted)" : "";
  const name = `requested${includesRetries ? " (includes retried transactions)" : retryNote}`;
  const place = (values: readonly number[]) => toSteps(values, interval, recording.loadEnds);
  return [
    { ...seriesLooks.consumed, ...place(showsBurst ? withinLimit : consumed) },
    ...(showsBurst ? [{ ...seriesLooks.burst, ...place(excess) }] : []),
    { ...seriesLooks.throttled, ...place(unserved) },
    { ...seriesLooks.requested, name, ...place(requested) },
    ...(limit ? [{ ...seriesLooks.limit, ...place(limit) }] : []),
  ];
}

function describePeak(demand: DemandSeries, resource: ResourceDemand): string {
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

function buildTotalRow(resource: ResourceDemand, recording: CaseRecording): SeriesRow {
  const { total, mode, direction, hasBurst, throttling } = resource;
  const [busiest] = resource.busiest;
  const headroom =
    busiest && findThrottling(resource, "resource") && !findThrottling(resource, "partition")
      ? ` No partition hit its own limit (peak: ${describePeak(busiest, resource)}).`
      : "";
  return {
    kind: "series",
    label: `${capitalizeFirst(nameResource(resource))}${mode ? ` (${mode})` : ""}: ${direction}s, in ${getUnit(resource)}`,
    note:
      describeThrottling(resource, recording)?.concat(headroom) ??
      `Not throttled. Peak demand: ${describePeak(total, resource)}.`,
    unit: getUnit(resource),
    series: buildSeries(recording, total, hasBurst),
    markers: throttling.slice(0, 1).map(({ from }) => ({
      at: from,
      label: `throttled from ${formatSeconds(from)}`,
      tone: "unknown",
    })),
  };
}

/** A router's errors name the table's limit even if the router only lost its admission server. */
function nameResourceLimits(
  { kind, direction }: ResourceDemand,
  { result }: CaseRecording,
): string {
  const own = `at the ${kind === "gsi" ? "GSI" : "table"}'s limit`;
  const names = (result.facts.throttling ?? [])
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

function buildPartitionRow(
  recording: CaseRecording,
  resource: ResourceDemand,
  rank: 0 | 1,
): SeriesRow | undefined {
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
      ? ` Key “${hotKey.key}” gets ${shareText(Number(hotKey.share.toFixed(2)))} of its requests.`
      : "";
  const owner = resource.kind === "gsi" ? ` of ${nameResource(resource)}` : "";
  return {
    kind: "series",
    label: `${name}${owner}: ${direction}s, in ${getUnit(resource)}`,
    note: `Peak demand: ${describePeak(demand, resource)}.${keyNote}`,
    unit: getUnit(resource),
    series: buildSeries(recording, demand),
    markers: (recording.turningPoints ?? [])
      .filter(({ mark }) => mark === "split-applied")
      .slice(0, maxSplitMarkers)
      .map(({ at }) => ({ at, label: "split" })),
  };
}

function buildBurstRow(
  { tokens, demand }: CaseRecording,
  resource: ResourceDemand,
): SeriesRow | undefined {
  const bucket = tokens?.buckets.find(
    ({ name, of: resourceKind, side: direction }) =>
      resourceKind === "table" && name === resource.name && direction === resource.direction,
  );
  if (bucket === undefined) return undefined;
  // The bucket is first sampled at the first request. Until then, it has been filling or full.
  const [firstSampleTime = 0, firstLevel = 0] = bucket.levels[0] ?? [];
  const unitsPerMicro = (resource.total.limit?.[0] ?? 0) / 1e6;
  // The bucket started full if it holds over 10% more than it could have saved since the start.
  const startedFull = firstLevel > 1.1 * unitsPerMicro * firstSampleTime;
  const levels: Sample[] = [[0, startedFull ? firstLevel : 0], ...bucket.levels];
  if (!startedFull && firstLevel < unitsPerMicro * firstSampleTime)
    levels.splice(1, 0, [Math.round(firstLevel / unitsPerMicro), firstLevel]);
  const peak = findMax(bucket.levels.map(([, units]) => units));
  // Capacity that was used up within the first interval would leave the row almost empty.
  if (levels.every(([at, units]) => at < demand!.interval || units < peak / 4)) return undefined;
  return {
    kind: "series",
    label: `Unused capacity saved for bursts, in ${resource.direction} units`,
    note: `The ${resource.kind === "gsi" ? "GSI" : "table"} had saved at most ${countText(peak)} units.`,
    unit: "units",
    series: [{ name: "burst capacity", tone: "b0", style: "line", ...thinSamples(levels) }],
  };
}

function buildBacklogRow(
  recording: CaseRecording,
  resource: ResourceDemand,
): SeriesRow | undefined {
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
    kind: "series",
    label: `Updates waiting for ${nameResource(resource)}`,
    note: `The ${queues.length > 1 ? "longest " : ""}backlog reached ${countOf(findMax(values), "entry", "entries")}.`,
    unit: "entries",
    series: [
      { ...seriesLooks.backlog, ...toSteps(values, demand!.interval) },
      { ...seriesLooks.limit, times: [0], values: [firstQueue.full] },
    ],
  };
}
