/** Summarizes one system's run for a comparison. */

import { isAnsweredRead } from "../../properties/checks/histories/all-requests-linearizable.ts";
import { createUnknownFinding } from "../../properties/contracts/property.ts";
import { survivalCheck } from "../../properties/facts/losses.ts";
import { mergeRegionalReplicas } from "../../properties/history-analysis/history-rewrite.ts";
import { iterateRequests, type LogicalRequest } from "../../properties/metrics/availability.ts";
import { isPrecise } from "../../properties/metrics/bounds.ts";
import type { ClientPartitions } from "../../properties/metrics/client-partitions.ts";
import {
  comparedMetrics,
  findMetricRecord,
  selectMetrics,
} from "../../properties/metrics/metric-labels.ts";
import { minSample } from "../../properties/outcome/case-outcome.ts";
import type { ComparedSystem } from "../../properties/results/comparison-result.ts";
import { getCheckLabel } from "../../properties/results/lead.ts";
import type { Measures } from "../../properties/results/measure.ts";
import { consistency } from "../../properties/results/metric-records/consistency-records.ts";
import type {
  CaseResult,
  MeasuredCase,
  PropertyResult,
} from "../../properties/results/run-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import type { CaseDetails } from "../engine/runner/run-case.ts";
import { buildAvailabilityTimeline } from "./availability-timeline.ts";
import { listComparedChecks, toCheckOutcome, toComparedCheck } from "./check-results.ts";
import { explainLinearizability } from "./counterexample.ts";
import { hasWritten, isUnsupported } from "./requests.ts";
import type { SharedSetup } from "./shared-world.ts";

type ColumnContext = Pick<SharedSetup, "baseCase" | "assembled"> &
  ClientPartitions & {
    readonly deadline: number;
    readonly window: number;
    /** A file lists the system, so it has the metrics of `run` even if it lacks a request type. */
    readonly isListed?: boolean;
    /** The column replays another case's requests, and so takes over that case's history checks. */
    readonly isReplayed?: boolean;
  };

/**
 * Builds the summary: the metrics, the failed checks and the availability timeline. A system that
 * lacks one of the request types has no metrics, because they would describe another workload. A
 * metric that was not measured is omitted, not 0.
 *
 * @param world its `assembled` and `cuts` must be those of this system's run
 */
export function summarizeSystemRun(
  name: string,
  world: ColumnContext,
  details: Omit<CaseDetails, "availability"> & Partial<CaseDetails>,
  result: CaseResult,
): ComparedSystem {
  const { availability, expect } = details;
  const operations = mergeRegionalReplicas(details.history.operations);
  const { facts } = result;
  const { leadership } = facts;
  const load = operations.filter(({ phase }) => phase === "load");
  const requests = [...iterateRequests(load)];
  const unsupported = listUnsupportedKinds(requests);
  const isComparable = unsupported.length === 0 || world.isListed;
  // Only invariants are meaningful for a workload that the system cannot run.
  const ownChecks = result.properties
    .filter(({ kind, expected }) => (isComparable || kind === "invariant") && expected === "holds")
    .filter((check) => !expect.some(({ property }) => property.name === check.name));
  const failedChecks = ownChecks.flatMap((check) =>
    check.verdict === "broken" ? `${check.name}: ${check.reason}` : [],
  );
  const undecided = ownChecks.flatMap((check) =>
    check.verdict === "unknown" ? `"${getCheckLabel(check)}": ${check.reason}` : [],
  );
  if (!isComparable) {
    const reason = explainUnsupported(requests, unsupported);
    return { ...createEmptySummary(name, reason), unsupported, broken: failedChecks };
  }
  const { loadEnds } = world.assembled.phases;
  const staleRequests = new Set(details.stale.map(({ request }) => request));
  const stale = load.filter(({ request }) => staleRequests.has(request));
  const metrics = selectComparedMetrics(result.measures, load, world);
  const lowerBounds = Object.entries(metrics).flatMap(([metric, each]) =>
    !isPrecise(each) || (metric === "appliedTwice" && each.value > 0) ? metric : [],
  );
  const smallSamples = Object.entries({
    ...availability?.samples,
    staleReads: load.filter(isAnsweredRead).length,
  }).filter(([metric, count]) => metric in metrics && count < minSample);
  const checks = listComparedChecks(world.baseCase, details, result);
  const finding =
    details.linearizability ?? createUnknownFinding("the history is incomplete or too long");
  return {
    name,
    result: reduceResult(result, world.isReplayed ? checks : []),
    figures: metrics,
    linearizable: {
      ...explainLinearizability(operations, finding, stale),
      ...toCheckOutcome(facts.linearizability ?? finding),
    },
    checks: checks.map(toComparedCheck),
    unsupported,
    broken: failedChecks,
    ...(undecided.length > 0 && { undecided }),
    course: buildAvailabilityTimeline({ ...world, requests, stale, loadEnds }),
    ...(lowerBounds.length > 0 && { atLeast: lowerBounds }),
    ...(smallSamples.length > 0 && {
      smallSamples: Object.fromEntries(smallSamples),
    }),
    ...(leadership && { leadership }),
  };
}

