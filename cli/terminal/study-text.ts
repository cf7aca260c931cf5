/** The terminal text of a study. With its outcome, it takes at most 26 lines of 100 columns. */

import {
  formatMetric,
  getMetricLabel,
  isHigherBetter,
} from "../../properties/metrics/metric-labels.ts";
import { toneColors } from "../../properties/outcome/outcome.ts";
import type { FormatReplay, Study, StudyPoint } from "../../properties/results/study-result.ts";
import { withServedLatencies } from "../../properties/study/served-latencies.ts";
import { sortByWorst, toneOrder } from "../../properties/study/study-outcome.ts";
import {
  createStudyScorecard,
  formatRowName,
  listAnswerMetrics,
} from "../../properties/study/study-scorecard.ts";
import {
  describeAnswer,
  describeAssumedDelay,
  formatDifference,
  formatStatistic,
  formatStudyOutcome,
  isOnlyLatency,
  omitRepeatedMetrics,
} from "../../properties/study/study-wording.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { printable } from "./printable.ts";
import { renderScorecardText } from "./scorecard-text.ts";
import { labelFirst, type Paint, renderFields, renderParagraph } from "./terminal.ts";

interface StudyTextOptions {
  readonly paint: Paint;
  readonly width: number;
  readonly formatReplay: FormatReplay;
  /** Replaces the study's lead metrics, and shows their statistics. */
  readonly metrics?: readonly string[] | undefined;
  /** Shows all points, and the statistics of all lead metrics. */
  readonly verbose?: boolean | undefined;
  /** The available lines, without those of the outcome. */
  readonly maxLines?: number | undefined;
}

/** The line is not wrapped, so that a script can select it by its prefix. */
export function renderStudyOutcome({ outcome }: Pick<Study, "outcome">, paint: Paint): string {
  const text = printable(formatStudyOutcome(outcome));
  return `outcome: ${paint.verdict[toneColors[outcome.tone]](paint.bold(text))}\n`;
}

