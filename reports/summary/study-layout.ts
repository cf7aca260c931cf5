/** The layout of a study. */

import {
  formatMetric,
  getMetricLabel,
  isHigherBetter,
} from "../../properties/metrics/metric-labels.ts";
import { listAssumptionNotes } from "../../properties/outcome/assumed-values.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import { changedColumn, showDifferences } from "../../properties/outcome/run-scorecard.ts";
import {
  describeUniform,
  foldUniformColumns,
  type Scorecard,
} from "../../properties/outcome/scorecard.ts";
import { formatStudySetup } from "../../properties/outcome/setup-line.ts";
import type { Study, StudyPoint } from "../../properties/results/study-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { createBriefScorecard } from "../../properties/study/brief-scorecard.ts";
import { withServedLatencies } from "../../properties/study/served-latencies.ts";
import {
  abbreviateDetail,
  listStudyAnswers,
  sortByWorst,
  toneOrder,
} from "../../properties/study/study-outcome.ts";
import {
  formatRowName,
  listAnswerMetrics,
  listColumns,
} from "../../properties/study/study-scorecard.ts";
import {
  describeAnswer,
  describeAssumedDelay,
  formatCaseName,
  formatDifference,
  formatStatistic,
  isOnlyLatency,
  listAuthorNotes,
  omitRepeatedMetrics,
} from "../../properties/study/study-wording.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf, countText } from "../../sim/parts/text/number-text.ts";
import { resultWords } from "./expectation-rows.ts";
import { type ExpectationRow, listSetupLine, type ResultLayout, toNote } from "./layout.ts";
import { createSpreadLegend, listSpreadColumns } from "./spreads.ts";

export interface StudyLayoutOptions {
  /** The number of metrics that get a column in the main table. */
  readonly maxMetrics: number;
  /** A page has more rows and their spreads, and also lists expectations that were all met. */
  readonly isPage?: boolean;
  /** Defaults to `isPage`. */
  readonly hasSpreads?: boolean;
  /** Replaces the study's lead metrics, and shows their statistics. */
  readonly metrics?: readonly string[] | undefined;
  /** Shows all points, and the statistics of all lead metrics. */
  readonly verbose?: boolean | undefined;
  /** Rearranges the main table, which has one row for each of these points. */
  readonly groupRows?: (table: Scorecard, points: readonly StudyPoint[]) => Scorecard;
}

/** A longer table would bury the answer. `--verbose` lifts these limits. */
const maxPoints = { terminal: 16, page: 60 };
const maxListedValues = 6;

export function createStudyLayout(data: Study, options: StudyLayoutOptions) {
  const study = withServedLatencies(data);
  const { maxMetrics, isPage = false, hasSpreads = isPage, verbose } = options;
  const { points } = study;
  const metrics = (options.metrics ?? omitRepeatedMetrics(study.leadMetrics, points)).filter(
    (name) => points.some((point) => point.metrics[name]),
  );
  const columns = (options.metrics ? metrics : listAnswerMetrics(study)).slice(0, maxMetrics);
  const limit = maxPoints[isPage ? "page" : "terminal"];
  const kept = new Set(verbose ? points : rankPoints(study, metrics[0] ?? "").slice(0, limit));
  const shown = points.filter((each) => kept.has(each));
  // The cost has a column in any study of cases, but only leads one that asks about it.
  const spreadOrder = [...columns.filter((name) => name !== "firstMonthCost"), ...metrics];
  const spreads = hasSpreads ? listSpreadColumns(study, shown, spreadOrder) : [];
  // A comparison has its own groups.
  const caseAnswers = options.groupRows ? [] : listStudyAnswers(study);
  const changed = { heading: changedColumn.heading, cells: shown.map(changedColumn.describe) };
  const leading = [...(changed.cells.some(Boolean) ? [changed] : []), ...spreads];
  const whole = createBriefScorecard(study, shown, columns, leading, isPage);
  const named = [...leading, ...listColumns(study, columns).slice(0, columns.length)];
  const isNamed = (heading: string) => named.some((it) => heading.startsWith(it.heading));
  const shorten = () => {
    if (caseAnswers.length > 0) return showDifferences(whole, isNamed);
    // Two statistics make a cell wide, so the terminal has no room for a column that never changes.
    return isPage ? whole : foldUniformColumns(whole, (heading) => !isNamed(heading));
  };
  const table = {
    ...(verbose || options.groupRows ? whole : shorten()),
    ...(spreads.length > 0 && { legend: createSpreadLegend(spreads) }),
  };
  const scorecard = options.groupRows?.(table, shown) ?? table;
  const hasTable = scorecard.columns.length > scorecard.keyColumns!;
  const detail = verbose ? study.outcome.detail : abbreviateDetail(study);
  const assumed = describeAssumedDelay(study);
  const findings = describeAnswer(study, verbose ? Infinity : maxListedValues, verbose);
  // The values that meet the user's expectations are the answer.
  const isAnswer = points.some(({ expectation }) => expectation);
  const rows = listExpectationRows(study, isPage);
  // Without varied values, these findings only add up the rows.
  const repeatsRows = rows.length > 0 && Object.keys(study.vary).length === 0;
  // Without expectations, the effect of the varied values is what a page's reader asked for.
  const effects = [...(isAnswer ? [] : findings), detail && `${detail}.`];
  const opensWithEffects = isPage && !isAnswer && Object.keys(study.vary).length > 0;
  const notes = [
    ...(hasTable ? [] : describeUniform(scorecard.uniform)),
    ...(opensWithEffects ? [] : effects),
    ...(study.warnings ?? []).map((text) => `warning: ${text}`),
    (verbose ? metrics : columns).some((name) =>
      data.points.some((point) => point.metrics[name]?.served),
    ) && "The latency percentiles cover only the requests that were served.",
    ...listAuthorNotes(points),
    assumed && `The delay is ${assumed}.`,
    ...listAssumptionNotes(points.map((it) => ({ ...it, label: it.label ?? it.case }))),
    kept.size < points.length &&
      `Not shown: ${countOf(points.length - kept.size, "case")}. --verbose shows all.`,
  ];
  const layout = {
    caseAnswers,
    answer:
      isAnswer && !repeatsRows
        ? findings.map((each) => formatAnswer(each, points)).join(" ")
        : undefined,
    tables: [{ expectations: rows }, ...(hasTable ? [scorecard] : [])],
    lines: [
      ...listSetupLine(formatStudySetup(study)),
      ...notes.flatMap((text) => (text ? [toNote(text)] : [])),
    ],
  } satisfies ResultLayout;
  return {
    ...layout,
    scorecard,
    effects: opensWithEffects ? effects.map((text) => text?.replace(/\.?$/, ".")) : [],
    listStatistics: () => metrics.flatMap((it) => createStatistics(study, it)),
  };
}

