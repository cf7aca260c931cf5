/** The layout of a property test: its expectations with their margins, its outcome, and its draws. */

import { getBounds } from "../../properties/metrics/bounds.ts";
import { measureText } from "../../properties/metrics/measure-text.ts";
import { quantile } from "../../properties/metrics/quantile.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import type { Scorecard, ScorecardCell, ScorecardRow } from "../../properties/outcome/scorecard.ts";
import type {
  ComparedRun,
  ExpectationSummary,
  PropertyReport,
} from "../../properties/results/property-report.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { findClosestLimit } from "../../properties/study/expectation-margins.ts";
import {
  countOf,
  countText,
  noBreak,
  plainText,
  trimZeros,
} from "../../sim/parts/text/number-text.ts";
import { findMax } from "../statistics/collections.ts";
import { listSetupLine, type ResultLayout, toNote } from "./layout.ts";
import { createSpreadLegend, drawSpread } from "./spreads.ts";
import { createStudyLayout } from "./study-layout.ts";

/** What the index of a suite says about one property. */
export interface PropertySummary {
  readonly title: string;
  readonly verdict: Verdict;
  readonly result: string;
  /** Why the test did not pass, unless `closest` shows that. */
  readonly reason?: string | undefined;
  /** The limit that came closest to failing. */
  readonly closest?: Readonly<Record<"expectation" | "worst" | "margin", string>> | undefined;
}

function formatValue({ compared: { measure } }: ComparedRun, value: number): string {
  const { unit } = measure;
  if (value === 0) return "0";
  return unit === "ratio"
    ? trimZeros(plainText(value))
    : measureText({ value, unit: unit.replace(/^share .*/, "share") });
}

function formatMeasured(run: ComparedRun): string {
  const { measure } = run.compared;
  return (
    run.measured ??
    (measure.lower === undefined ? formatValue(run, measure.value) : measureText(measure))
  );
}

/** The margin is that of the bound which is nearer to the limit, so the worst value shows both. */
function formatWorst(run: ComparedRun): string {
  const { lower, upper } = getBounds(run.compared.measure);
  const [low, high] = [lower, upper].map((bound) => formatValue(run, bound));
  if (low === high || !Number.isFinite(upper) || run.verdict === "broken")
    return formatMeasured(run);
  return `${low} to ${high}`;
}

/** The charts show the latency of served requests, but a limit also counts the others. */
function describeServedLatency(run: ComparedRun): string | undefined {
  const { measure, metric = "" } = run.compared;
  return /Latency/.test(metric) && getBounds(measure).lower > measure.value
    ? `served requests: ${formatValue(run, measure.value)}`
    : undefined;
}

function formatLimit(run: ComparedRun): string {
  const { atLeast, atMost } = run.compared;
  const sides = [
    atLeast === undefined ? [] : `at least ${formatValue(run, atLeast)}`,
    atMost === undefined ? [] : `at most ${formatValue(run, atMost)}`,
  ];
  return run.limit ?? sides.flat().join(" and ");
}

function formatMargin(run: ComparedRun): string {
  const { margin, verdict, compared } = run;
  if (verdict === "unknown") return "unknown";
  if (margin === 0) return compared.atMost === 0 ? "none occurred" : "at the limit";
  const size = Math.abs(margin);
  const text = compared.measure.unit.startsWith("share")
    ? measureText({ value: Number((100 * size).toPrecision(3)), unit: "percentage points" })
    : formatValue(run, size);
  return verdict === "broken" ? `missed by ${text}` : `${text} to spare`;
}

const hasDrawnLimit = ({ runs }: ExpectationSummary): boolean =>
  runs.some(
    ({ compared }) =>
      compared.atLeast !== runs[0]!.compared.atLeast ||
      compared.atMost !== runs[0]!.compared.atMost,
  );

/** A ratio's subject already states its limit. */
function nameExpectation(each: ExpectationSummary, worst = each.runs.at(-1)): string {
  const limit = worst?.limit ? ` ${worst.limit}` : "";
  return each.subject + limit + (each.expectsFailure ? " is violated" : "");
}

