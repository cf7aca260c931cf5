/** Draws steps, stacked areas, lines and points on one value scale. */

import { ln } from "../../sim/kernel/random/exact-math.ts";
import { lengthText, plainText } from "../../sim/parts/text/number-text.ts";
import { fitText, measureText } from "../drawing/text-fit.ts";
import { findMax, sum } from "../statistics/collections.ts";
import { join, type Markup, markup } from "../text/escape.ts";
import type { Drawing, RowFrame, Series, SeriesRow, Span } from "./chart.ts";
import { drawPath, textFont, tracePoint } from "./labels.ts";
import { formatRoundDuration, listMultiples, roundDuration, roundStep } from "./ticks.ts";

/** Returns the index of the last time that is at most `time`, or -1. */
export function findIndexAt(times: readonly number[], time: number): number {
  let [low, high] = [0, times.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (times[middle]! <= time) low = middle + 1;
    else high = middle;
  }
  return low - 1;
}

export function getValueAt({ times, values, style }: Series, time: number): number | null {
  const index = findIndexAt(times, time);
  const [value = null, next = null] = [values[index], values[index + 1]];
  if (style !== "line" || times[index] === time) return value;
  if (value === null || next === null) return null;
  return value + ((next - value) * (time - times[index]!)) / (times[index + 1]! - times[index]!);
}

export const formatValue = (value: number, unit: string): string =>
  unit === "µs" ? lengthText(value) : `${plainText(value)} ${unit}`;

/** Returns the visible part of a series. Steps and lines get a value at both edges. */
export function clipSeries(series: Series, { from, until }: Span): Series {
  const { times, values, ops, style } = series;
  if (style === "points") {
    const isVisible = (_: unknown, index: number) =>
      times[index]! >= from && times[index]! <= until && values[index] !== null;
    const visible = { times: times.filter(isVisible), values: values.filter(isVisible) };
    return { ...series, ...visible, ...(ops && { ops: ops.filter(isVisible) }) };
  }
  const [start, end] = [findIndexAt(times, from) + 1, findIndexAt(times, until - 0.5) + 1];
  const last = style === "line" ? getValueAt(series, until) : null;
  return {
    ...series,
    times: [from, ...times.slice(start, end), until],
    values: [getValueAt(series, from), ...values.slice(start, end), last],
  };
}

/** Drops the rounding error of the sum, which could take a total such as 100 % past a tick. */
const addValues = (values: readonly number[]): number => Number(sum(values).toPrecision(12));

/** Returns the running totals of the areas, tallest first, so that each is painted over the last. */
function stackAreas(areas: readonly Series[]): Series[] {
  const times = [...new Set(areas.flatMap((area) => area.times))].sort((a, b) => a - b);
  const stacked = areas.map((area, index) => {
    const layers = areas.slice(0, index + 1);
    const values = times.map((time) =>
      getValueAt(area, time) ? addValues(layers.map((layer) => getValueAt(layer, time) ?? 0)) : 0,
    );
    return { ...area, times, values };
  });
  return stacked.reverse();
}

export function findPeak({ series }: SeriesRow): number {
  const layers = [...series, ...stackAreas(series.filter(({ style }) => style === "area"))];
  return findMax(layers.flatMap(({ values }) => values.map((value) => value ?? 0)));
}

const floorToDecade = (value: number): number => Number(value.toExponential().replace(/.*e/, "1e"));

/** d3-scale would add 30 KB to every page. */
function createValueScale(
  row: SeriesRow,
  values: readonly number[],
  bottom: number,
  height: number,
) {
  const max = Math.max(row.max ?? 0, findMax(values)) || 1;
  const maxSteps = Math.max(1, Math.floor(height / 15));
  if (row.isLogarithmic) {
    const low = floorToDecade(
      values.reduce((min, value) => (value > 0 ? Math.min(min, value) : min), row.min ?? max),
    );
    const decades = [low, low * 10];
    while (decades.at(-1)! < max) decades.push(decades.at(-1)! * 10);
    const stride = Math.ceil((decades.length - 1) / maxSteps);
    const scale = height / ln(decades.at(-1)! / low);
    const y = (value: number) => bottom - scale * ln(Math.max(1, value / low));
    return { y, ticks: decades.filter((_, index) => index % stride === 0) };
  }
  const minStep = max / Math.min(4, maxSteps);
  const unit = values.every(Number.isInteger) ? 1 : floorToDecade(minStep);
  const step = row.unit === "µs" ? roundDuration(minStep) : roundStep(minStep, unit);
  const top = Math.max(max, step);
  const y = (value: number) => bottom - (height * Math.max(0, value)) / top;
  return { y, ticks: listMultiples({ from: 0, until: top }, step) };
}

