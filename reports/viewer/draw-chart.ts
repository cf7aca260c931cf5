/** Draws a chart as SVG text. It needs no DOM, so Node and the browser draw the same picture. */

import { ln } from "../../sim/kernel/random/exact-math.ts";
import { countText, lengthText, linkText } from "../../sim/parts/text/number-text.ts";
import { measureText } from "../drawing/text-fit.ts";
import { type Markup, type MarkupPart, markup } from "../text/escape.ts";
import type {
  Chart,
  Drawing,
  Interval,
  LaneRow,
  Marker,
  MessageRow,
  Row,
  RowFrame,
  SeriesRow,
  Span,
} from "./chart.ts";
import {
  drawAnnotations,
  drawHeading,
  drawLegend,
  isStrong,
  type LegendEntry,
  paint,
  selectLabeled,
  textFont,
} from "./labels.ts";
import { resolveRequestRow } from "./request-rows.ts";
import type { RequestTable } from "./request-table.ts";
import { clipSeries, drawSeriesRow } from "./series-row.ts";
import { listDecadeTicks, listTimeTicks, minTickSpacing } from "./ticks.ts";

export interface DrawOptions {
  readonly width: number;
  readonly left?: number;
  readonly span?: Span;
  readonly requests?: RequestTable | undefined;
  /** The ID of the selected request. */
  readonly op?: number | undefined;
  readonly drawMessages?: (frame: RowFrame) => Drawing | undefined;
  /** Extra pixels above each row and then above the axis, which align them with another chart. */
  readonly padding?: readonly number[];
  /** The caller draws one legend for several charts. */
  readonly omitsLegend?: boolean;
}

type VisibleRow = SeriesRow | LaneRow | MessageRow;

export interface ChartLayout {
  readonly svg: Markup;
  readonly height: number;
  readonly axisTop: number;
  readonly frame: RowFrame;
  /** The data in the view, for tooltips and CSV files. */
  readonly rows: readonly { source: Row; row: VisibleRow; top: number; bottom: number }[];
  readonly legend: readonly LegendEntry[];
}

/** More bands than this would hide the data. */
const maxBands = 40;

export const toInterval = (marker: Marker): Interval => ({
  tone: "ink",
  ...marker,
  from: marker.at,
  until: marker.at,
});

export const selectVisible = (intervals: readonly Interval[] | undefined, span: Span): Interval[] =>
  (intervals ?? []).filter(({ from, until }) =>
    from === until
      ? from >= span.from && from <= span.until
      : from < span.until && until > span.from,
  );

function describeShape({ label, detail, legend, from, until, op, tone }: Interval): Markup {
  const end = until > from && ` to ${linkText(until)} s (${lengthText(until - from)})`;
  return markup` data-tip="${detail ?? (label || legend)}&#10;${linkText(from)} s${end}"${op !== undefined && markup` data-op="${op}"`}${paint(tone)}`;
}

function drawLane(
  { intervals, height = 18, isPacked }: LaneRow,
  { x, top, op }: RowFrame,
): Drawing {
  const trackEnds: number[] = [];
  const boxes = intervals.map((interval) => {
    const left = x(interval.from);
    const width = Math.max(x(interval.until) - left, isPacked ? 4 : 1);
    const free = isPacked ? trackEnds.findIndex((end) => end < left) : 0;
    const track = free === -1 ? trackEnds.length : free;
    trackEnds[track] = left + width + 1;
    return { interval, left, width, track };
  });
  const pitch = isPacked ? Math.min(20, height / trackEnds.length) : height;
  const body = boxes.map(({ interval, left, width, track }, index) => {
    const y = top + height - (track + 1) * pitch;
    // A later interval is painted over this one, so the label ends where that interval starts.
    const cover =
      pitch >= 14 &&
      width > 24 &&
      boxes.find(
        (box, other) =>
          other > index &&
          box.track === track &&
          box.left + box.width > left + 4 &&
          box.left < left + width,
      );
    const room = (cover ? cover.left - left : width) - 6;
    const text = pitch >= 14 && measureText(interval.label, textFont) <= room && interval.label;
    return markup`<rect class="interval" x="${left}" y="${y}" width="${width > 8 ? width - 1 : width}" height="${isPacked ? pitch * 0.9 : pitch}"${describeShape(interval)}${op !== undefined && interval.op === op && markup` data-selected=""`}/>${text && markup`<text class="inside" x="${left + 4}" y="${y + pitch / 2 + 4}"${paint(isStrong(interval.tone) ? "paper" : /^(unknown|throttled|stale)$/.test(interval.tone) ? "black" : "ink")}>${text}</text>`}`;
  });
  return { body, height };
}

