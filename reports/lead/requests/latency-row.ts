/** Draws the latency of successful writes over time, or of reads if there are no writes. */

import { scaleLog } from "d3-scale";
import { lengthText } from "../../../properties/number-text.ts";
import type { CaseResult } from "../../../properties/result.ts";
import { isWrite } from "../../../sim/client/history.ts";
import { isServed } from "../../../sim/client/request-classes.ts";
import { groupBy } from "../../collections.ts";
import { drawGridLine, findEnclosingDecades } from "../../drawing/axis.ts";
import type { PlotScale } from "../../drawing/frame.ts";
import { markup } from "../../escape.ts";
import { computeQuantiles, type Quantiles } from "../../quantile.ts";
import { emptyRow, type Row } from "../rows.ts";
import type { ClientRequest } from "./request-outcomes.ts";

export interface LatencySeries {
  readonly subject: string;
  /** By the index of the time bin. */
  readonly bins: ReadonlyMap<number, Quantiles>;
  /** The median before and after the faults, in µs, if they changed it for good. */
  readonly change: readonly [before: number, after: number] | undefined;
}

const minLastingSlowdown = 3;

export function computeLatencySeries(
  requests: readonly ClientRequest[],
  binWidth: number,
  {
    writeLatencyBeforeFaultsP50: before,
    writeLatencyAfterFaultsP50: after,
  }: CaseResult["measures"],
): LatencySeries {
  const succeeded = requests.filter(({ last }) => isServed(last));
  const writes = succeeded.filter(({ last }) => isWrite(last));
  const requestsByBin = groupBy(writes.length > 0 ? writes : succeeded, ({ invoked }) =>
    Math.floor(invoked / binWidth),
  );
  const isChanged = before && after && after.value > minLastingSlowdown * before.value;
  return {
    change: isChanged ? [before.value * 1_000, after.value * 1_000] : undefined,
    subject: writes.length > 0 ? "Write" : "Request",
    bins: new Map(
      [...requestsByBin].map(([index, group]) => [
        index,
        computeQuantiles(group.map(({ latency }) => latency))!,
      ]),
    ),
  };
}

/** Returns the powers of ten that enclose the latencies of all series. */
export const findLatencyRange = (all: readonly LatencySeries[]): readonly [number, number] =>
  findEnclosingDecades(
    all.flatMap(({ bins }) => [...bins.values()].flatMap(({ p50, max }) => [p50, max])),
  );

const [headingHeight, plotHeight] = [28, 76];

export function createLatencyRow(
  { subject, bins, change }: LatencySeries,
  [low, high]: readonly [number, number],
  binWidth: number,
  scale: PlotScale,
): Row {
  if (bins.size === 0) return emptyRow;
  const [slowestBin, { max: slowest }] = [...bins].reduce((a, b) => (b[1].max > a[1].max ? b : a));
  const getMiddle = (index: number): number => scale.x((index + 0.5) * binWidth);
  return {
    height: headingHeight + plotHeight + 4,
    draw(top) {
      const bottom = top + headingHeight + plotHeight;
      const y = scaleLog([low, high], [bottom, top + headingHeight]).clamp(true);
      // A range of over four decades has a line at every other one.
      const factor = high / low > 10_000 ? 100 : 10;
      const grid = [];
      for (let value = low; value <= high; value *= factor)
        grid.push(drawGridLine(y(value), lengthText(value), scale));
      const spreads = [...bins].map(
        ([index, { p50, max }]) => markup`M${getMiddle(index)} ${y(p50)}V${y(max)}`,
      );
      const medians = [...bins].map(
        ([index, { p50 }]) =>
          markup`M${scale.x(index * binWidth)} ${y(p50)}H${scale.x((index + 1) * binWidth)}`,
      );
      const changeLabels =
        change &&
        markup`<text class="label" x="${scale.left + 4}" y="${Math.max(y(change[0]) - 9, top + headingHeight + 10)}">median ${lengthText(change[0])}</text><text class="label" x="${scale.right}" y="${Math.min(y(change[1]) + 17, bottom)}" text-anchor="end">median ${lengthText(change[1])}</text>`;
      return markup`${grid}<path class="latency-spread" d="${spreads}"/><path class="latency-median" d="${medians}"/><circle cx="${getMiddle(slowestBin)}" cy="${y(slowest)}" r="3.5"/>${changeLabels}<text class="label quiet" x="0" y="${top + 17}">${subject} latency, median to slowest</text><text class="label" x="${scale.right}" y="${top + 17}" text-anchor="end">● slowest: ${lengthText(slowest)}</text>`;
    },
  };
}