/** A limit that differs by draw is at the same place for all of them. */
function drawRuns(expectation: ExpectationSummary, median: ComparedRun): ScorecardCell["picture"] {
  const { runs } = expectation;
  const { measure, atLeast, atMost } = median.compared;
  if (hasDrawnLimit(expectation)) {
    const toShare = ({ relativeMargin }: ComparedRun) => 1 - Math.max(relativeMargin, -1);
    const format = (share: number) => `${Math.round(100 * share)} % of the limit`;
    return drawSpread({ values: runs.map(toShare), median: toShare(median), limits: [1], format });
  }
  if (runs.every(({ margin }) => margin === 0)) return undefined;
  const uppers = runs
    .map(({ compared }) => compared.measure.upper)
    .filter((it) => it !== undefined);
  return drawSpread({
    values: runs.map(({ compared }) => compared.measure.value),
    median: measure.value,
    limits: [atLeast ?? [], atMost ?? []].flat(),
    upperBound:
      uppers.length > 0 ? findMax(uppers.map((it) => it ?? Number.POSITIVE_INFINITY)) : undefined,
    isShare: measure.unit.startsWith("share"),
    format: (value) => formatValue(median, value),
  });
}

function describeResult(expectation: ExpectationSummary): ScorecardCell {
  const { counts, expectsFailure, isGuaranteed, runs } = expectation;
  const total = countText(counts.holds + counts.broken + counts.unknown);
  const on = (count: number) => ["on", countText(count), "of", total].join(noBreak);
  if (expectsFailure)
    return {
      ...(counts.broken === 0 && { tone: "unknown" }),
      text: `failed as predicted ${on(counts.broken)}`,
      detail: "one failure is enough",
    };
  if (expectation.isBuiltIn) return { tone: "bad", text: "failed", detail: "a built-in check" };
  if (counts.broken > 0) return { tone: "bad", text: `failed ${on(counts.broken)}` };
  if (counts.unknown > 0) return { tone: "unknown", text: `? unknown ${on(counts.unknown)}` };
  const detail = isGuaranteed || runs.length > 0 ? undefined : "not guaranteed";
  return { text: ["✔", "met", on(counts.holds)].join(noBreak), detail };
}

function listFigures(expectation: ExpectationSummary): readonly (ScorecardCell | undefined)[] {
  const { runs, expectsFailure } = expectation;
  const worst = runs.at(-1);
  if (worst === undefined) return Array(6).fill(undefined);
  const select = (sorted: readonly ComparedRun[], share: number) =>
    sorted[quantile([...sorted.keys()], share)]!;
  const isDrawn = hasDrawnLimit(expectation);
  const ordered = isDrawn
    ? runs
    : runs.toSorted((one, other) => one.compared.measure.value - other.compared.measure.value);
  const median = select(ordered, 0.5);
  return [
    isDrawn
      ? { text: "varies", detail: "ranked by the share of the limit" }
      : { text: formatLimit(worst) },
    ...[median, select(runs, 0.95), worst].map((run) => ({
      text: run === worst ? formatWorst(run) : formatMeasured(run),
      detail: isDrawn ? `limit: ${formatLimit(run)}` : describeServedLatency(run),
    })),
    expectsFailure ? undefined : { text: formatMargin(worst) },
    { text: "", picture: drawRuns(expectation, median) },
  ];
}

function createExpectationTable({ expectations, noun }: PropertyReport): Scorecard {
  const hasGroups = expectations.some(({ group }) => group !== expectations[0]!.group);
  const hasFigures = expectations.some(({ runs }) => runs.length > 0);
  const rows = expectations.map((each, index): ScorecardRow => {
    const isFirst = hasGroups && each.group !== expectations[index - 1]?.group;
    return {
      name: each.subject,
      cells: [...(hasFigures ? listFigures(each) : []), describeResult(each)],
      ...(isFirst && { group: { name: each.group } }),
    };
  });
  const figures = ["Limit", "Median", "p95", "Worst", "Margin", `Each ${noun}`];
  return {
    subject: "Expectation",
    columns: [...(hasFigures ? figures : []), "Result"],
    rows,
    notes: [],
    hasOwnAxes: true,
    ...(hasFigures && { legend: createSpreadLegend(rows, noun) }),
  };
}

const isStatedElsewhere = (path: string): boolean =>
  /^(number of )?((cases\.)?expect|question|cases(\.name)?$)/.test(path);

