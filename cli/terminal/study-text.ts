/** The terminal text of a study. With its outcome, it takes at most 26 lines of 100 columns. */

import { getMetricLabel, isHigherBetter } from "../../properties/metrics/metric-labels.ts";
import { countOf } from "../../properties/outcome/number-text.ts";
import { toneColors, toneSymbols } from "../../properties/outcome/outcome.ts";
import { sortByWorst, summarizeOutcome, toneOrder } from "../../properties/study/study-outcome.ts";
import type { FormatReplay, Study, StudyPoint } from "../../properties/study/study-types.ts";
import {
  describeAnswer,
  describeAssumedDelay,
  formatCaseName,
  formatDifference,
  formatStatistic,
  isOnlyLatency,
  omitRepeatedMetrics,
} from "../../properties/study/study-wording.ts";
import { printable } from "./printable.ts";
import { labelFirst, type Paint, renderFields, renderParagraph } from "./terminal.ts";

interface StudyTextOptions {
  readonly paint: Paint;
  readonly width: number;
  readonly formatReplay: FormatReplay;
  /** Replaces the study's lead metrics. */
  readonly metrics?: readonly string[] | undefined;
  /** Shows all lead metrics of all points. */
  readonly verbose?: boolean | undefined;
  /** The available lines, without those of the outcome. */
  readonly maxLines?: number | undefined;
}

/** The line is not wrapped, so that a script can select it by its prefix. */
export function renderStudyOutcome({ outcome }: Pick<Study, "outcome">, paint: Paint): string {
  const text = `${toneSymbols[outcome.tone]} ${printable(outcome.label)}`;
  return `outcome: ${paint.verdict[toneColors[outcome.tone]](paint.bold(text))}\n`;
}

/** Renders the distributions, the result of `expect` and the command that replays the worst run. */
export function renderStudy(study: Study, options: StudyTextOptions): string {
  const { paint, width, formatReplay, verbose, maxLines } = options;
  const { points, worst } = study;
  const assumed = describeAssumedDelay(study);
  const footer =
    (assumed ? `delay: ${assumed}\n` : "") +
    renderAnswer(study, width, verbose ? Infinity : 12) +
    (worst ? `worst seed: ${printable(formatReplay(points[worst.point]!, worst.seed))}\n` : "");
  const scenarios = [...new Set(points.map(({ scenario }) => scenario))];
  const total = maxLines ?? 26 - countLines(renderStudyOutcome(study, paint), width);
  const room = total - countLines(footer, width);
  for (let rows = verbose ? Infinity : room; ; rows -= 1) {
    const layouts =
      scenarios.length > 1
        ? [renderScenarios(study, scenarios, rows, width)]
        : renderMetrics(study, rows, options);
    const text = layouts.find((each) => verbose || rows <= 3 || each.split("\n").length <= room);
    if (text !== undefined) return `${text && `${text}\n`}${footer}`;
  }
}

/** Shortens the lists of values until the answer fits into six lines. */
function renderAnswer(study: Study, width: number, limit: number): string {
  const answer = describeAnswer(study, limit);
  const text = answer?.lines.length
    ? renderFields(labelFirst(answer.title, answer.lines), width)
    : "";
  const fits = limit === Infinity || limit === 1 || countLines(text, width) <= 6;
  return fits ? text : renderAnswer(study, width, limit - 1);
}

const countLines = (text: string, width: number): number =>
  text.split("\n").reduce((sum, line) => sum + Math.ceil(line.length / width), 0);

const describeOmitted = (what: string): string => `Not shown: ${what}. --verbose shows all.`;

function renderScenarios({ points }: Study, names: string[], rows: number, width: number): string {
  const fields = names
    .map((name) => ({ name, ...summarizeOutcome(points, name).outcome }))
    .sort((one, other) => toneOrder.indexOf(one.tone) - toneOrder.indexOf(other.tone))
    .map(({ name, tone, label }) => [name, `${toneSymbols[tone]} ${label}`] as const);
  const omitted = names.length - rows;
  const note = omitted > 0 ? `${describeOmitted(countOf(omitted, "scenario"))}\n` : "";
  return renderFields(fields.slice(0, rows), width) + note;
}

/**
 * One point has a row for each metric. Several points have a group of rows for each metric.
 * Returns the possible layouts, starting with the fullest.
 */
