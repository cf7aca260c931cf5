/** The table of every check and metric, with one column for each database. */

import { comparedMetrics, getMetricLabel } from "../../properties/metrics/metric-labels.ts";
import type { Scorecard, ScorecardCell } from "../../properties/outcome/scorecard.ts";
import type {
  CheckOutcome,
  ComparedSystem,
  Comparison,
} from "../../properties/results/comparison.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import { formatSystemMetric } from "./metric-text.ts";

/** The scorecard shows these as clients saw them. The checker's wider bounds would contradict it. */
const outages = ["longestOutage", "minorityOutage"];

export function createMetricTable({ systems, deadline }: Comparison): Scorecard {
  const checks = new Map(systems.flatMap(listChecks).map((check) => [check.name, check]));
  // The table of expectations has the limits, with their measured values.
  for (const { name, limit } of systems.flatMap(({ result }) => result?.properties ?? []))
    if (limit) checks.delete(name);
  const context = [
    { deadline: deadline * 1_000, hasMinority: systems.some((it) => it.figures.minorityOutage) },
  ];
  const rows = [
    ...Array.from(checks.values(), (check) => ({
      name: getCheckLabel(check),
      cells: systems.map((system) => describeCheck(system, check.name)),
    })),
    ...comparedMetrics
      .filter((name) => !outages.includes(name) && systems.some(({ figures }) => name in figures))
      .map((name) => ({
        name: getMetricLabel(name, undefined, context),
        cells: systems.map((it) => it.figures[name] && { text: formatSystemMetric(it, name)! }),
      })),
  ];
  return {
    subject: "Metric",
    columns: systems.map(({ name }) => name),
    rows: rows.map((row) => ({ ...row, isMarked: false })),
    notes: [checkResultLegend],
    hasUnwrappedCells: true,
    requiredColumns: systems.length,
  };
}

export const checkResultLegend =
  '"Guaranteed" means promised at these settings and checked. "None seen" means that this run had no violation, but that one is possible.';

/** Lists linearizability and the other checks of a column's history. */
export const listChecks = ({
  linearizable,
  checks,
  notComparable,
}: ComparedSystem): readonly (CheckOutcome & {
  readonly name: string;
  readonly label?: string;
})[] => (notComparable ? [] : [{ ...linearizable, name: "linearizable" }, ...checks]);

/** An asterisk marks a violation that depends on an assumption. */
function describeCheck(system: ComparedSystem, name: string): ScorecardCell | undefined {
  const { verdict, result, notGuaranteed } =
    listChecks(system).find((it) => it.name === name) ?? {};
  if (verdict === undefined) return undefined;
  if (verdict === "unknown") return { tone: "unknown", text: "unknown" };
  if (verdict === "holds")
    return result === "guaranteed" ? { tone: "good", text: result } : { text: "none seen" };
  const mark = system.control?.decides.includes(name) ? "*" : "";
  return { tone: result && !notGuaranteed ? "bad" : "degraded", text: `violated${mark}` };
}
