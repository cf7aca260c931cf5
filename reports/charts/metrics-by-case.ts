/** Bar chart that compares the scenario's headline metrics across cases. */

import { valueText } from "../../properties/number-text.ts";
import type { Measure } from "../../properties/property.ts";
import { chartWidth, plotRight, renderChartSvg } from "../drawing/frame.ts";
import { estimateTextWidth, fitText } from "../drawing/text-fit.ts";
import { type Markup, markup } from "../escape.ts";

export interface MetricByCase {
  readonly name: string;
  /** The human-readable label of the metric. */
  readonly heading: string;
  /** One value per case, in order. Undefined if the case did not measure the metric. */
  readonly values: readonly (Measure | undefined)[];
}

interface ComparisonChart {
  readonly id: string;
  readonly cases: readonly string[];
  /** The metrics to compare, drawn side by side. At most three fit. */
  readonly figures: readonly MetricByCase[];
}

const top = 26;
const rowHeight = 24;
const barHeight = 14;
const namesWidth = 300;
const gap = 28;

export function drawMetricsByCase({ id, cases, figures }: ComparisonChart): Markup {
  const width = (plotRight - namesWidth - gap * (figures.length - 1)) / figures.length;
  return renderChartSvg({
    id,
    title: "How do the cases differ?",
    about: `${figures.map(({ heading }) => heading).join("; ")}: one bar per case.`,
    height: top + cases.length * rowHeight + 4,
    body: [
      cases.map((name, row) => {
        const y = top + row * rowHeight;
        return markup`<path class="grid" d="M0 ${y + rowHeight - 2}H${chartWidth}"/><text class="lane-name" x="0" y="${y + barHeight}">${fitText(name, namesWidth - 12)}</text>`;
      }),
      figures.map((metric, column) => drawBars(metric, namesWidth + column * (width + gap), width)),
    ],
  });
}

function drawBars({ name, heading, values }: MetricByCase, left: number, width: number): Markup {
  const texts = values.map((value) => (value === undefined ? "–" : valueText(name, value)));
  const maxBarLength = width - Math.max(...texts.map(estimateTextWidth)) - 10;
  const maxValue = Math.max(...values.map((each) => toBarValue(each)));
  return markup`<text class="panel-name" x="${left}" y="14">${fitText(heading, width)}</text>${values.map(
    (value, row) => {
      const y = top + row * rowHeight;
      const length = maxValue === 0 ? 0 : (toBarValue(value) / maxValue) * maxBarLength;
      return markup`${length > 0 && markup`<rect class="ok fill" x="${left}" y="${y + 3}" width="${Math.max(length, 1)}" height="${barHeight}"/>`}<text class="tick" x="${left + length + (length > 0 ? 6 : 0)}" y="${y + barHeight}">${texts[row]}</text>`;
    },
  )}
`;
}

const toBarValue = (measure: Measure | undefined): number =>
  measure !== undefined && Number.isFinite(measure.value) ? Math.max(measure.value, 0) : 0;