function createDrawnTable({ drawn, runs, noun, verdict, shown }: PropertyReport): Scorecard {
  const varied = noun === "draw" ? "What was drawn" : "What varied";
  const isOnly = runs === 1;
  const only = verdict === "broken" && shown ? capitalize(shown.name) : `The only ${noun}`;
  return {
    subject: isOnly ? only : varied,
    columns: isOnly ? ["Values"] : ["Values", `${capitalize(noun)}s`],
    rows: drawn
      .filter(({ path, isConstant }) => !isConstant && !(isOnly && isStatedElsewhere(path)))
      .map(({ path, values, runs: count }) => {
        const share = { text: [countText(count), "of", countText(runs)].join(noBreak) };
        return { name: path, cells: isOnly ? [{ text: values }] : [{ text: values }, share] };
      }),
    notes: [],
  };
}

function describeConstants({ drawn, noun }: PropertyReport): readonly string[] {
  const values = drawn
    .filter(({ path, isConstant }) => isConstant && !isStatedElsewhere(path))
    .map(({ path, values }) => `${path}: ${values}`);
  const hasSeed = drawn.some(({ path }) => path === "seed");
  return [
    values.length > 0 ? `the same in every ${noun}: ${values.join("; ")}` : [],
    hasSeed ? [] : "each draw has its own seed, which decides the requests, delays and timeouts",
  ].flat();
}

export function createPropertyLayout(report: PropertyReport): ResultLayout {
  const { study, setup, notes, runs } = report;
  if (runs === 0) return { lines: notes.map(toNote) };
  const outcome = createStudyLayout(study, { isPage: true, maxMetrics: 0, hasSpreads: false });
  const tables = [createExpectationTable(report), createDrawnTable(report), outcome.scorecard];
  return {
    tables: tables.filter(({ rows, columns }) => rows.length > 0 && columns.length > 0),
    lines: [
      ...listSetupLine(setup),
      ...[...describeConstants(report), ...notes].map(toNote),
      ...outcome.lines.filter(([label]) => label === "note"),
    ],
  };
}

/** More expectations than this are only counted in a title. */
const maxInTitle = 3;

/** A Region, such as eu-west-1, keeps its spelling. */
const startsWithName = (text: string): boolean => /^\S*\d/.test(text);

function createTitle({ question, expectations, study }: PropertyReport): string {
  const names = [
    ...new Set(
      expectations
        .filter(({ isBuiltIn }) => !isBuiltIn)
        .map((it) => (hasDrawnLimit(it) ? `${it.subject} within its limit` : nameExpectation(it))),
    ),
  ];
  const systems = [...new Set(study.points.map((it) => it.label ?? it.case))];
  const subject =
    names.length > maxInTitle ? countOf(names.length, "expectation") : names.join("; ");
  const scope = systems.length > maxInTitle ? countOf(systems.length, "case") : systems.join(", ");
  return (
    question ||
    (startsWithName(subject) ? subject : capitalize(subject || "the system's guarantees")) +
      (scope && ` (${scope})`)
  );
}

export function summarizeForSuite(
  report: PropertyReport,
  title = createTitle(report),
): PropertySummary {
  const { verdict, runs, noun, expectations } = report;
  const closest = findClosestLimit(expectations);
  // A limit that was met does not explain a failure.
  const isExplained = verdict === "holds" || closest?.runs.at(-1)?.verdict === verdict;
  const worst = closest?.runs.at(-1);
  const hasGroups = expectations.some(({ group }) => group !== closest?.group);
  const results = {
    holds: `held on ${runs === 1 ? "" : "all "}${countOf(runs, noun)}`,
    broken:
      runs > 1
        ? `failed after ${countOf(runs - 1, `passing ${noun}`)}`
        : `failed on its first ${noun}`,
    unknown: `no verdict after ${countOf(runs, noun)}`,
  };
  return {
    title,
    verdict,
    result: results[verdict],
    reason: isExplained ? undefined : report.failure?.split("\n")[0],
    closest: closest &&
      worst && {
        expectation: nameExpectation(closest) + (hasGroups ? ` (${closest.group})` : ""),
        worst: formatWorst(worst),
        margin: formatMargin(worst),
      },
  };
}
