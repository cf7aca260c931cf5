/** Sorts the unknown checks of a run by what a property test must do about them. */

import { findMetricRecord, selectMetrics } from "../../properties/metrics/metric-labels.ts";
import { findEarlyStop } from "../../properties/outcome/case-outcome.ts";
import { countEvidence, hasOnlyFailedWrites } from "../../properties/outcome/evidence.ts";
import type { Measure } from "../../properties/results/measure.ts";
import type { CaseResult, PropertyResult, RunResult } from "../../properties/results/run-result.ts";
import { isFaultGuard } from "../engine/runner/evaluate/fault-effects.ts";
import type { Case, Scenario } from "../engine/scenario.ts";

export interface UnknownCheck {
  readonly caseIndex: number;
  readonly row: PropertyResult;
  /**
   * An "empty" check had nothing to examine. The others may hide a violation: an "unfinished" limit
   * is on an outage or lag that outlasted the workload.
   */
  readonly kind: "empty" | "unfinished" | "undecided";
}

export const listUnknownChecks = (scenario: Scenario, { cases }: RunResult): UnknownCheck[] =>
  cases.flatMap((result, caseIndex) =>
    result.properties
      .filter((row) => row.expected === "holds" && row.verdict === "unknown" && !isFaultGuard(row))
      .map((row) => ({ caseIndex, row, kind: classify(row, result, scenario.cases[caseIndex]!) })),
  );

function classify(row: PropertyResult, result: CaseResult, { expect }: Case): UnknownCheck["kind"] {
  if (findEarlyStop(result) || row.isIncomplete) return "undecided";
  // A file's minimum number of events is a limit, while a coverage mark is a precondition.
  if (row.kind === "sometimes") return row.expectation ? "undecided" : "empty";
  const limitsOutage =
    row.aspect === "availability" &&
    expect.some(({ property }) => property.name === row.name && "isNumeric" in property);
  const metric = row.metric ?? (limitsOutage ? "longestOutage" : "");
  const measure = findMetric(result, metric);
  const { states, isMaximum } = findMetricRecord(metric) ?? {};
  const isOpen =
    (measure?.upper === null && (row.checked > 0 || measure.value > 0)) ||
    (states === "outage" && isMaximum && hasOnlyFailedWrites(countEvidence([result])));
  // More requests would dilute a share or a percentile, but cannot lower a maximum.
  if (isOpen && isMaximum) return "unfinished";
  return row.checked > 0 || isLatencyOfFailedRequests(result, metric) ? "undecided" : "empty";
}

/** A latency lacks a value if no such request was sent, but also if all of them failed. */
function isLatencyOfFailedRequests(result: CaseResult, metric: string): boolean {
  const [, type] = /^(.*?)(?:Attempt)?Latency/.exec(metric) ?? [];
  if (type === undefined) return false;
  const [served, ...sent] = ["LatencyMax", "LatencyWithFailuresMax", "Attempts"].map((suffix) =>
    findMetric(result, type + suffix),
  );
  return served ? served.upper === null : sent.some(Boolean);
}

const findMetric = (result: CaseResult, name: string): Measure | undefined =>
  selectMetrics(result.measures, [name])[name];
