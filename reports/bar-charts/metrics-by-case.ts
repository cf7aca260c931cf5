/** Bars that compare metrics. They are HTML, so that the browser wraps long names. */

import { findMetricRecord, isHarmfulValue } from "../../properties/metrics/metric-labels.ts";
import { lowerFirst } from "../../properties/outcome/findings.ts";
import { describeMeasure } from "../../properties/outcome/metric-columns.ts";
import type { Measure } from "../../properties/results/measure.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { type Markup, markup } from "../text/escape.ts";
import { type BarScale, createBarScales } from "./bar-scales.ts";

export interface MetricByCase {
  readonly name: string;
  readonly heading: string;
  /** One value per case, in order. Undefined if the case lacks the metric. A check has verdicts. */
  readonly values: readonly (Measure | Verdict | undefined)[];
}

export interface CaseRow {
  readonly label: string;
  /** A short note such as "control". */
  readonly tag?: string | undefined;
  /** True for the cases that the headline compares. */
  readonly isEmphasized?: boolean;
}

interface ComparisonChart {
  readonly id: string;
  readonly cases: readonly CaseRow[];
  readonly metrics: readonly MetricByCase[];
}

/** The height in pixels that the rows share, and the limits for one row. */
const rowsHeight = 440;
const minRowHeight = 24;
const maxRowHeight = 60;

const toMeasure = (value: Measure | Verdict | undefined): Measure | undefined =>
  typeof value === "object" && Number.isFinite(value.value) ? value : undefined;

/** Draws one row per case and one column per metric. A single case gets one row per metric. */
export function drawMetricsByCase({ id, cases, metrics }: ComparisonChart): Markup {
  const scales = createBarScales(
    metrics.map(({ values }) => values.map(toMeasure)),
    cases.flatMap(({ isEmphasized }, row) => (isEmphasized ? [row] : [])),
    { isStacked: cases.length === 1 },
  );
  const rowCount = cases.length === 1 ? metrics.length : cases.length;
  const rowHeight = Math.max(minRowHeight, Math.min(maxRowHeight, rowsHeight / rowCount));
  const drawTable = (content: Markup): Markup =>
    markup`<table class="metric-bars${rowHeight < 40 && " dense"}" id="${id}" style="--row:${Math.floor(rowHeight)}px">${content}</table>`;
  const headings = metrics.map(
    ({ heading }, column) => markup`${heading}${scales[column]!.isLog && " (log scale)"}`,
  );
  if (cases.length === 1) {
    const rows = metrics.map(
      (metric, column) =>
        markup`<tr><th scope="row">${headings[column]}</th><td>${drawBar(metric, 0, scales[column]!)}</td></tr>`,
    );
    return drawTable(markup`<tbody>${rows}</tbody>`);
  }
  const rows = cases.map(({ label, tag, isEmphasized }, row) => {
    const cells = metrics.map(
      (metric, column) =>
        markup`<td><span class="bar-heading">${headings[column]}</span>${drawBar(metric, row, scales[column]!)}</td>`,
    );
    return markup`<tr${isEmphasized && markup` class="emphasized"`}><th scope="row">${label}${tag && markup` <span class="case-tag">${tag}</span>`}</th>${cells}</tr>`;
  });
  return drawTable(
    markup`<thead><tr><th scope="col">case</th>${headings.map((heading) => markup`<th scope="col">${heading}</th>`)}</tr></thead><tbody>${rows}</tbody>`,
  );
}

const verdictWords: Readonly<Record<Verdict, string>> = {
  holds: "yes",
  broken: "no",
  unknown: "unknown",
};

function drawBar({ name, values }: MetricByCase, row: number, scale: BarScale): Markup {
  const value = values[row];
  if (typeof value === "string")
    return markup`<div class="bar-line"><b class="check-answer ${value}">${verdictWords[value]}</b></div>`;
  const measure = toMeasure(value);
  if (measure === undefined)
    return markup`<div class="bar-line"><span class="absent">not measured</span></div>`;
  const length = scale.getLength(measure.value);
  const hasShortfall = findMetricRecord(name)?.isSuccessShare && measure.value < 1;
  const isHarmful = isHarmfulValue(name, measure);
  const drawPart = (kind: string, share: number): Markup =>
    markup`<i class="${kind}" style="--length:${share.toFixed(3)}"></i>`;
  const bar = length > 0 && drawPart(length > 1 ? "amount clipped" : "amount", Math.min(length, 1));
  const shortfall = hasShortfall && drawPart("shortfall", scale.getLength(1) - length);
  return markup`<div class="bar-line${isHarmful && " harmful"}${isHarmful && findMetricRecord(name)?.isDamage && " broken"}">${bar}${shortfall}<b>${lowerFirst(describeMeasure(name, measure).text)}</b></div>`;
}
