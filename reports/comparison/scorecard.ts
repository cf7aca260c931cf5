/** Summarizes a comparison as a table of the availability, consistency and loss of each database. */

import { getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { locateSides } from "../../properties/outcome/availability-cells.ts";
import { formatTradeOff, withCapLabel } from "../../properties/outcome/cap.ts";
import {
  describeCap,
  listStandardColumns,
  standardColumns,
} from "../../properties/outcome/case-cells.ts";
import { describeCaseOutcome, describeEarlyStop } from "../../properties/outcome/case-outcome.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import {
  isProblem,
  type Scorecard,
  type ScorecardCell,
  type ScorecardColumn,
} from "../../properties/outcome/scorecard.ts";
import { isDueToThrottling, listUnserved } from "../../properties/outcome/unserved-text.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison.ts";
import type { MeasuredCase } from "../../properties/results/run-result.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { describeMissingFeatures } from "./column-text.ts";
import { formatSystemMetric } from "./metric-text.ts";

interface ComparisonScorecard extends Scorecard {
  readonly headline: string;
  /** Those of the notes that do not locate the sides of a network partition. */
  readonly warnings: readonly string[];
}

/** Has the cells of `run`, and the share that each database served within one common deadline. */
export function createScorecard({ systems, deadline }: Comparison): ComparisonScorecard {
  const compared = systems.filter((each) => explainAbsence(each) === undefined);
  const results = compared.map(({ result }) => result!);
  const columns = listStandardColumns(results);
  // Without request counts, only the metrics show throttling and lag.
  const fallbacks = results.some(({ facts }) => !facts.requests)
    ? ["throttledRequestShare", "indexLagP50"]
    : [];
  const metrics = ["availability", ...fallbacks].filter((name) =>
    compared.some((system) => formatSystemMetric(system, name)),
  );
  const labels = metrics.map((name) =>
    getMetricLabel(name, undefined, [{ deadline: deadline * 1_000 }]),
  );
  const warnings = [
    ...(columns.includes(standardColumns.throttling)
      ? ["Throttling is not an outage, and only DynamoDB has capacity limits."]
      : []),
    ...listMissingFeatures(compared),
    ...new Set(compared.flatMap(describeAssumption)),
  ];
  return {
    headline: writeHeadline(compared),
    subject: "Database",
    columns: [...columns.map(({ heading }) => heading), ...labels.map(capitalize)],
    rows: systems.map((system) => {
      const result = results[compared.indexOf(system)];
      const values = metrics.map((name) => result && formatSystemMetric(system, name));
      const violations = result && describeCaseOutcome(result).otherViolations;
      return {
        name: withCapLabel(system.name, result && describeCap(result)),
        detail: [describeSettings(system), violations?.text].filter(Boolean).join("; "),
        cells: [
          ...columns.map((each) => result && markAssumption(each.describe(result), each, system)),
          ...values.map((text) => (text === undefined ? undefined : { text })),
        ],
        isMarked: result !== undefined && describeCaseOutcome(result).tone === "bad",
        absence: explainAbsence(system),
      };
    }),
    notes: [...locateSides(results), ...warnings],
    warnings,
  };
}

export const explainAbsence = ({ notComparable, result }: ComparedSystem): string | undefined =>
  notComparable ? `Not compared, because ${notComparable}` : result && describeEarlyStop(result);

/** True if the column's violation disappears when an assumed setting changes. */
export function dependsOnAssumption(
  { control, checks }: ComparedSystem,
  column: ScorecardColumn<MeasuredCase>,
): boolean {
  const { lost, consistency } = standardColumns;
  const findColumn = (check: string) =>
    checks.some(({ name, aspect }) => name === check && aspect === "loss") ? lost : consistency;
  return control?.decides.some((check) => findColumn(check) === column) ?? false;
}

function markAssumption(
  cell: ScorecardCell | undefined,
  column: ScorecardColumn<MeasuredCase>,
  system: ComparedSystem,
): ScorecardCell | undefined {
  return cell && isProblem(cell) && dependsOnAssumption(system, column)
    ? { ...cell, text: `${cell.text}*`, brief: cell.brief && `${cell.brief}*` }
    : cell;
}

/** A headline counts the databases if there are more, because the table names them. */
const maxNamedSystems = 3;

/** Says what the databases gave up. */
function writeHeadline(systems: readonly ComparedSystem[]): string {
  if (systems.length === 0) return "None of these databases completed the workload.";
  const findings = systems.flatMap((system) =>
    listSacrifices(system.result!).map((text, rank) => ({
      // The asterisk refers to the note about an assumed setting.
      name: system.name + (system.control?.decides.length ? "*" : ""),
      text,
      rank,
    })),
  );
  const stated = findings.filter(({ text }) => text).sort((one, other) => one.rank - other.rank);
  const groups = [...Map.groupBy(stated, ({ text }) => text)];
  if (
    systems.length > maxNamedSystems &&
    groups.some(([, { length }]) => length < systems.length)
  ) {
    const assumed = systems.filter(({ control }) => control?.decides.length).length;
    const caveat = assumed > 0 ? ` In ${assumed}, a violation depends on an assumption (*).` : "";
    return countFindings(stated, systems.length) + caveat;
  }
  return groups
    .map(([text, group]) =>
      group.length === systems.length && group.length > 2
        ? `All ${countOf(group.length, "configuration")} ${text}.`
        : `${joinWithAnd(group.map(({ name }) => name))} ${text}.`,
    )
    .join(" ");
}

