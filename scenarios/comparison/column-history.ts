/** Reads what a comparison shows of a column's history, which the result of its case does not keep. */

import { acknowledgedWritesSurvive } from "../../properties/checks/histories/acknowledged-writes-survive.ts";
import { createUnknownFinding } from "../../properties/contracts/property.ts";
import { mergeRegionalReplicas } from "../../properties/history-analysis/history-rewrite.ts";
import { iterateRequests, type LogicalRequest } from "../../properties/metrics/availability.ts";
import {
  comparedMetrics,
  findMetricRecord,
  selectMetrics,
} from "../../properties/metrics/metric-labels.ts";
import type { CheckOutcome } from "../../properties/results/comparison.ts";
import { consistency } from "../../properties/results/metric-records/consistency-records.ts";
import type { CaseResult } from "../../properties/results/run-result.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import { decideExpectation, getChange } from "../engine/overrides/expectation-rule.ts";
import {
  examineHistory,
  serializableAcrossRegions,
} from "../engine/runner/evaluate/consistency-facts.ts";
import type { Assembled } from "../engine/runner/prepare/assemble.ts";
import type { CaseDetails } from "../engine/runner/run-case.ts";
import type { Case } from "../engine/scenario.ts";
import { buildAvailabilityTimeline } from "./availability-timeline.ts";
import type { ComparisonSetup } from "./column-case.ts";
import { explainLinearizability } from "./counterexample.ts";

export function readColumnHistory(
  { baseCase, deadline, window }: ComparisonSetup,
  assembled: Assembled,
  details: CaseDetails,
  { facts, measures, properties }: CaseResult,
) {
  const { history, availability, explainNoGuarantee } = details;
  const operations = mergeRegionalReplicas(history.operations);
  const load = operations.filter(({ phase }) => phase === "load");
  const requests = [...iterateRequests(load)];
  const staleRequests = new Set(details.stale.map(({ request }) => request));
  const stale = load.filter(({ request }) => staleRequests.has(request));
  const hasWritten = load.some((each) => mayWrite(each) && each.outcome === "ok");
  // These metrics would be 0 only because the run had nothing to measure.
  const untested = [
    ...(load.some(mayWrite) ? [] : ["longestOutage", "minorityOutage"]),
    ...(hasWritten ? [] : Object.keys(consistency)),
    ...(assembled.faults.length > 0 ? [] : ["failovers"]),
    ...(availability.partitions.cuts.length > 0 ? [] : ["divergentKeys"]),
    ...(measures.bytesPerOperation ? [] : ["messagesPerOperation"]),
  ];
  const names = comparedMetrics.filter((name) => !untested.includes(name));
  const figures = Object.entries(selectMetrics(measures, names)).map(([name, measure]) => {
    const isShare = findMetricRecord(name)?.unit === "share";
    return [name, isShare ? { ...measure, unit: "share" } : measure] as const;
  });
  const finding =
    details.linearizability ?? createUnknownFinding("the history is incomplete or too long");
  const checks = hasWritten
    ? listSharedChecks(
        baseCase,
        load.some(({ parts }) => parts),
      )
    : [];
  const timeline = { staleRequests, deadline, window, loadEnds: assembled.phases.loadEnds };
  return {
    figures: Object.fromEntries(figures),
    smallSamples: Object.fromEntries(
      Object.entries(facts.smallSamples ?? {}).filter(([it]) =>
        figures.some(([name]) => name === it),
      ),
    ),
    linearizable: {
      ...explainLinearizability(operations, finding, stale),
      ...toCheckOutcome(facts.linearizability ?? finding),
    },
    checks: checks.map(
      (check) =>
        properties.find(({ name }) => name === check.name) ??
        examineHistory(check, history, explainNoGuarantee),
    ),
    course: buildAvailabilityTimeline(history, details.sides, timeline),
    ...findUnsupported(requests),
  };
}

/** Every column gets the same checks, including those that its system does not guarantee. */
function listSharedChecks(baseCase: Case, hasTransactions: boolean) {
  // A check that is expected to fail still shows how the systems differ.
  const own = baseCase.expect.flatMap((each) => {
    const { property } = each;
    const isSkipped =
      decideExpectation({ ...each, expected: "holds" }, getChange(baseCase)) === "skipped";
    const isShared = property.kind === "history" && property.name !== "linearizable";
    return isShared && (each.isRequired || !isSkipped) ? property : [];
  });
  const checks = [
    acknowledgedWritesSurvive,
    ...(hasTransactions ? [serializableAcrossRegions] : []),
    ...own,
  ];
  return [...new Map(checks.map((check) => [check.name, check])).values()];
}

export function toCheckOutcome({ verdict, reason, notGuaranteed }: CheckOutcome): CheckOutcome {
  const passed = notGuaranteed === undefined ? "guaranteed" : "not-seen";
  const result = ({ holds: passed, broken: "violated", unknown: "unknown" } as const)[verdict];
  return { verdict, reason, result, ...(notGuaranteed !== undefined && { notGuaranteed }) };
}

/**
 * Lists the request types that were rejected as unsupported and never succeeded. A supported type
 * can get the same error for a single item, such as an increment of a string.
 */
function findUnsupported(requests: readonly LogicalRequest[]) {
  const describe = ({ first: { kind, condition } }: LogicalRequest): string =>
    condition === undefined ? kind : `${kind} with a condition`;
  const rejected = requests.filter(({ last }) => last.error === "unsupported");
  const kinds = new Set(rejected.map(describe));
  for (const request of kinds.size === 0 ? [] : requests)
    if (request.last.outcome === "ok") kinds.delete(describe(request));
  const unsupported = [...kinds];
  const lack = rejected.every(({ first }) => first.range?.index)
    ? "it has no index for the queries"
    : `it does not support ${unsupported.join(", ")}`;
  return { unsupported, lack: kinds.size > 0 ? lack : undefined };
}
