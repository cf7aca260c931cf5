/** Zooming, panning and selection with a mouse, fingers, buttons or the keyboard. */

import type { Chart, Span } from "../viewer/chart.ts";
import type { ChartLayout } from "../viewer/draw-chart.ts";
import { formatValue, getValueAt } from "../viewer/series-row.ts";
import { formatInstant } from "../viewer/ticks.ts";
import { createButton } from "./chart-export.ts";
import { findEnclosing, selectAll } from "./dom.ts";
import { showTooltip } from "./tooltip.ts";
import { getView, setView } from "./view-state.ts";

export interface Figure {
  readonly canvas: HTMLElement;
  readonly chart: Chart;
  readonly caseNumber: number;
  /** The end of the run, which limits zooming out. */
  readonly end: number;
  layout?: ChartLayout;
}

const minSpanLength = 10;
const minDragPixels = 6;
const keyStepsPerChart = 100;

export function getSpan({ chart: { span, axis }, end }: Figure): Span {
  if (axis) return span;
  const { t = 0 } = getView();
  // A link may point to a time after the workload.
  const { from = span.from, until = span.from === 0 && t > span.until ? end : span.until } =
    getView();
  return { from, until };
}

/** Returns the part of the view that leads a link back to this figure. */
function locate({ canvas, caseNumber }: Figure) {
  const scope = canvas.closest("[id]");
  const position = selectAll(".canvas", scope ?? document).indexOf(canvas) + 1;
  const suffix = position > 1 ? `.${position}` : "";
  if (!canvas.closest(".case")) return { panel: scope ? scope.id + suffix : undefined };
  const name = scope!.matches(".case") ? "timeline" : scope!.id.replace(/^case-\d+-/, "");
  return { case: caseNumber, panel: name + suffix };
}

function showRange(figure: Figure, start: number, wanted: number, isTransient = false): void {
  const length = Math.round(Math.min(figure.end, Math.max(minSpanLength, wanted)));
  const from = Math.round(Math.max(0, Math.min(start, figure.end - length)));
  setView({ ...locate(figure), from, until: from + length }, { isTransient });
}

function zoom(figure: Figure, factor: number): void {
  const { from, until } = getSpan(figure);
  const { t = -1 } = getView();
  const center = t >= from && t <= until ? t : (from + until) / 2;
  showRange(figure, center - (center - from) * factor, (until - from) * factor);
}

function pan(figure: Figure, direction: number): void {
  const { from, until } = getSpan(figure);
  showRange(figure, from + (direction * (until - from)) / 4, until - from);
}

const reset = (): void =>
  setView({ from: undefined, until: undefined, t: undefined, panel: undefined });

export const createZoomButtons = (figure: Figure): HTMLElement[] => [
  createButton("+", "Zoom in (+)", () => zoom(figure, 0.5)),
  createButton("−", "Zoom out (-)", () => zoom(figure, 2)),
  createButton("←", "Earlier (Shift+Left)", () => pan(figure, -1)),
  createButton("→", "Later (Shift+Right)", () => pan(figure, 1)),
  createButton("Reset", "Reset zoom (Escape)", reset),
];

/** Draws the cursor or the dragged range over the chart. Without a span, this removes it. */
export function drawOverlay({ canvas, layout }: Figure, className: string, span?: Span): void {
  canvas.querySelector(`.${className}`)?.remove();
  if (
    !layout ||
    !span ||
    span.until < layout.frame.span.from ||
    span.from > layout.frame.span.until
  )
    return;
  const {
    frame: { x },
    rows,
  } = layout;
  const [top = 0, bottom = 0] = [rows[0]?.top, rows.at(-1)?.bottom];
  const overlay = Object.assign(document.createElement("div"), { className });
  overlay.style.cssText = `left:${x(span.from)}px;width:${x(span.until) - x(span.from) || 1}px;top:${top}px;height:${bottom - top}px`;
  canvas.append(overlay);
}

function describeTime(rows: ChartLayout["rows"], time: number, span: Span): string {
  const lines = rows.flatMap(({ row }) => {
    if (row.kind === "messages") return [];
    const prefix = rows.length > 1 ? `${row.label}: ` : "";
    if (row.kind === "lane") {
      const state = row.intervals.findLast(({ from, until }) => from <= time && time < until);
      return state ? prefix + (state.detail ?? (state.label || state.legend) ?? "") : [];
    }
    return row.series.flatMap((series) => {
      const value = series.style === "points" ? null : getValueAt(series, time);
      return value === null ? [] : `${prefix}${series.name} ${formatValue(value, row.unit)}`;
    });
  });
  return [formatInstant(time, span), ...lines].join("\n");
}

function selectNearestRequest({ layout, caseNumber }: Figure): void {
  const { t = 0 } = getView();
  const requests = layout!.rows.flatMap(({ row }): readonly { from: number; op?: number }[] => {
    if (row.kind !== "series") return row.kind === "lane" ? row.intervals : [];
    return row.series.flatMap(({ ops = [], times }) =>
      ops.map((op, index) => ({ op, from: times[index]! })),
    );
  });
  const [nearest] = requests
    .filter(({ op }) => op !== undefined)
    .sort((a, b) => Math.abs(a.from - t) - Math.abs(b.from - t));
  if (nearest) setView({ case: caseNumber, op: nearest.op, ev: undefined });
}

