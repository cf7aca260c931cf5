/** Draws faults, turning points, the outage and lost writes on a time axis. */

import { getCaseFacts } from "../../../properties/facts/stored-facts.ts";
import { countOf, lengthText } from "../../../properties/number-text.ts";
import { describeCaseOutcome } from "../../../properties/outcome/outcome.ts";
import type { FaultBand } from "../../../properties/result.ts";
import type { CaseView } from "../../case-view.ts";
import { groupBy, sum } from "../../collections.ts";
import { formatFaultTitle } from "../../drawing/fault-bands.ts";
import type { PlotScale } from "../../drawing/frame.ts";
import { chooseWording, labelFont, measureText } from "../../drawing/text-fit.ts";
import { join, type Markup, markup } from "../../escape.ts";
import { getFaultFamily } from "../../fault-descriptions.ts";
import { emptyRow, type Row } from "../rows.ts";
import { groupFaults, listTurningPoints } from "./events.ts";

const faultLaneHeight = 24;
/** More tinted bands than this would cover the plot. */
const maxTintedFaults = 12;

export function createFaultRow(view: CaseView, scale: PlotScale, maxLanes: number): Row {
  const { left, right, x } = scale;
  const groups = groupFaults(view.recording, maxLanes);
  const { result, loadEnds } = view.recording;
  // A fault that lasts for most of the run would hide the briefer ones.
  const isTinted = (fault: FaultBand): boolean =>
    result.faults.length === 1 ||
    (result.faults.length <= maxTintedFaults && fault.until - fault.from < 0.7 * loadEnds);
  return {
    height: groups.length * faultLaneHeight,
    draw: (top, bottom) =>
      join(
        groups.map(({ faults, wordings }, lane) => {
          const y = top + lane * faultLaneHeight + 16;
          const spans = faults.map((fault) => ({
            fault,
            start: x(fault.from),
            width: Math.max(x(fault.until) - x(fault.from), 2),
          }));
          const bands = spans.map(
            ({ fault, start, width }) =>
              markup`<g class="fault ${getFaultFamily(fault)}"><title>${formatFaultTitle(fault)}</title><rect class="band" x="${start}" y="${y}" width="${width}" height="6"/></g>`,
          );
          // One path keeps overlapping faults from darkening the tint.
          const tinted = spans.filter(({ fault }) => isTinted(fault));
          const tint =
            tinted.length > 0 &&
            markup`<g class="fault ${getFaultFamily(faults[0]!)}"><path class="tint" d="${tinted.map(({ start, width }) => markup`M${start} ${y}h${width}V${bottom}h${-width}z`)}"/></g>`;
          const start = faults.reduce((min, { from }) => Math.min(min, x(from)), right);
          return markup`${tint}${bands}${drawLabel(chooseWording(wordings, right - left), start, y - 4, right)}`;
        }),
      ),
  };
}

const lineHeight = 16;
/** With more turning points than this, lines would cover the plot. */
const maxTurningLines = 12;

/** Continues the markers of `createTurningPointRow` across a plot. */
export function drawTurningLines(
  view: CaseView,
  { x }: PlotScale,
  top: number,
  bottom: number,
): Markup {
  const points = listTurningPoints(view.recording);
  if (points.length === 0 || points.length > maxTurningLines) return markup``;
  return markup`<path class="turning-point" d="${points.map(({ at }) => markup`M${x(at)} ${top}V${bottom}`)}"/>`;
}

/** A turning point is a lasting change, such as a new leader. Each kind has a line of markers. */
export function createTurningPointRow(view: CaseView, { x, right }: PlotScale): Row {
  const pointsByText = groupBy(listTurningPoints(view.recording), ({ text }) => text);
  const lines = [...pointsByText].map(([text, points]) => {
    const positions = [...new Set(points.map(({ at }) => Math.round(x(at))))];
    const labelStart = findLabelStart(positions, measureText(text, labelFont) + 16, right);
    // Without a gap, the label goes on a line of its own.
    const height = lineHeight * (labelStart === undefined ? 2 : 1);
    return { positions, text, labelStart, height };
  });
  const heights = lines.map(({ height }) => height);
  return {
    height: sum(heights),
    draw: (top) =>
      join(
        lines.map(({ positions, text, labelStart, height }, index) => {
          const y = top + sum(heights.slice(0, index));
          const markers = positions.map((at) => markup`M${at} ${y + height}l-5 -9h10z`);
          const isLabelBeforeMarkers = labelStart !== undefined && labelStart < positions[0]!;
          const label = isLabelBeforeMarkers
            ? drawLabel(text, right, y + 14, positions[0]! - 8)
            : drawLabel(text, (labelStart ?? positions[0]!) + 8, y + 14, right);
          return markup`<path d="${markers}"/>${label}`;
        }),
      ),
  };
}

