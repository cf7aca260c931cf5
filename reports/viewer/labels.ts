/** Lays out a chart's text so that it neither overlaps nor leaves the chart. */

import { createLabelSpace } from "../drawing/label-space.ts";
import { type Font, fitText, labelFont, measureText, wrapText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../text/escape.ts";
import type { Drawing, Interval, Row, RowFrame, Series, Tone } from "./chart.ts";

const lineHeight = 15;
export const textFont: Font = { size: 12 };
const maxAnnotationLines = 4;

const fitLines = (text: string, width: number, font: Font): string[] =>
  wrapText(text, width, font).map((line) => fitText(line, width, font));

/** Sets `currentColor`, which the style sheet uses for fills and strokes. */
export const paint = (tone: Tone): Markup => markup` style="color:var(--${tone})"`;

/** True if the tone has enough contrast with the background for text. */
export const isStrong = (tone: Tone): boolean => /^(ok|failed|b\d|soft|.*ink)$/.test(tone);

export function drawHeading(row: Row, { top, width }: RowFrame): Drawing {
  const { label, note = "", emphasis = "" } = row;
  const emphasize = (text: string) => {
    const at = emphasis === "" ? -1 : text.indexOf(emphasis);
    return at < 0
      ? text
      : markup`${text.slice(0, at)}<tspan class="emphasis">${emphasis}</tspan>${text.slice(at + emphasis.length)}`;
  };
  // Bold text is wider.
  const room = width - measureText(emphasis, labelFont) + measureText(emphasis, textFont);
  const lines =
    label !== "" && measureText(label, labelFont) + 10 + measureText(note, textFont) <= room
      ? [markup`<tspan class="name">${label}</tspan> <tspan dx="6">${emphasize(note)}</tspan>`]
      : [
          ...fitLines(label, width, labelFont).map(
            (line) => markup`<tspan class="name">${line}</tspan>`,
          ),
          ...fitLines(note, room, textFont).map(emphasize),
        ];
  return {
    body: lines.map(
      (line, index) =>
        markup`<text class="heading" x="0" y="${top + 12 + index * lineHeight}">${line}</text>`,
    ),
    height: lines.length * lineHeight + 2,
  };
}

const maxLabels = 2;

/**
 * Selects the markers and brackets that get a label: the first violation, the longest brackets and
 * then the earliest markers. The others have a tooltip, or get a label after a zoom.
 */
export function selectLabeled(shapes: readonly Interval[]): readonly Interval[] {
  const ranked = [
    ...shapes.filter(({ tone }) => tone === "failed").slice(0, 1),
    ...shapes.toSorted((one, other) => other.until - other.from - (one.until - one.from)),
  ];
  return ranked
    .filter((shape, index) => ranked.findIndex(({ label }) => label === shape.label) === index)
    .slice(0, maxLabels);
}

interface Annotation {
  readonly label: string;
  readonly tone?: Tone;
  readonly from: number;
  readonly until: number;
}

/** Puts each label on the lowest free line. A label without room is left to its shape's tooltip. */
export function drawAnnotations(
  annotations: readonly Annotation[],
  { x, top, width }: RowFrame,
  anchor: "start" | "middle" = "middle",
): Drawing {
  const space = createLabelSpace();
  const seen = new Set<string>();
  let lineCount = 0;
  const placed = annotations.flatMap(({ label, tone = "ink", from, until }) => {
    const lines = fitLines(label, width, labelFont);
    if (lines.length === 0) return [];
    const half = Math.max(...lines.map((line) => measureText(line, labelFont))) / 2;
    const wanted = anchor === "start" ? x(from) + half : (x(from) + x(until)) / 2;
    const center = Math.max(half, Math.min(wanted, width - half));
    const level = space.claim(
      Array.from({ length: seen.has(label) ? 1 : maxAnnotationLines }, (_, index) => ({
        left: center - half - 3,
        right: center + half + 3,
        top: index,
        bottom: index + lines.length,
      })),
    );
    if (level === undefined) return [];
    seen.add(label);
    lineCount = Math.max(lineCount, level + lines.length);
    const color = isStrong(tone) ? tone : tone === "unknown" ? "unknown-ink" : "soft";
    const at = anchor === "start" ? center - half : center;
    return lines.map((text, index) => ({ text, at, color, up: level + lines.length - index }));
  });
  return {
    body: placed.map(
      ({ text, at, color, up }) =>
        markup`<text class="annotation" x="${at}" y="${top + 11 + (lineCount - up) * lineHeight}" text-anchor="${anchor}"${paint(color)}>${text}</text>`,
    ),
    height: lineCount * lineHeight,
  };
}

export type LegendEntry = Pick<Series, "name" | "tone" | "style">;

/** Failures also differ in shape or pattern, so that they do not depend on color alone. */
const isFailure = (tone: Tone): boolean => /^(failed|throttled|unknown-ink)$/.test(tone);

export const tracePoint = (x: number, y: number, tone: Tone): Markup =>
  isFailure(tone) ? markup`M${x - 2.5} ${y - 2.5}l5 5m0-5l-5 5` : markup`M${x} ${y}h0`;

export const drawPath = ({ style, tone }: LegendEntry, path: Markup, extra?: Markup): Markup =>
  markup`<path class="as-${style}${isFailure(tone) && " is-failure"}" d="${path}"${paint(tone)}${extra}/>${style === "area" && isFailure(tone) && markup`<path class="hatch" d="${path}"/>`}`;

/** Draws a shape that is 14 px wide, and centered on `y`. */
export function drawLegendShape(entry: LegendEntry, left: number, y: number): Markup {
  const line = entry.style === "area" ? markup`m0-5h14v10h-14z` : "h14";
  const path =
    entry.style === "points" ? tracePoint(left + 9, y, entry.tone) : markup`M${left} ${y}${line}`;
  return drawPath(entry, path);
}

export function drawLegend(entries: readonly LegendEntry[], frame: RowFrame): Drawing {
  const distinct = new Map(entries.map((entry) => [`${entry.name} ${entry.tone}`, entry]));
  const start = frame.width < 500 ? 0 : frame.left;
  let [x, y] = [start, frame.top + 9];
  const body = [...distinct.values()].map((entry) => {
    const lines = fitLines(entry.name, frame.width - start - 20, textFont);
    const width = 20 + measureText(entry.name, textFont);
    if (x > start && x + width > frame.width) [x, y] = [start, y + 17];
    const left = x;
    x += width + 12;
    const shape = drawLegendShape(entry, left, y);
    const texts = lines.map(
      (text, index) =>
        markup`<text x="${left + 19}" y="${y + 4 + index * lineHeight}">${text}</text>`,
    );
    y += Math.max(0, lines.length - 1) * lineHeight;
    return [shape, texts];
  });
  return { body, height: body.length === 0 ? 0 : y + 9 - frame.top };
}
