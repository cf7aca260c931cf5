/** Draws the load of each partition of a table or GSI against its limit. */

import type { PartitionLoad } from "../../properties/results/capacity-demand.ts";
import { getCaseLabel } from "../../properties/results/lead.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { fitText, labelFont, measureText } from "../drawing/text-fit.ts";
import type { LeadInput } from "../lead/lead-picture.ts";
import { findResource, selectRows } from "../lead/throttling/demand-rows.ts";
import { findMax } from "../statistics/collections.ts";
import { type Markup, markup } from "../text/escape.ts";
import { clusterWidth } from "./cluster.ts";

/** Of a table with more partitions, only the busiest are drawn. */
const maxBars = 60;
/** In pixels. */
const [barHeight, rowHeight, right] = [64, 96, 76];

/** Draws up to two cases on one scale. */
export function renderPartitionLoads({ result, leadCases }: LeadInput): Markup | undefined {
  const recordings = leadCases.slice(0, 2).map(({ recording }) => recording);
  const choices = selectRows(recordings);
  const choice = choices.find(({ part }) => part === "busiest") ?? choices[0];
  const rows = recordings.flatMap((recording) => {
    const loads = (choice && findResource(recording, choice)?.loads) ?? [];
    const ranked = loads.toSorted((one, other) => other.requested - one.requested);
    const label = result.cases.length > 1 ? `${getCaseLabel(result, recording.result)}: ` : "";
    const bars = loads.length > maxBars ? ranked.slice(0, maxBars) : loads;
    return ranked[0] ? { label, count: loads.length, bars, busiest: ranked[0] } : [];
  });
  if (!choice || rows.length === 0) return undefined;
  const unit = choice.direction === "read" ? "RCU" : "WCU";
  const max = findMax(rows.flatMap(({ busiest }) => [busiest.requested, busiest.limit ?? 0])) || 1;
  const shapes = rows.map(({ label, count, bars, busiest }, index) => {
    const title = `${unit} of ${bars.length < count ? `the busiest ${bars.length} of ` : ""}${countOf(count, "partition")}`;
    return markup`<g transform="translate(0 ${(index + 1) * rowHeight - 6})"><text y="${-barHeight - 12}"><tspan font-weight="650">${fitText(label, clusterWidth - measureText(title, labelFont), labelFont)}</tspan>${title}</text>${drawBars(bars, busiest, barHeight / max)}</g>`;
  });
  const owner = choice.name.includes("/") ? ` of GSI ${choice.name.replace(/.*\//, "")}` : "";
  const describe = ({ count, busiest: { requested, limit } }: (typeof rows)[number]) =>
    `${count > 1 ? `The busiest of ${countText(count)} partitions` : "The only partition"}${owner} received ${countText(requested)} ${unit} on average${limit === undefined ? "" : `, and its limit is ${countText(limit)}`}.`;
  const alternative = rows.map((row) => row.label + describe(row)).join(" ");
  return markup`<figure class="cluster"><svg viewBox="0 0 ${clusterWidth} ${rows.length * rowHeight}" role="img" aria-label="${alternative}">${shapes}</svg><figcaption><b>${rows[0]!.label}</b>${describe(rows[0]!)}</figcaption></figure>`;
}

/** Each partition is a box as high as the limit. Its load fills it from the bottom, or overflows. */
function drawBars(bars: readonly PartitionLoad[], busiest: PartitionLoad, scale: number): Markup {
  const step = (clusterWidth - right) / bars.length;
  const shapes = bars.map(({ requested, limit = busiest.limit ?? requested }, index) => {
    const draw = (tone: string, from: number, to: number) =>
      to > from &&
      markup`<rect x="${index * step}" y="${-to * scale}" width="${0.85 * step}" height="${(to - from) * scale}" fill="var(--${tone})"/>`;
    return markup`${draw("hair", 0, limit)}${draw("ok", 0, Math.min(requested, limit))}${draw("throttled", limit, requested)}`;
  });
  const y = -(busiest.limit ?? 0) * scale;
  return markup`${shapes}${y < 0 && markup`<path d="M0 ${y}h${clusterWidth - right}" stroke="var(--b1)" stroke-dasharray="5 3"/><text class="tick" x="${clusterWidth - right + 4}" y="${y + 4}">limit ${countText(busiest.limit!)}</text>`}`;
}