function formatTick(value: number, unit: string): string {
  if (value === 0) return "0";
  if (unit === "µs") return formatRoundDuration(value);
  if (unit === "/s") return `${value >= 1e4 ? `${value / 1e3}k` : formatTick(value, "")}/s`;
  if (value >= 1e5 && value < 1e6) return `${value / 1e3}k`;
  if (value >= 1e6) return value >= 1e9 ? `${value / 1e9}B` : `${value / 1e6}M`;
  return value < 1_000 ? String(Number(value.toPrecision(3))) : plainText(value);
}

type Scale = (value: number) => number;

/** Values less than a pixel apart become one vertical stroke, which keeps their extremes. */
function tracePath({ times, values, style }: Series, x: Scale, y: Scale): Markup {
  const parts: Markup[] = [];
  let previous: number | undefined;
  for (let index = 0; index < times.length; index++) {
    const [left, value] = [x(times[index]!), values[index] ?? null];
    if (value === null) {
      if (previous !== undefined && style !== "line") parts.push(markup`H${left}`);
      previous = undefined;
      continue;
    }
    if (previous === undefined) parts.push(markup`M${left} ${y(value)}`);
    else if (style === "line") parts.push(markup`L${left} ${y(value)}`);
    else if (value !== previous) parts.push(markup`H${left}V${y(value)}`);
    else continue;
    let [min, max] = [value, value];
    while (typeof values[index + 1] === "number" && x(times[index + 1]!) < left + 1) {
      index += 1;
      [min, max] = [Math.min(min, values[index]!), Math.max(max, values[index]!)];
    }
    previous = values[index]!;
    if (min < max) parts.push(markup`V${y(min)}V${y(max)}h1V${y(previous)}`);
  }
  return join(parts);
}

function drawPoints(series: Series, unit: string, { x, op }: RowFrame, y: Scale) {
  const { times, values, ops, name, tone } = series;
  const points = times.map((time, index) => tracePoint(x(time), y(values[index]!), tone));
  if (ops === undefined) return drawPath(series, join(points));
  return ops.map((id, index) =>
    drawPath(
      series,
      points[index]!,
      markup` data-op="${id}" data-tip="Request r${id}: ${name}, ${formatValue(values[index]!, unit)}"${id === op && markup` data-selected=""`}`,
    ),
  );
}

/** Only a row's last limit gets a label, so that labels cannot overlap. */
function drawLimit(limit: Series, { series, unit }: SeriesRow, frame: RowFrame, y: Scale): Markup {
  const { x, left, right, top } = frame;
  const values = limit.values.map((value) => (value !== null && y(value) >= top ? value : null));
  const line = drawPath(limit, tracePath({ ...limit, values }, x, y));
  const last = limit.values.findLast((value) => value !== null);
  if (last === undefined || limit !== series.findLast(({ style }) => style === "limit"))
    return line;
  const text = `${y(last) < top ? "↑ " : ""}limit ${formatValue(last, unit)}`;
  const baseline = y(last) < top + 14 ? Math.max(top, y(last)) + 13 : y(last) - 4;
  const width = Math.min(measureText(text, textFont) + 4, right - left);
  return markup`${line}<rect x="${right - width}" y="${baseline - 11}" width="${width}" height="14" style="fill:var(--paper)" opacity=".9"/><text class="halo" x="${right - 2}" y="${baseline}" text-anchor="end">${fitText(text, right - left, textFont)}</text>`;
}

export const defaultRowHeight = 84;

/** The row's series must be clipped to the frame. */
export function drawSeriesRow(row: SeriesRow, frame: RowFrame): Drawing {
  const { x, left, right, top } = frame;
  const { height = defaultRowHeight, unit } = row;
  const bottom = top + height;
  const layers = [
    ...stackAreas(row.series.filter(({ style }) => style === "area")),
    ...row.series.filter(({ style }) => style !== "area"),
  ];
  const scaled = layers.filter(({ style }) => style !== "limit" || row.max === undefined);
  const values = scaled.flatMap((layer) => layer.values.filter((value) => value !== null));
  const { y, ticks } = createValueScale(row, values, bottom, height - 8);
  const grid = (values.length === 0 ? [] : ticks).map(
    (tick) =>
      markup`<path class="grid" d="M${left} ${y(tick)}H${right}"/><text x="${left - 6}" y="${y(tick) + 4}" text-anchor="end">${formatTick(tick, unit)}</text>`,
  );
  const shapes = layers.map((layer) => {
    if (layer.style === "points") return drawPoints(layer, unit, frame, y);
    if (layer.style === "limit") return drawLimit(layer, row, frame, y);
    const closing = layer.style === "area" && markup`V${bottom}H${left}Z`;
    return drawPath(layer, markup`${tracePath(layer, x, y)}${closing}`);
  });
  return {
    body: [grid, shapes, markup`<path class="rule" d="M${left} ${bottom}H${right}"/>`],
    height,
  };
}