/** Brackets that overlap go on separate lines. */
function splitIntoTiers(brackets: readonly Interval[]): Interval[][] {
  const tiers: Interval[][] = [];
  for (const bracket of brackets) {
    const free = tiers.find((tier) => selectVisible(tier, bracket).length === 0);
    if (free) free.push(bracket);
    else tiers.push([bracket]);
  }
  return tiers;
}

const drawBrackets = (brackets: readonly Interval[], { x, top }: RowFrame): Drawing => ({
  body: brackets.map(
    (each) =>
      markup`<path class="span" d="M${x(each.from)} ${top + 6}v-5H${x(each.until)}v5"${describeShape(each)}/>`,
  ),
  height: brackets.length > 0 ? 7 : 0,
});

function listLegendEntries(row: VisibleRow, { x }: RowFrame): readonly LegendEntry[] {
  if (row.kind === "messages") return [];
  if (row.kind === "series")
    return row.series.filter(({ values, style }) =>
      values.some((value) => (style === "area" ? value : value !== null)),
    );
  return [...Map.groupBy(row.intervals, ({ tone }) => tone)].flatMap(([tone, intervals]) => {
    const { label } = intervals[0]!;
    // A label that fits nowhere moves to the legend, if it is the only meaning of its tone.
    const isHidden = intervals.every(
      (each) =>
        each.label === label && x(each.until) - x(each.from) - 6 < measureText(label, textFont),
    );
    const names = new Set(intervals.map(({ legend }) => legend ?? (isHidden ? label : "")));
    return [...names].filter(Boolean).map((name) => ({ name, tone, style: "area" as const }));
  });
}

function clipRow(source: Row, chart: Chart, frame: RowFrame, requests?: RequestTable): VisibleRow {
  if (source.kind === "messages") return source;
  const { span, left, right } = frame;
  const row =
    source.kind === "series" || source.kind === "lane"
      ? source
      : resolveRequestRow(source, requests, { ...chart, span }, right - left);
  if (row.kind === "lane") return { ...row, intervals: selectVisible(row.intervals, span) };
  const isUnitShown =
    ["µs", "/s"].includes(row.unit) || `${row.label} ${row.note}`.includes(row.unit);
  const note = [!isUnitShown && row.unit, row.note].filter(Boolean).join(" · ");
  return { ...row, note, series: row.series.map((series) => clipSeries(series, span)) };
}

/** Charts of the same width have the same edges, so that one cursor lines up across them. */
function createFrame(
  chart: Chart,
  { span = chart.span, width: available, op, left: margin }: DrawOptions,
): RowFrame {
  const left = margin ?? (available > 900 ? 132 : available > 500 ? 84 : 58);
  // If the margins leave less room than one tick needs, the chart is wider, and the page scales it.
  const right = Math.max(available - 14, left + minTickSpacing);
  const width = right + 14;
  const project = (time: number) => (chart.axis?.isLogarithmic ? ln(Math.max(1, time)) : time);
  const start = project(span.from);
  const scale = (right - left) / (project(span.until) - start || 1);
  const x = (time: number) =>
    Math.max(left, Math.min(right, left + (project(time) - start) * scale));
  return { span, width, left, right, top: 0, x, op };
}

const getLaneGroup = (row: Row | undefined) => (row?.kind === "lane" ? row.group : undefined);

