/** Describes a study's charts for Observable Plot. The page and the manual's pictures draw them. */

import * as Plot from "@observablehq/plot";
import { measureText } from "../../properties/metrics/measure-text.ts";
import {
  characterWidth,
  createMetricScale,
  createValueScale,
  listRowRanges,
  shorten,
} from "../study/chart-scales.ts";
import type { ChartMetric, StudyData } from "../study/study-protocol.ts";

/** A run that the reader can select, in the units of the chart's scales. */
export interface Target {
  readonly x: number;
  readonly y: number;
  readonly point: number;
  readonly seed: number;
  readonly isLowerBound: boolean;
}

export interface StudyChart {
  readonly kind: "trend" | "heat-map" | "distribution" | "trade-off";
  readonly title: string;
  readonly caption: string;
  /** The names of the series, in the order of `seriesColors`. */
  readonly legend: readonly string[];
  readonly targets: readonly Target[];
  readonly options: Plot.PlotOptions;
}

/** In pixels. A chart with more rows than fit is divided into several. */
interface ChartSize {
  readonly width: number;
  readonly maxHeight?: number;
}

/** The theme's variables are named after their main use. Red and amber would suggest harm. */
export const seriesColors = Object.values({
  ...{ blue: "ok", teal: "b0", violet: "b1", olive: "b2" },
  ...{
    black: "ink",
    lilac: "pause",
    lime: "packet",
    brown: "b3",
    gray: "faint",
    mint: "clock",
    green: "b5",
  },
}).map((variable) => `var(--${variable})`);
/** More heat maps than this cannot be compared at a glance, so none is drawn. */
const maxHeatMaps = 12;
const frame = { height: 320, marginLeft: 64, marginRight: 28, marginTop: 28, marginBottom: 44 };

const listDistinct = (names: readonly string[]): string[] => [...new Set(names)];
/** Separates runs with equal values. The golden ratio spreads seeds evenly over ±0.5. */
const getJitter = (seed: number): number => ((seed * 0.618034) % 1) - 0.5;

const listSpreads = ({ points }: StudyData, { spreads }: ChartMetric) =>
  spreads.flatMap((spread, point) => (spread ? [{ point, ...points[point]!, ...spread }] : []));

const listRuns = ({ spreads }: ChartMetric) =>
  spreads.flatMap((spread, point) =>
    (spread?.runs ?? []).map(([seed, value, mark]) => ({
      point,
      seed,
      value,
      isLowerBound: !!mark,
    })),
  );

const drawRuns = (targets: readonly Target[], color: (target: Target) => string | undefined) => [
  Plot.dot(
    targets.filter(({ isLowerBound }) => !isLowerBound),
    { x: "x", y: "y", r: 3, fill: color, fillOpacity: 0.55 },
  ),
  Plot.dot(
    targets.filter(({ isLowerBound }) => isLowerBound),
    { x: "x", y: "y", r: 4, stroke: color, symbol: "triangle", className: "lower-bounds" },
  ),
];

const hasSpread = ({ spreads }: ChartMetric) => spreads.some((each) => each?.runs[1]);

const describeRuns = (targets: readonly Target[]): string =>
  `Each dot is one run.${targets.some(({ isLowerBound }) => isLowerBound) ? " A triangle is a lower bound: the true value may be higher." : ""}`;

const limitLine = {
  stroke: "var(--failed)",
  strokeWidth: 2,
  strokeDasharray: "4 3",
  className: "limits",
};
const listLimits = ({ limits }: ChartMetric) => limits.map(({ value }) => value);
const describeLimit = ({ limits }: ChartMetric): string =>
  limits.length > 0 ? " The red dashed line is the limit." : "";