/** Finds a gap of `width` after one of the markers, or else before the first. */
function findLabelStart(
  markers: readonly number[],
  width: number,
  right: number,
): number | undefined {
  const gapStart = markers.find((x, index) => (markers[index + 1] ?? right) - x >= width);
  return gapStart ?? (markers[0]! >= width ? markers[0]! - width : undefined);
}

/**
 * Marks the longest interval without an acknowledged write. A brief one is marked only for
 * comparison with another case.
 */
export function createOutageRow(view: CaseView, scale: PlotScale, isCompared: boolean): Row {
  const { longestOutage, outageBegins } = view.recording.result.measures;
  const stallStart = (outageBegins?.value ?? 0) * 1_000_000;
  const stallLength = isCompared ? (longestOutage?.value ?? 0) * 1_000 : 0;
  const { outage } = view.summary;
  const { from, until } = outage ?? { from: stallStart, until: stallStart + stallLength };
  if (until === from) return emptyRow;
  const isOutage = outage !== undefined;
  const text = `${describeOutage(view, isOutage)} ${lengthText(until - from)}`;
  const [start, end] = [scale.x(from), scale.x(until)];
  const style = isOutage ? "harm" : "quiet";
  return {
    height: 26,
    draw: (top) =>
      markup`<path class="outage ${style}" d="M${start} ${top + 25}v-7H${end}v7"/>${drawLabel(text, start, top + 13, scale.right, style)}`,
  };
}

/** Returns the words before the length. `isOutage` is false for a stall too brief to count as one. */
function describeOutage({ recording }: CaseView, isOutage: boolean): string {
  const { outage, minorityOutage, leadership } = getCaseFacts(recording.result);
  const side =
    minorityOutage === undefined || outage?.isOutsidePartition ? "" : " on the majority side";
  if (!isOutage) return `longest write stall${side}:`;
  const keys = leadership && outage?.partitions ? " on one partition" : " to some keys";
  if (outage?.isOneSide)
    return `no write succeeded${outage.isPartial ? keys : ""} on ${outage.sideCount ? "the worst" : "one"} side for`;
  return `no write succeeded${outage?.partitions ? keys : side} for`;
}

/** Events of one kind, each drawn as a tick at its time. */
export interface MarkedEvents {
  readonly text: string;
  readonly style: "harm" | "stale" | "quiet";
  readonly times: readonly number[];
}

export function listLostWrites({ recording }: CaseView): readonly MarkedEvents[] {
  const { lostWrites = [], undoneDeletes = [] } = recording.impact ?? {};
  const events: MarkedEvents[] = [
    {
      text: `${countOf(lostWrites.length, "acknowledged write")} later lost`,
      style: "harm",
      times: lostWrites,
    },
    {
      text: `${countOf(undoneDeletes.length, "acknowledged delete")} later undone`,
      style: "harm",
      times: undoneDeletes,
    },
  ];
  return events.filter(({ times }) => times.length > 0);
}

/** Says that nothing was lost, but only if the run checked it. */
export const listSurvival = ({ recording }: CaseView): readonly MarkedEvents[] =>
  describeCaseOutcome(recording.result).loss?.tone === "good"
    ? [{ text: "no acknowledged write lost", style: "quiet", times: [] }]
    : [];

const markLaneHeight = 32;

export function createMarkRow(events: readonly MarkedEvents[], scale: PlotScale): Row {
  return {
    height: events.length * markLaneHeight,
    draw: (top) =>
      join(
        events.map(({ text, style, times }, lane) => {
          const y = top + lane * markLaneHeight + 16;
          const positions = [...new Set(times.map((time) => Math.round(scale.x(time))))];
          const ticks = positions.map((at) => markup`M${at} ${y + 4}v11`);
          const start = positions.length === 0 ? scale.left : Math.min(...positions);
          return markup`<path class="marks ${style}" d="${ticks}"/>${drawLabel(text, start, y, scale.right, style)}`;
        }),
      ),
  };
}

/** Draws a label that starts at `x`, or further left if it would otherwise leave the plot. */
export function drawLabel(text: string, x: number, y: number, right: number, style = ""): Markup {
  return x + measureText(text, labelFont) <= right
    ? markup`<text class="label ${style}" x="${x}" y="${y}">${text}</text>`
    : markup`<text class="label ${style}" x="${right}" y="${y}" text-anchor="end">${text}</text>`;
}