export function layOutChart(chart: Chart, options: DrawOptions): ChartLayout {
  const frame = createFrame(chart, options);
  const { span, width, left, right, x } = frame;
  const parts: MarkupPart[] = [];
  let top = 0;
  const append = (draw: (below: RowFrame) => Drawing | undefined): void => {
    const drawing = draw({ ...frame, top });
    parts.push(drawing?.body, "\n");
    top += drawing?.height ?? 0;
  };
  const ticks = (chart.axis?.isLogarithmic ? listDecadeTicks : listTimeTicks)(span, right - left);
  const bands = selectVisible(chart.bands, span);
  const markers = selectVisible(chart.markers?.map(toInterval), span);
  const bandLabels =
    bands.length > maxBands
      ? [
          {
            ...span,
            tone: "soft",
            label: `${countText(bands.length)} faults, too many to draw at this scale`,
          },
        ]
      : bands;
  append((below) => drawAnnotations(bandLabels, below, "start"));
  const plotTop = top;
  const isOverview =
    span.from === chart.span.from && span.until === chart.span.until && frame.op === undefined;
  const shown = chart.rows.filter(({ isDetail }) => !isDetail || !isOverview);
  const hasSideLabels = shown.every(
    ({ kind, label }) => kind !== "lane" || measureText(label, textFont) <= left - 6,
  );
  const hasGroups = new Set(chart.rows.flatMap((row) => getLaneGroup(row) ?? [])).size > 1;
  const shapes = shown.map((row) => ({
    brackets: selectVisible(row.brackets, span),
    own: selectVisible(row.markers?.map(toInterval), span),
  }));
  const listShapes = (some: typeof shapes) =>
    some.flatMap(({ brackets, own }) => [...brackets, ...own]);
  // Each row of a distribution is a plot of its own.
  const labeled = new Set(
    chart.axis
      ? shapes.flatMap((each) => selectLabeled(listShapes([each])))
      : selectLabeled([...listShapes(shapes), ...markers]),
  );
  const isExplained = (marker: Interval) =>
    marker.tone !== "ink" || [...labeled].some(({ label }) => label === marker.label);
  const rows = shown.map((source, index) => {
    const row = clipRow(source, chart, frame, options.requests);
    const isBeside =
      source.kind === "lane" &&
      (hasSideLabels || left > 100) &&
      !row.note &&
      measureText(row.label, textFont) <= left - 6;
    if (index > 0) top += shown[index - 1]!.kind === "lane" ? 4 : 12;
    top += options.padding?.[index] ?? 0;
    const group = getLaneGroup(source);
    if (hasGroups && group && group !== getLaneGroup(shown[index - 1]))
      append((below) => drawHeading({ ...row, label: "Replicas", note: `of ${group}` }, below));
    if (!isBeside) append((below) => drawHeading(row, below));
    const { brackets, own: ownMarkers } = shapes[index]!;
    const labeledMarkers = index === 0 ? [...markers, ...ownMarkers] : ownMarkers;
    const [lowest = [], ...higher] = splitIntoTiers(brackets);
    for (const tier of [...higher, lowest]) {
      const candidates = tier === lowest ? [...tier, ...labeledMarkers] : tier;
      append((below) =>
        drawAnnotations(
          candidates.filter((each) => labeled.has(each)),
          below,
        ),
      );
      append((below) => drawBrackets(tier, below));
    }
    const rowTop = top;
    const messages =
      row.kind === "messages" ? options.drawMessages?.({ ...frame, top }) : undefined;
    append((below) => {
      if (row.kind === "messages") return messages;
      return row.kind === "lane" ? drawLane(row, below) : drawSeriesRow(row, below);
    });
    if (isBeside)
      parts.push(
        markup`<text class="side" x="0" y="${(rowTop + top) / 2 + 4}">${row.label}</text>`,
      );
    // A line through every lane would cross out their labels.
    const lines = source.kind === "lane" ? labeledMarkers : [...markers, ...ownMarkers];
    for (const each of lines.filter(isExplained))
      parts.push(
        markup`<path class="moment" d="M${x(each.from)} ${rowTop}V${top}"${describeShape(each)}/>`,
      );
    const drawn = messages?.intervals ? { ...row, intervals: messages.intervals } : row;
    return { source, row: drawn, top: rowTop, bottom: top };
  });
  if (rows.at(-1)?.row.kind !== "series") top += 3;
  top += options.padding?.[rows.length] ?? 0;
  const axisTop = top;
  // A tint over the whole view would add nothing to its label.
  const shaded = bands.filter(
    ({ from, until }) => bands.length <= maxBands && (from > span.from || until < span.until),
  );
  const background = shaded.map(
    (band) =>
      markup`<rect class="shade" x="${x(band.from)}" y="${plotTop}" width="${Math.max(1, x(band.until) - x(band.from))}" height="${top - plotTop}"${describeShape(band)}/>`,
  );
  parts.push(
    markup`<path class="rule" d="M${left} ${top}H${right}${ticks.map(({ at }) => markup`M${x(at)} ${top}v4`)}"/>`,
    ticks.map(
      ({ at, label }) =>
        markup`<text class="time" x="${Math.min(x(at), width - measureText(label, textFont) / 2)}" y="${top + 18}" text-anchor="middle">${label}</text>`,
    ),
  );
  top += 25;
  append((below) =>
    drawAnnotations([{ ...span, tone: "soft", label: chart.axis?.label ?? "" }], below),
  );
  const legend = rows.flatMap(({ row }) => listLegendEntries(row, frame));
  if (!options.omitsLegend) append((below) => drawLegend(legend, below));
  const svg = markup`<svg class="chart" width="${width}" height="${top}" viewBox="0 0 ${width} ${top}" role="group" aria-label="${chart.title}" data-from="${span.from}" data-until="${span.until}">${background}${parts}</svg>`;
  return { svg, height: top, axisTop, frame, rows, legend };
}

export const drawChart = (chart: Chart, options: DrawOptions): Markup =>
  layOutChart(chart, options).svg;
