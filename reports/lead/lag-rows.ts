/** The chart rows about lag: over time, and as distributions. */

import type { LagDistribution } from "../../properties/results/lag-distribution.ts";
import type { CaseResult, StalenessCurve } from "../../properties/results/run-result.ts";
import { countOf, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import { findMax } from "../statistics/collections.ts";
import {
  computeVisibilityPoints,
  findVisibilityTime,
  listVisibilitySteps,
} from "../statistics/visibility.ts";
import type { CaseView } from "../viewer/case-view.ts";
import type { Chart, Marker, SeriesRow } from "../viewer/chart.ts";
import { type Sample, thinSamples, toSteps } from "../viewer/series.ts";

const tones = { index: "b0", stream: "b2", region: "b3", replica: "b4", stale: "b1" };

export const nameLag = ({ kind, index = "lag", region, consumer }: LagDistribution): string =>
  ({
    index: `GSI ${index}`,
    region: `Replication to ${region}`,
    stream: consumer ? `Consumer ${consumer}` : "Stream consumer",
    replica: "Slowest follower",
    stale: "Age of stale reads",
  })[kind];

const listQuantiles = ({ p50, max }: LagDistribution): Marker[] =>
  Object.entries({ median: p50, max }).map(([name, at]) => ({
    at,
    label: `${name} ${lengthText(at)}`,
  }));

/** Replaces the lag of a stream with that of each consumer, the slowest first. */
export const splitByConsumer = ({ recording: { lags = [] } }: CaseView) =>
  lags.flatMap((lag) => lag.consumers?.toSorted((one, other) => other.max - one.max) ?? lag);

/** Returns the age of the oldest pending update over time, for each GSI, Region and stream. */
export function buildLagRows({ recording }: CaseView, lags = recording.lags ?? []): SeriesRow[] {
  const { result } = recording;
  return lags.flatMap((lag): SeriesRow | [] => {
    const { kind, index, region, timeline } = lag;
    if (timeline === undefined) return [];
    const backfill = result.facts.lags?.find(({ name }) => name === index)?.backfill;
    const brackets = (result.facts.incidents ?? []).flatMap(({ from, until, scope }) =>
      scope.lag?.kind === kind &&
      scope.lag.name === (index ?? region) &&
      (!lag.consumer || lag.max >= scope.lag.max)
        ? { from, until, label: `lag of up to ${lengthText(scope.lag.max)}`, tone: "unknown" }
        : [],
    );
    if (backfill)
      brackets.push({ until: result.virtualTime, ...backfill, label: "backfill", tone: "soft" });
    const steps = toSteps(timeline.ages, timeline.interval);
    return {
      kind: "series",
      label: nameLag(lag),
      note: listQuantiles(lag)
        .map(({ label }) => label)
        .join(", "),
      unit: "µs",
      series: [
        {
          name: `${kind === "index" ? "GSI" : kind === "region" ? "Region" : kind} lag`,
          tone: tones[kind],
          style: "area",
          ...steps,
        },
      ],
      brackets,
    };
  });
}

export function buildConsumerRows({
  recording: { consumers = [], result },
}: CaseView): SeriesRow[] {
  return consumers.map(({ role, steps, down }) => {
    // The oldest unread record ages until the next step, which may or may not consume it.
    const ages = steps.flatMap(({ at, waitingSince }, index) =>
      [at, steps[index + 1]?.at ?? result.virtualTime].map(
        (time): Sample => [time, time - (waitingSince ?? time)],
      ),
    );
    const name = "age of the oldest unread record";
    return {
      kind: "series",
      label: role,
      note: `${countOf(steps.at(-1)?.read ?? 0, "record")} read, max age ${lengthText(findMax(ages.map(([, age]) => age)))}`,
      unit: "µs",
      height: 44,
      brackets: down.map(({ from, until = result.virtualTime }) => ({
        from,
        until,
        label: "down",
        tone: "unknown",
      })),
      series: [{ name, tone: tones.stream, style: "line", ...thinSamples(ages) }],
    };
  });
}

const shareRow = { kind: "series", unit: "%", max: 100 } as const;
const toPercent = (share: number): number => Math.round(share * 1e5) / 1e3;

export function buildDistributionRow(lag: LagDistribution, result: CaseResult): SeriesRow {
  const stale = result.measures.staleEventualReadShare;
  const { kind, count, samples: times } = lag;
  const values = times.map((_, rank) => toPercent((rank + 1) / times.length));
  const isStale = kind === "stale";
  const name = isStale ? "stale reads up to this age" : "writes that have arrived";
  const staleText = stale && ` (${shareText(stale.value)} of eventual reads)`;
  return {
    ...shareRow,
    label: nameLag(lag),
    note: `cumulative % of ${countOf(count, isStale ? "read" : "write")}${(isStale && staleText) || ""}`,
    series: [{ name, tone: isStale ? "pause" : "clock", style: "area", times, values }],
    markers: listQuantiles(lag),
  };
}

export const readTypeNames = {
  strong: "Strong reads",
  eventual: "Eventual reads",
  index: "GSI reads",
  region: "Reads in another Region",
};

export function buildVisibilityRow(curve: StalenessCurve): SeriesRow {
  const points = computeVisibilityPoints(curve);
  const steps = listVisibilitySteps(curve);
  const times = steps.map(([from]) => from);
  const toArea = (getShare: (share: number) => number) =>
    ({
      style: "area",
      times,
      values: steps.map(([, share]) => (share === null ? null : toPercent(getShare(share)))),
    }) as const;
  const [half, all] = [findVisibilityTime(points, 0.5), findVisibilityTime(points, 1)];
  const mark = (text: string, at: number | undefined): Marker[] =>
    at === undefined || at === times[0] ? [] : [{ at, label: `${text} after ${lengthText(at)}` }];
  return {
    ...shareRow,
    label: readTypeNames[curve.reads],
    note: all === times[0] ? "100 % returned the write" : "% that return or miss the write",
    series: [
      { name: "reads that return the write", tone: "ok-fill", ...toArea((share) => share) },
      { name: "reads that miss the write", tone: "b1", ...toArea((share) => 1 - share) },
    ],
    markers: [
      ...(half === all ? [] : mark("half", half)),
      ...(all === undefined ? mark("some still stale", points.at(-1)?.from) : mark("all", all)),
    ],
  };
}

/** Puts distributions on a logarithmic axis, which covers `allRows` up to their last marker. */
export function buildDistributionChart(
  id: string,
  rows: readonly SeriesRow[],
  allRows = rows,
): Chart {
  const starts = allRows.map(({ series }) => series[0]?.times.find((time) => time > 0) ?? Infinity);
  const ends = allRows.flatMap(({ markers = [] }) => markers.map(({ at }) => at));
  const toDecade = (time: number) => Number(time.toExponential().replace(/.*e/, "1e"));
  const from = toDecade(Math.max(1, Math.min(1e6, ...starts) - 1));
  return {
    id,
    title: "How long a write takes to become visible",
    span: { from, until: 10 * toDecade(Math.max(10 * from, ...ends)) },
    axis: { label: "time after the write", isLogarithmic: true },
    rows,
  };
}