/** Keeps what an outcome is made from. The facts already have the result of the survival check. */
const reduceResult = (
  { verdict, properties, measures, faults, settings, evidence, facts }: CaseResult,
  checks: readonly PropertyResult[],
): MeasuredCase => ({
  verdict,
  properties: [...new Set([...properties, ...checks.filter(({ name }) => name !== survivalCheck)])],
  measures,
  faults,
  settings: settings.filter(({ isDefault }) => !isDefault),
  ...(evidence && { evidence }),
  facts,
});

const explainUnsupported = (requests: readonly LogicalRequest[], kinds: readonly string[]) =>
  requests.filter(isUnsupported).every(({ first }) => first.range?.index)
    ? "it has no index for the queries"
    : `it does not support ${kinds.join(", ")}`;

/** Builds the summary of a system that cannot run the workload. */
export const createEmptySummary = (name: string, reason: string): ComparedSystem => ({
  name,
  figures: {},
  linearizable: { verdict: "unknown", reason, operations: [] },
  checks: [],
  unsupported: [],
  broken: [],
  course: [],
  notComparable: reason,
});

/**
 * Lists the request types that were rejected as unsupported and never succeeded. A supported type
 * can get the same error for a single item, such as an increment of a string.
 */
function listUnsupportedKinds(requests: readonly LogicalRequest[]): readonly string[] {
  const kinds = new Set(requests.filter(isUnsupported).map(describeRequestKind));
  for (const request of kinds.size === 0 ? [] : requests)
    if (request.last.outcome === "ok") kinds.delete(describeRequestKind(request));
  return [...kinds];
}

const describeRequestKind = ({ first: { kind, condition } }: LogicalRequest): string =>
  condition === undefined ? kind : `${kind} with a condition`;

/** Leaves out the metrics that are 0 only because the run had nothing to measure. */
function selectComparedMetrics(
  metrics: Measures,
  load: readonly Operation[],
  { assembled, cuts }: ColumnContext,
): Measures {
  const untested = [
    ...(load.some(mayWrite) ? [] : ["longestOutage", "minorityOutage"]),
    ...(hasWritten(load) ? [] : Object.keys(consistency)),
    ...(assembled.faults.length > 0 ? [] : ["failovers"]),
    ...(cuts.length > 0 ? [] : ["divergentKeys"]),
    ...(metrics.bytesPerOperation ? [] : ["messagesPerOperation"]),
  ];
  const names = comparedMetrics.filter((name) => !untested.includes(name));
  return Object.fromEntries(
    Object.entries(selectMetrics(metrics, names)).map(([name, measure]) => [
      name,
      findMetricRecord(name)?.unit === "share" ? { ...measure, unit: "share" } : measure,
    ]),
  );
}