/** Renders the scorecard, the result of `expect` and the command that replays the worst run. */
export function renderStudy(data: Study, options: StudyTextOptions): string {
  const study = withServedLatencies(data);
  const { paint, width, formatReplay, verbose, maxLines } = options;
  const { points, worst } = study;
  const assumed = describeAssumedDelay(study);
  const hasSeeds = points.some(({ runs }) => runs > 1);
  const title = hasSeeds ? "worst seed" : "full report";
  const footer =
    (study.warnings ?? [])
      .map((text) => renderParagraph(`warning: ${text}`, width, paint.verdict.unknown))
      .join("") +
    (assumed ? `delay: ${assumed}\n` : "") +
    renderAnswer(study, width, verbose ? Infinity : 12) +
    (worst ? `${title}: ${printable(formatReplay(points[worst.point]!, worst.seed))}\n` : "");
  const metrics = (options.metrics ?? omitRepeatedMetrics(study.leadMetrics, points)).filter(
    (name) => points.some((point) => point.metrics[name]),
  );
  const statistics = (verbose || options.metrics ? metrics : [])
    .map((name) => renderStatistics(study, name, options))
    .join("");
  const ranked = rankPoints(study, metrics[0] ?? "");
  // A median and a worst value take about 20 columns, and so does a name.
  const limit = Math.max(1, Math.floor(width / 22) - 1);
  const columns = (options.metrics ? metrics : listAnswerMetrics(study)).slice(0, limit);
  const total = maxLines ?? 26 - countLines(renderStudyOutcome(study, paint), width);
  const room = total - countLines(footer, width);
  const renderTable = (count: number, maxColumns = Infinity) => {
    const kept = new Set(ranked.slice(0, count));
    const shown = points.filter((each) => kept.has(each));
    const scorecard = createStudyScorecard(study, shown, columns);
    if (scorecard.columns.length === 0) return "";
    const headings = scorecard.columns.slice(0, maxColumns);
    const omitted = [
      count < points.length && countOf(points.length - count, "case"),
      maxColumns < scorecard.columns.length &&
        countOf(scorecard.columns.length - maxColumns, "column"),
    ].filter(Boolean);
    const note =
      omitted.length > 0 ? `Not shown: ${omitted.join(" and ")}. --verbose shows all.` : "";
    return `${renderScorecardText({ ...scorecard, columns: headings }, paint, width)}${note && renderParagraph(note, width, paint.dim)}\n`;
  };
  const fits = (text: string) => verbose || text.split("\n").length - 1 <= room;
  // Fewer columns wrap less, which leaves room for more rows.
  let count = verbose ? points.length : Math.max(2, Math.min(room, points.length));
  let table = renderTable(count);
  for (; !fits(table) && count >= 2; count--) {
    table = renderTable(count, limit);
    if (!fits(table) && limit > 2) table = renderTable(count, 2);
  }
  return table + statistics + footer;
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

/** Orders the points for a table that cannot show them all. A row needs the one it is compared with. */
function rankPoints({ points, worst }: Study, metric: string): StudyPoint[] {
  const all = points.filter(({ baseline }) => !baseline);
  const byMetric = sortByWorst(all, metric);
  const rank = ({ findings, isControl }: StudyPoint) =>
    toneOrder.indexOf((!isControl && findings?.[0]?.tone) || "good");
  const byTone = [...byMetric, ...all].sort((one, other) => rank(one) - rank(other));
  const wanted = [points[worst?.point ?? 0], byMetric.at(-1), ...byTone].flatMap((each) =>
    each ? [points[each.reference ?? -1] ?? each, each] : [],
  );
  return [...new Set([...wanted, ...points])];
}

/** Renders a metric's distribution. The paired differences are means, so they have their own table. */
function renderStatistics({ points }: Study, name: string, options: StudyTextOptions): string {
  const measured = points.filter(({ metrics }) => metrics[name]);
  const render = (describe: (point: StudyPoint) => Record<string, string | false | undefined>) => {
    const texts = measured.map(describe);
    const columns = Object.keys(texts[0]!).filter((key) => texts.some((each) => each[key]));
    const rows = measured.map((point, row) => ({
      name: formatRowName(point, points),
      cells: columns.map((key) => ({ text: texts[row]![key] || "–" })),
    }));
    const scorecard = {
      subject: getMetricLabel(name, undefined, points),
      columns,
      rows,
      notes: [],
    };
    // A narrower table would leave out statistics that the user asked for.
    return `${renderScorecardText(scorecard, options.paint, Math.max(options.width, 80))}\n`;
  };
  const tail = isHigherBetter(name) ? "p5" : "p95";
  const distribution = render((point) => {
    const { count, p95, min, max, worstSeed } = point.metrics[name]!;
    return {
      value: count === 1 && formatStatistic(point, name, "worst"),
      median: count > 1 && formatStatistic(point, name, "p50"),
      [tail]: p95 !== undefined && formatStatistic(point, name, tail),
      worst: count > 1 && formatStatistic(point, name, "worst"),
      seed: min < max && !isOnlyLatency(point, name, "worst") && String(worstSeed),
    };
  });
  if (!measured.some(({ metrics }) => metrics[name]!.difference ?? metrics[name]!.addedByFaults))
    return distribution;
  const means = render((point) => {
    const { unit, interval, lowerBounds, difference, addedByFaults } = point.metrics[name]!;
    const isNone = (each = point) => isOnlyLatency(each, name, "worst");
    const compare = (estimate: typeof difference, other = -1) =>
      !(isNone() && isNone(points[other])) && estimate && formatDifference(name, unit, estimate);
    const mean = interval && formatMetric(name, { value: interval.mean, unit });
    return {
      mean: isNone() ? "none seen" : mean && (lowerBounds ? "at least " : "") + mean,
      "vs. first (95 % CI)": compare(difference, point.reference),
      "added by faults (95 % CI)": compare(addedByFaults, point.withoutFaults),
    };
  });
  return distribution + means;
}