function renderMetrics(study: Study, maxRows: number, options: StudyTextOptions): string[] {
  const { paint, width } = options;
  const all = study.points.filter(({ baseline }) => !baseline);
  const measured = (options.metrics ?? omitRepeatedMetrics(study.leadMetrics, all)).filter((name) =>
    all.some(({ metrics }) => metrics[name]),
  );
  if (measured.length === 0) return [""];
  const isGrouped = all.length > 1;
  const maxRuns = Math.max(...all.map(({ runs }) => runs));
  const names = measured.slice(0, Math.max(1, maxRows / (isGrouped ? all.length + 1 : 1)));
  const ranked = sortByWorst(all, names[0]!);
  const first = [all[0], study.points[study.worst?.point ?? 0], ranked[0], ranked.at(-1)];
  // A difference cannot be read without the row that it refers to.
  const wanted = [...first, ...ranked, ...all].flatMap((each) =>
    each ? [study.points[each.reference ?? -1] ?? each, each] : [],
  );
  const kept = [...new Set(wanted)].slice(0, maxRows - 1);
  const points = all.filter((each) => kept.includes(each));
  const varied = Object.keys(study.vary);
  const getName = (point: StudyPoint): string =>
    [formatCaseName(point, all), ...varied.map((name) => point.values[name])]
      .filter(Boolean)
      .join(", ") + (point.isControl ? " (control)" : "");
  const rows = names.flatMap((name) => [
    ...(isGrouped
      ? [
          [
            getMetricLabel(name, undefined, all) +
              (varied.length > 0 ? `, by ${varied.join(", ")}` : ""),
          ],
        ]
      : []),
    ...points.map((point) => {
      const count = point.metrics[name]?.count ?? point.runs;
      const label = isGrouped ? `  ${getName(point)}` : getMetricLabel(name, undefined, all);
      const scope = count < maxRuns ? ` (${countOf(count, "seed")})` : "";
      return [label + scope, ...listCells(study, point, name)];
    }),
  ]);
  const hasSameReference = points.every(({ reference = 0 }) => reference === 0);
  const reference = `vs. first ${hasSameReference ? "row" : "value"}`;
  const head = [
    "",
    "median",
    "p95",
    maxRuns > 1 ? "worst" : "value",
    "seed",
    reference,
    "no-fault median",
    "added by faults",
  ];
  const omitted = [
    points.length < all.length && countOf(all.length - points.length, "case"),
    names.length < measured.length && countOf(measured.length - names.length, "metric"),
  ].filter(Boolean);
  const has = (column: number) => rows.some((row) => row[column]);
  const notes = [
    (has(5) || has(7)) && "Differences are means, paired by seed, with 95 % confidence intervals.",
    points.some(({ metrics }) => names.some((name) => metrics[name]?.lowerBounds)) &&
      "≥ marks a lower bound.",
  ].filter(Boolean);
  const lines = [notes.join(" "), omitted.length > 0 ? describeOmitted(omitted.join(" and ")) : ""];
  const footnotes = lines.map((line) => line && renderParagraph(line, width, paint.dim));
  const table = alignRows(head, rows, options);
  // The rows of the first two metrics matter more than the footnotes.
  const isEssential = names.length <= 2 && points.length === all.length;
  return [table + footnotes.join(""), ...(isEssential ? [table + footnotes[1], table] : [])];
}

function listCells({ points }: Study, point: StudyPoint, name: string): string[] {
  const metric = point.metrics[name];
  if (metric === undefined) return ["", "", "–"];
  const [reference, baseline] = [points[point.reference ?? -1], points[point.withoutFaults ?? -1]];
  const hasNoOutage = isOnlyLatency(point, name, "worst");
  const compare = (other: StudyPoint | undefined, estimate = metric.difference): string =>
    !other || !estimate || (hasNoOutage && isOnlyLatency(other, name, "worst"))
      ? ""
      : formatDifference(name, metric.unit, estimate, !!baseline && points.length > 2);
  const tail = isHigherBetter(name)
    ? `${formatStatistic(point, name, "p5")} (p5)`
    : formatStatistic(point, name, "p95");
  return [
    metric.count < 3 ? "" : formatStatistic(point, name, "p50"),
    metric.p95 === undefined ? "" : tail,
    formatStatistic(point, name, "worst"),
    hasNoOutage || metric.min === metric.max ? "" : String(metric.worstSeed),
    compare(reference),
    baseline ? formatStatistic(baseline, name, "p50") : "",
    metric.addedByFaults ? compare(baseline, metric.addedByFaults) : "",
  ];
}

/** Omits empty columns, and minor ones that do not fit. A long label gets a line of its own. */
function alignRows(head: string[], rows: string[][], { paint, width }: StudyTextOptions): string {
  const widths = head.map((title, column) => {
    const widest = Math.max(...rows.map((row) => (row.length > 1 && row[column]?.length) || 0));
    return widest && Math.max(widest, title.length) + 2;
  });
  const getExcess = () => widths.reduce((sum, each) => sum + each) - 2 - width;
  for (const column of [4, 6, 2, 5])
    if (getExcess() > Math.max(0, widths[0]! - (column === 5 ? 2 : 30))) widths[column] = 0;
  widths[0] = Math.max(2, widths[0]! - Math.max(0, getExcess()));
  const align = ([label = "", ...cells]: string[]): string => {
    const values = cells.map((cell, index) =>
      widths[index + 1] ? printable(cell).padEnd(widths[index + 1]!) : "",
    );
    const start =
      label.length + 2 > widths[0]!
        ? `${printable(label)}\n${" ".repeat(widths[0]!)}`
        : printable(label);
    return (start.padEnd(widths[0]!) + values.join("")).trimEnd();
  };
  return `${[paint.dim(align(head)), ...rows.map(align)].join("\n")}\n`;
}