function moveCursor(figure: Figure, direction: number): void {
  const { from, until } = getSpan(figure);
  const moved = (getView().t ?? from) + direction * Math.ceil((until - from) / keyStepsPerChart);
  const t = Math.min(until, Math.max(from, moved));
  setView({ ...locate(figure), t });
  const { rows, frame } = figure.layout!;
  const box = figure.canvas.getBoundingClientRect();
  showTooltip(describeTime(rows, t, frame.span), box.left + frame.x(t), Math.max(0, box.top));
}

export function handleKey(figure: Figure, event: KeyboardEvent): void {
  if (event.ctrlKey || event.metaKey || event.altKey || event.target !== figure.canvas) return;
  const move = event.shiftKey ? pan : moveCursor;
  const action = {
    "+": () => zoom(figure, 0.5),
    "=": () => zoom(figure, 0.5),
    "-": () => zoom(figure, 2),
    ArrowLeft: () => move(figure, -1),
    ArrowRight: () => move(figure, 1),
    Enter: () => selectNearestRequest(figure),
    Escape: reset,
  }[event.key];
  if (!action) return;
  event.preventDefault();
  showTooltip("");
  action();
}

/** A drag selects a range. Shift and a drag, or one finger on a zoomed chart, pans. Two fingers pinch. */
export function enablePointer(figure: Figure, showCursor: (time?: number) => void): void {
  const { canvas } = figure;
  /** The time that each pointer grabbed, and its position as a share of the plot's width. */
  const pointers = new Map<number, { time: number; share: number; startX: number }>();
  let gesture: "click" | "brush" | "pan" = "click";
  const read = ({ clientX }: PointerEvent) => {
    const { left, right, span } = figure.layout!.frame;
    const offset = clientX - canvas.getBoundingClientRect().left - left;
    const share = Math.max(0, Math.min(1, offset / (right - left)));
    return { share, time: Math.round(span.from + share * (span.until - span.from)) };
  };
  const toSpan = (...times: number[]) => ({ from: Math.min(...times), until: Math.max(...times) });
  const hover = (event: PointerEvent): void => {
    const { time } = read(event);
    const y = event.clientY - canvas.getBoundingClientRect().top;
    const rows = figure.layout!.rows.filter(({ top, bottom }) => top <= y && y <= bottom);
    const shape = findEnclosing(event, rows.length > 0 ? "[data-tip]:not(.shade)" : "[data-tip]");
    showTooltip(
      shape?.dataset.tip ?? describeTime(rows, time, getSpan(figure)),
      event.clientX,
      event.clientY,
    );
    showCursor(time);
  };
  canvas.onpointerdown = (event) => {
    if (event.button !== 0 || !figure.layout) return;
    if (event.isPrimary) pointers.clear();
    pointers.set(event.pointerId, { ...read(event), startX: event.clientX });
    gesture = pointers.size > 1 ? "pan" : "click";
  };
  canvas.onpointermove = (event) => {
    if (!figure.layout) return;
    const pointer = pointers.get(event.pointerId);
    if (!pointer || event.buttons === 0) return hover(event);
    if (gesture === "click") {
      if (Math.abs(event.clientX - pointer.startX) < minDragPixels) return;
      const isSwipe = event.pointerType === "touch" && getView().from !== undefined;
      gesture = event.shiftKey || isSwipe ? "pan" : "brush";
    }
    for (const id of pointers.keys()) canvas.setPointerCapture(id);
    showTooltip("");
    const { time, share } = read(event);
    pointer.share = share;
    if (gesture === "brush") return drawOverlay(figure, "time-brush", toSpan(pointer.time, time));
    const { from, until } = getSpan(figure);
    const other = [...pointers.values()].find((each) => each.share !== share);
    const length = other
      ? Math.abs((other.time - pointer.time) / (other.share - share))
      : until - from;
    showRange(figure, pointer.time - share * length, length, true);
  };
  canvas.onpointerup = canvas.onpointercancel = (event) => {
    const pointer = pointers.get(event.pointerId);
    pointers.delete(event.pointerId);
    drawOverlay(figure, "time-brush");
    if (!pointer) return;
    if (gesture === "pan") return setView({});
    if (event.type === "pointercancel") return;
    const { from, until } = toSpan(pointer.time, read(event).time);
    if (gesture === "brush")
      return from < until ? showRange(figure, from, until - from) : undefined;
    const op = findEnclosing(event, ".canvas [data-op]")?.dataset.op;
    if (op) return setView({ case: figure.caseNumber, op: Number(op), ev: undefined });
    setView({ ...locate(figure), t: getView().t === from ? undefined : from });
    hover(event);
  };
  canvas.ondblclick = reset;
  canvas.onblur = () => showTooltip("");
  canvas.onpointerleave = ({ pointerType }) => {
    if (pointerType !== "touch") showTooltip("");
    showCursor();
  };
}