function createTrend(data: StudyData, metric: ChartMetric, width: number): StudyChart[] {
  const { points } = data;
  const [varied] = data.vary;
  const legend = listDistinct(points.map(({ series }) => series));
  if (varied === undefined || legend.length > seriesColors.length) return [];
  const slot = Math.min(0.12, 0.7 / legend.length);
  const getSeries = (point: number) => legend.indexOf(points[point]!.series);
  const getX = (point: number) =>
    points[point]!.position[0]! + (getSeries(point) - (legend.length - 1) / 2) * slot;
  const stroke = ({ point }: { point: number }) => seriesColors[getSeries(point)];
  const targets = listRuns(metric).map((run) => ({
    ...run,
    x: getX(run.point) + getJitter(run.seed) * slot * 0.7,
    y: run.value,
  }));
  // A point without the metric stays in the list, so that it interrupts the line.
  const rows = metric.spreads.map((spread, point) => ({ point, x: getX(point), ...spread }));
  const measured = new Set(targets.map(({ point }) => getSeries(point)));
  const missing = rows.filter(
    ({ p50, point }) => p50 === undefined && measured.has(getSeries(point)),
  );
  const keys = legend.map((name, index) => (measured.has(index) ? name : `${name} (not measured)`));
  const marks = [
    Plot.ruleX(rows, { x: "x", y1: "min", y2: "max", stroke }),
    [false, true].map((isBaseline) =>
      Plot.line(
        rows.filter(({ point }) => points[point]!.isBaseline === isBaseline),
        { x: "x", y: "p50", stroke, strokeWidth: 2, strokeDasharray: isBaseline ? "5 5" : "none" },
      ),
    ),
    drawRuns(targets, stroke),
    Plot.ruleY(metric.limits, {
      y: "value",
      x1: ({ point }) => points[point]!.position[0]! - 0.5,
      x2: ({ point }) => points[point]!.position[0]! + 0.5,
      ...limitLine,
    }),
    Plot.text(missing, { x: "x", text: () => "not measured", rotate: -90, fill: stroke }),
  ];
  const [x, y] = [
    createValueScale(varied, width - 92),
    createMetricScale(metric, 5, listLimits(metric)),
  ];
  const title = `${metric.label} by ${varied.name}`;
  const caption = `${describeRuns(targets)}${hasSpread(metric) ? " Lines join the medians and span the range." : ""}${describeLimit(metric)} The values are evenly spaced.`;
  return [
    { kind: "trend", title, caption, legend: keys, targets, options: { ...frame, x, y, marks } },
  ];
}

function createHeatMaps(
  data: StudyData,
  metric: ChartMetric,
  { width, maxHeight }: Required<ChartSize>,
): StudyChart[] {
  const [columns, rows] = data.vary;
  const panels = listDistinct(data.points.map(({ panel }) => panel));
  if (columns === undefined || rows === undefined || panels.length > maxHeatMaps) return [];
  const medians = listSpreads(data, metric).map(({ p50 }) => p50);
  const [min, max] = [Math.min(...medians), Math.max(...medians)];
  const [low, high] = [min, max].map((value) => measureText({ value, unit: metric.unit }));
  const labelLength = Math.max(...rows.values.map(({ length }) => length));
  const marginLeft = 16 + characterWidth * Math.min(16, labelLength);
  const worstRuns = listRuns(metric).filter(
    (it) => it.seed === metric.spreads[it.point]!.worstSeed,
  );
  const hasText = (width - marginLeft) / columns.values.length >= 52;
  const ranges = listRowRanges(rows.values.length, 40, maxHeight);
  const parts = panels.flatMap((name) => ranges.map((range) => ({ name, ...range })));
  const rowScale = createValueScale(rows, Number.POSITIVE_INFINITY);
  return parts.map(({ name, from, until, has }) => {
    const cells = data.points.flatMap(({ panel, position: [x = 0, y = 0] }, point) =>
      panel === name && has(y) ? [{ point, x, y, ...metric.spreads[point] }] : [],
    );
    const marks = [
      Plot.rect(cells, {
        x1: ({ x }) => x - 0.5,
        x2: ({ x }) => x + 0.5,
        y1: ({ y }) => y - 0.5,
        y2: ({ y }) => y + 0.5,
        inset: 1,
        fill: "var(--ok-fill)",
        fillOpacity: ({ p50 }) => 0.15 + (0.85 * (p50 - min)) / (max - min || 1),
      }),
      Plot.text(hasText ? cells : [], { x: "x", y: "y", text: (cell) => cell.medianText ?? "n/a" }),
    ];
    return {
      kind: "heat-map",
      title: `${metric.label} by ${columns.name} and ${rows.name}${name && `: ${name}`}`,
      caption: `Each cell is ${hasSpread(metric) ? "a median" : "one run"}, from ${low} (faintest) to ${high} (strongest).`,
      legend: [],
      targets: cells.flatMap(({ point, x, y }) =>
        worstRuns.filter((run) => run.point === point).map((run) => ({ ...run, x, y })),
      ),
      options: {
        ...frame,
        height: 72 + 40 * (until - from),
        marginLeft,
        marginRight: 0,
        x: createValueScale(columns, width - marginLeft),
        y: {
          ...rowScale,
          domain: [from - 0.5, until - 0.5],
          ticks: rowScale.ticks.filter(has),
          labelAnchor: "top",
        },
        opacity: { type: "identity" },
        marks,
      },
    };
  });
}