/** The name of a case keeps its spelling at the start of the sentence. */
const formatAnswer = (text: string, points: readonly StudyPoint[]): string =>
  `${points.some((each) => formatCaseName(each, points)) ? text : capitalize(text)}.`;

/**
 * Each case has one row per expectation, which covers all varied values. The runs
 * that only another check failed get a row too, so that the table never shows only passes.
 */
function listExpectationRows(
  { points, columns }: Study,
  showsMet: boolean,
): readonly ExpectationRow[] {
  const subjects = points.filter(({ baseline }) => !baseline);
  const all = subjects.flatMap((point) => {
    const { expectation, expectations = [], runs } = point;
    const failed = columns[points.indexOf(point)]!.verdicts.filter((it) => it === "broken").length;
    const broken = Math.max(0, failed - (expectation?.broken ?? 0));
    const subject = expectation ? "other checks" : "checks";
    const others = { subject, isOther: true, holds: runs - broken, broken, unknown: 0 };
    const group = formatCaseName(point, subjects);
    return [...expectations, others].map((each) => ({ limit: undefined, group, ...each }));
  });
  if (!showsMet && !all.some(({ broken }) => broken)) return [];
  const isVaried = subjects.some(({ values }) => Object.keys(values).length > 0);
  return [...groupBy(all, ({ group }) => group).values()]
    .flatMap((own) => [...groupBy(own, ({ subject, limit }) => `${subject} ${limit}`).values()])
    .filter((same) => same.some((each) => !("isOther" in each) || each.broken > 0))
    .map((same) => {
      const { group, subject, limit } = same[0]!;
      const count = (verdict: Verdict) => same.reduce((sum, each) => sum + each[verdict], 0);
      const verdict = (["broken", "unknown"] as const).find(count) ?? "holds";
      const runs = countOf(
        count("holds") + count("broken") + count("unknown"),
        isVaried ? "run" : "seed",
      );
      const result = `${resultWords[verdict]} ${isVaried ? "in" : "on"} ${countText(count(verdict))} of ${runs}`;
      const isGuarantee = "isOther" in same[0]!;
      return {
        group: group || undefined,
        expectation: subject,
        limit,
        result,
        verdict,
        isGuarantee,
      };
    });
}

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

/** Shows a metric's distribution. The paired differences are means, so they have their own table. */
function createStatistics({ points }: Study, name: string): readonly Scorecard[] {
  const measured = points.filter(({ metrics }) => metrics[name]);
  const tabulate = (
    describe: (point: StudyPoint) => Record<string, string | false | undefined>,
  ) => {
    const texts = measured.map(describe);
    const columns = Object.keys(texts[0]!).filter((key) => texts.some((each) => each[key]));
    const rows = measured.map((point, row) => ({
      name: formatRowName(point, points),
      cells: columns.map((key) => ({ text: texts[row]![key] || "–" })),
    }));
    return { subject: getMetricLabel(name, undefined, points), columns, rows, notes: [] };
  };
  const tail = isHigherBetter(name) ? "p5" : "p95";
  const distribution = tabulate((point) => {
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
    return [distribution];
  const means = tabulate((point) => {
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
  return [distribution, means];
}