/** Findings of different ranks can overlap, so they are in separate sentences. */
function countFindings(
  findings: readonly { readonly text: string | undefined; readonly rank: number }[],
  total: number,
): string {
  const count = (some: typeof findings) =>
    [...Map.groupBy(some, ({ text }) => text)].map(([text, { length }]) => `${length} ${text}`);
  const first =
    findings.length > total ? findings.filter(({ rank }) => rank === findings[0]!.rank) : findings;
  const others = count(findings.slice(first.length));
  const rest = others.length > 0 ? ` Of all ${total}, ${joinWithAnd(others)}.` : "";
  return `Of ${countOf(total, "configuration")}, ${joinWithAnd(count(first))}.${rest}`;
}

/** Each kind of problem has its own place in the list, so that the sentences have a fixed order. */
function listSacrifices(result: MeasuredCase): readonly (string | undefined)[] {
  const { requestsFailed, longestWait, longestOutage, consistency, lost, lag, throttling } =
    standardColumns;
  const findProblem = (column: ScorecardColumn<MeasuredCase>, text: string) =>
    isProblem(column.describe(result)) ? text : undefined;
  const { tone, otherViolations } = describeCaseOutcome(result);
  const { requests, staleness, queries = [], linearizability } = result.facts;
  const cap = describeCap(result);
  const unserved = listUnserved(requests);
  const main = unserved.find((each) => !isDueToThrottling(each));
  const failures =
    main?.kind === "failed" ? "failed requests" : main && `had requests ${main.word}`;
  const isStale = staleness?.share || queries.some(({ stale }) => stale > 0);
  const tradeOffs = cap
    ? [formatTradeOff(cap), undefined]
    : [
        findProblem(longestOutage, "had a write outage") ??
          (unserved.length > 0 ? failures : findProblem(requestsFailed, "had degraded service")) ??
          findProblem(longestWait, "delayed requests"),
        findProblem(
          consistency,
          isStale ? "returned stale reads" : "returned inconsistent results",
        ),
      ];
  const problems = [
    ...tradeOffs,
    findProblem(lost, "lost writes"),
    findProblem(
      throttling,
      requests?.throttledAttempts ? "throttled requests" : "would throttle a lasting load",
    ),
    findProblem(lag, "had a long lag"),
    otherViolations && "failed a check",
  ];
  if (problems.some(Boolean)) return problems;
  if (result.verdict === "broken") return [...problems, "missed an expectation"];
  const isUnchecked = linearizability?.verdict === "unknown" && !consistency.describe(result);
  // Without request counts, an unknown tone does not mean that a check reached no verdict.
  if (isUnchecked || (requests && tone === "unknown"))
    return [...problems, "had an unknown result"];
  return [...problems, tone === "degraded" ? "had degraded service" : "showed no problem"];
}

/** Longer lists of settings are left to the page's Setup panel. */
const maxSettingsLength = 30;

export function describeLevels({ name, setup }: ComparedSystem): string | undefined {
  if (setup === undefined) return undefined;
  const { writes, reads, writeSetting = "writes" } = setup;
  if (writes === undefined) return reads === undefined ? name.split(/:(.*)/s)[1] : `${reads} reads`;
  if (reads === undefined) return `${writeSetting}=${writes}`;
  return writes === reads ? `${writes} writes and reads` : `${writes} writes, ${reads} reads`;
}

function describeSettings(system: ComparedSystem): string {
  const { setup } = system;
  const { settings = {}, writeSetting } = setup ?? {};
  const changed = Object.entries(settings)
    .filter(([setting]) => setting !== writeSetting)
    .map(([setting, value]) => `${setting}=${value}`);
  const listed = changed.join(", ");
  const others =
    listed.length > maxSettingsLength ? countOf(changed.length, "changed setting") : listed;
  return (
    [describeLevels(system), others].filter(Boolean).join("; ") || (setup ? "default settings" : "")
  );
}

/** Databases that lack the same features share a sentence. */
function listMissingFeatures(systems: readonly ComparedSystem[]): readonly string[] {
  const groups = Map.groupBy(systems, ({ missingFeatures }) =>
    describeMissingFeatures(missingFeatures),
  );
  return [...groups]
    .filter(([text]) => text !== "")
    .map(
      ([text, group]) => `Left out on ${[...new Set(group.map(getDatabase))].join(", ")}: ${text}.`,
    );
}

const getDatabase = ({ name }: ComparedSystem): string => name.split(":")[0]!;

const describeAssumption = ({ control }: ComparedSystem): readonly string[] =>
  control === undefined || control.decides.length === 0
    ? []
    : [
        `* Assumes ${control.setting}=${control.assumed}; a control run with ${control.value} does not have this violation.`,
      ];