function createDistributions(
  data: StudyData,
  metric: ChartMetric,
  { width, maxHeight }: Required<ChartSize>,
): StudyChart[] {
  const { points } = data;
  const wraps = points.some(({ label }) => label.length * characterWidth > width - 150);
  const rowHeight = wraps ? 72 : 50;
  const labels = points.map(({ label }, point) => {
    const spread = metric.spreads[point];
    const value = spread
      ? `${hasSpread(metric) ? "median " : ""}${spread.medianText}`
      : "not measured";
    return {
      point,
      text: `${shorten(label, Math.max(width - 20, 80))}:${wraps ? "\n" : " "}${value}`,
    };
  });
  return listRowRanges(points.length, rowHeight, maxHeight).map(({ from, until, has }) => {
    const select = <Row extends { readonly point: number }>(rows: readonly Row[]) =>
      rows.filter(({ point }) => has(point));
    const spreads = select(listSpreads(data, metric));
    const targets = select(listRuns(metric)).map((run) => ({
      ...run,
      x: run.value,
      y: run.point + getJitter(run.seed) * 0.3,
    }));
    const marks = [
      Plot.ruleY(spreads, { y: "point", x1: "min", x2: "max", stroke: "var(--faint)" }),
      drawRuns(targets, ({ point }) => `var(--${points[point]!.isBaseline ? "soft" : "ok"})`),
      Plot.ruleX(spreads, {
        x: "p50",
        y1: ({ point }) => point - 0.22,
        y2: ({ point }) => point + 0.22,
        strokeWidth: 2,
      }),
      Plot.ruleX(select(metric.limits), {
        x: "value",
        y1: ({ point }) => point - 0.3,
        y2: ({ point }) => point + 0.3,
        ...limitLine,
      }),
      Plot.text(select(labels), {
        text: "text",
        y: ({ point }) => point - 0.42,
        frameAnchor: "left",
      }),
    ];
    return {
      kind: "distribution",
      title: metric.label,
      caption: `${describeRuns(targets)}${hasSpread(metric) ? " The vertical bar is the median." : ""}${describeLimit(metric)}`,
      legend: [],
      targets,
      options: {
        ...frame,
        height: 32 + rowHeight * (until - from),
        marginLeft: 20,
        marginBottom: 4,
        x: {
          ...createMetricScale(metric, width / 130, listLimits(metric)),
          axis: "top",
          label: null,
        },
        y: { axis: null, domain: [until - 0.65, from - 0.65] },
        marks,
      },
    };
  });
}

function createTradeOff(data: StudyData, against: string | undefined, width: number): StudyChart[] {
  const [stale, other] = [data.tradeOff[0], against].map((name) =>
    data.metrics.find((metric) => metric.name === name),
  );
  if (stale === undefined || other === undefined) return [];
  const otherRuns = new Map(listRuns(other).map((run) => [`${run.point} ${run.seed}`, run]));
  const targets = listRuns(stale).flatMap(({ point, seed, value }) => {
    const run = otherRuns.get(`${point} ${seed}`);
    return run ? [{ ...run, x: run.value, y: value }] : [];
  });
  const names = (["label", "series", "panel"] as const)
    .map((key) => data.points.map((point) => point[key]))
    .find((each) => new Set(each).size <= seriesColors.length);
  const legend = names ? listDistinct(targets.map(({ point }) => names[point]!)) : [];
  const color = ({ point }: Target) => seriesColors[names ? legend.indexOf(names[point]!) : 0];
  const [x, y] = [createMetricScale(other, width / 130), createMetricScale(stale, 5)];
  const options = { ...frame, x, y, marks: drawRuns(targets, color) };
  const title = `${stale.label} against ${other.label}`;
  return [{ kind: "trade-off", title, caption: describeRuns(targets), legend, targets, options }];
}

/** Lists the charts that apply to the study, with the most informative first. */
export function listStudyCharts(
  data: StudyData,
  metric: ChartMetric,
  { width, maxHeight = Number.POSITIVE_INFINITY }: ChartSize,
  against = data.tradeOff[1],
): readonly StudyChart[] {
  // The trend and the distribution have the same dots.
  const [trend] = createTrend(data, metric, width);
  return [
    ...(trend ? [trend] : []),
    ...createHeatMaps(data, metric, { width, maxHeight }),
    ...(trend ? [] : createDistributions(data, metric, { width, maxHeight })),
    ...createTradeOff(data, against, width),
  ];
}

export function drawStudyChart({ title, options }: StudyChart, overrides: Plot.PlotOptions) {
  const svg = Plot.plot({ ...options, ...overrides, color: { type: "identity" } });
  // Plot labels its groups, which ARIA does not allow for elements without a role.
  for (const group of svg.querySelectorAll("[aria-label]")) group.removeAttribute("aria-label");
  svg.setAttribute("role", "img");
  svg.setAttribute("aria-label", title);
  return svg;
}
