/** Summarizes a comparison as a table of the availability, consistency and loss of each database. */

import { getCaseFacts } from "../../properties/facts/stored-facts.ts";
import { getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import { locateSides } from "../../properties/outcome/availability-cells.ts";
import { withCapLabel } from "../../properties/outcome/cap.ts";
import {
  describeCap,
  listStandardColumns,
  standardColumns,
} from "../../properties/outcome/case-cells.ts";
import { describeCaseOutcome, describeEarlyStop } from "../../properties/outcome/case-outcome.ts";
import { getColumnResult } from "../../properties/outcome/column-result.ts";
import { capitalize } from "../../properties/outcome/findings.ts";
import {
  isProblem,
  type Scorecard,
  type ScorecardCell,
  type ScorecardColumn,
} from "../../properties/outcome/scorecard.ts";
import type { ComparedSystem, Comparison } from "../../properties/results/comparison-result.ts";
import type { FaultBand, MeasuredCase } from "../../properties/results/run-result.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { countOf, instantText } from "../../sim/parts/text/number-text.ts";
import { groupBy } from "../statistics/collections.ts";
import { describeFaultBand } from "../text/fault-descriptions.ts";
import { describeMissingFeatures } from "./column-text.ts";
import { formatSystemMetric } from "./metric-text.ts";

/** Has the cells of `run`, and the share that each database served within one common deadline. */
export function createScorecard({
  systems,
  deadline,
  faults,
}: Comparison): Scorecard & { readonly headline: string } {
  const compared = systems.filter((each) => explainAbsence(each) === undefined);
  const results = compared.map(getColumnResult);
  const columns = listStandardColumns(results);
  // A comparison that an earlier release saved has only metrics for throttling and lag.
  const saved = compared.some(({ result }) => !result)
    ? ["throttledRequestShare", "indexLagP50"]
    : [];
  const metrics = ["availability", ...saved].filter((name) =>
    compared.some((system) => formatSystemMetric(system, name)),
  );
  const labels = metrics.map((name) =>
    getMetricLabel(name, undefined, [{ deadline: deadline * 1_000 }]),
  );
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
    notes: [
      ...describeFaults(faults),
      ...locateSides(results),
      ...(columns.includes(standardColumns.throttling)
        ? ["Throttling is not an outage, and only DynamoDB has capacity limits."]
        : []),
      ...listMissingFeatures(compared),
      ...new Set(compared.flatMap(describeAssumption)),
    ],
  };
}

const explainAbsence = ({ notComparable, result }: ComparedSystem): string | undefined =>
  notComparable ? `Not compared, because ${notComparable}` : result && describeEarlyStop(result);

/** Adds an asterisk to a violation that disappears when an assumed setting changes. */
function markAssumption(
  cell: ScorecardCell | undefined,
  column: ScorecardColumn<MeasuredCase>,
  { control, checks }: ComparedSystem,
): ScorecardCell | undefined {
  const { lost, consistency } = standardColumns;
  const columns = control?.decides.map((check) =>
    checks.some(({ name, aspect }) => name === check && aspect === "loss") ? lost : consistency,
  );
  return cell && isProblem(cell) && columns?.some((each) => each === column)
    ? { ...cell, text: `${cell.text}*`, brief: cell.brief && `${cell.brief}*` }
    : cell;
}

/** Names the databases, grouped by what they gave up. */
function writeHeadline(systems: readonly ComparedSystem[]): string {
  if (systems.length === 0) return "None of these databases completed the workload.";
  const findings = systems.flatMap((system) =>
    listSacrifices(getColumnResult(system)).map((text, rank) => ({
      // The asterisk refers to the note about an assumed setting.
      name: system.name + (system.control?.decides.length ? "*" : ""),
      text,
      rank,
    })),
  );
  const stated = findings.filter(({ text }) => text).sort((one, other) => one.rank - other.rank);
  return [...groupBy(stated, ({ text }) => text)]
    .map(([text, group]) =>
      group.length === systems.length && group.length > 2
        ? `All ${countOf(group.length, "configuration")} ${text}.`
        : `${joinWithAnd(group.map(({ name }) => name))} ${text}.`,
    )
    .join(" ");
}

/** Each kind of problem has its own place in the list, so that the sentences have a fixed order. */
function listSacrifices(result: MeasuredCase): readonly (string | undefined)[] {
  const { requestsFailed, longestWait, longestOutage, consistency, lost, lag, throttling } =
    standardColumns;
  const findProblem = (column: ScorecardColumn<MeasuredCase>, text: string) =>
    isProblem(column.describe(result)) ? text : undefined;
  const { tone, otherViolations } = describeCaseOutcome(result);
  const { requests, staleness, queries = [], linearizability } = getCaseFacts(result);
  const cap = describeCap(result);
  const hasFailures = requests?.failures.some(({ cause }) => cause !== "throttled");
  const isStale = staleness?.share || queries.some(({ stale }) => stale > 0);
  const tradeOffs = cap
    ? [`${cap.detail}${cap.text === "neither" ? "" : ` (${cap.text})`}`, undefined]
    : [
        findProblem(longestOutage, "had a write outage") ??
          findProblem(requestsFailed, hasFailures ? "failed requests" : "had degraded service") ??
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
  const isUnchecked = linearizability?.verdict === "unknown" && !consistency.describe(result);
  // The comparisons of earlier releases have no request counts, and so no tone.
  if (isUnchecked || (requests && tone === "unknown"))
    return [...problems, "had an undecided result"];
  return [...problems, tone === "degraded" ? "had degraded service" : "showed no problem"];
}

/** Longer lists of settings are left to the page's Setup panel. */
const maxSettingsLength = 30;

function describeLevels({ name, setup }: ComparedSystem): string | undefined {
  const { writes, reads, writeSetting = "writes" } = { ...setup, ...setup?.standard };
  if (writes === undefined) return reads === undefined ? name.split(/:(.*)/s)[1] : `${reads} reads`;
  if (reads === undefined) return `${writeSetting}=${writes}`;
  return writes === reads ? `${writes} writes and reads` : `${writes} writes, ${reads} reads`;
}

function describeSettings(system: ComparedSystem): string {
  const { setup } = system;
  const { settings = {}, writeSetting } = setup?.standard ?? setup ?? {};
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

const maxListedFaults = 3;

function describeFaults(faults: readonly FaultBand[]): readonly string[] {
  const others = faults.length - maxListedFaults;
  const sentences = faults
    .slice(0, maxListedFaults)
    .map(
      (each) =>
        `From ${instantText(each.from, 1)} to ${instantText(each.until, 1)}, ${describeFaultBand(each)}.`,
    );
  return others > 0 ? [...sentences, `The run has ${countOf(others, "more fault")}.`] : sentences;
}

/** Databases that lack the same features share a sentence. */
function listMissingFeatures(systems: readonly ComparedSystem[]): readonly string[] {
  const groups = groupBy(systems, ({ missingFeatures }) =>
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
