/** Summarizes one system's run for a comparison. */

import { mergeRegionalReplicas } from "../../properties/checks/histories/history-rewrite.ts";
import { listStaleReads } from "../../properties/checks/staleness/stale-reads.ts";
import { getCaseFacts } from "../../properties/facts/stored-facts.ts";
import { iterateRequests, type LogicalRequest } from "../../properties/metrics/availability.ts";
import { isPrecise } from "../../properties/metrics/bounds.ts";
import type { ClientPartitions } from "../../properties/metrics/client-partitions.ts";
import { consistency } from "../../properties/metrics/consistency-records.ts";
import { getMetrics, withReleasedNames } from "../../properties/metrics/metric-aliases.ts";
import {
  comparedMetrics,
  findMetricRecord,
  selectMetrics,
} from "../../properties/metrics/metric-labels.ts";
import { minSample } from "../../properties/outcome/case-outcome.ts";
import type { Measures } from "../../properties/property.ts";
import type { CaseResult } from "../../properties/result.ts";
import type { ComparedSystem } from "../../properties/results/comparison-result.ts";
import type { Operation } from "../../sim/client/history.ts";
import { mayWrite } from "../../sim/client/request-classes.ts";
import type { CaseDetails } from "../engine/runner/run-case.ts";
import { buildAvailabilityTimeline } from "./availability-timeline.ts";
import { type ColumnRun, runComparedChecks } from "./check-results.ts";
import { isAnsweredRead } from "./consistency.ts";
import { hasWritten, isUnsupported } from "./requests.ts";

type ColumnContext = ColumnRun["world"] &
  ClientPartitions & {
    readonly deadline: number;
    readonly window: number;
    /** A file lists the system, so it has the metrics of `run` even if it lacks a request type. */
    readonly isListed?: boolean;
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
  details: Pick<CaseDetails, "history"> & Partial<CaseDetails>,
  result: CaseResult,
): ComparedSystem {
  const { defaultChecks, availability, expect = [] } = details;
  const history = {
    ...details.history,
    operations: mergeRegions(details.history.operations, world),
  };
  const facts = getCaseFacts(result);
  const { leadership, sides } = facts;
  const load = history.operations.filter(({ phase }) => phase === "load");
  const requests = [...iterateRequests(load)];
  const unsupported = listUnsupportedKinds(requests);
  const isComparable = unsupported.length === 0 || world.isListed;
  // Only invariants are meaningful for a workload that the system cannot run.
  const failedChecks = result.properties
    .filter(({ kind }) => isComparable || kind === "invariant")
    .filter(({ verdict, expected }) => verdict === "broken" && expected === "holds")
    .filter((check) => !expect.some(({ property }) => property.name === check.name))
    .map(({ name: checkName, reason }) => `${checkName}: ${reason}`);
  if (!isComparable) {
    const reason = explainUnsupported(requests, unsupported);
    return { ...createEmptySummary(name, reason), unsupported, broken: failedChecks };
  }
  const { loadEnds } = world.assembled.phases;
  const staleRequests = new Set(listStaleReads(details.history));
  const stale = load.filter(({ request }) => staleRequests.has(request));
  const metrics = selectComparedMetrics(getMetrics(result), load, world);
  const lowerBounds = Object.entries(metrics).flatMap(([metric, each]) =>
    !isPrecise(each) || (metric === "appliedTwice" && each.value > 0) ? metric : [],
  );
  const smallSamples = Object.entries({
    ...availability?.samples,
    staleReads: load.filter(isAnsweredRead).length,
  }).filter(([metric, count]) => metric in metrics && count < minSample);
  return {
    name,
    figures: withReleasedNames(metrics),
    ...runComparedChecks({ world, history, result, stale, metrics, defaultChecks }),
    unsupported,
    broken: failedChecks,
    course: buildAvailabilityTimeline({ ...world, requests, stale, loadEnds }),
    ...(lowerBounds.length > 0 && { atLeast: lowerBounds }),
    ...(smallSamples.length > 0 && {
      smallSamples: withReleasedNames(Object.fromEntries(smallSamples)),
    }),
    ...(sides && { sides }),
    ...(leadership && { leadership }),
  };
}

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

/** A history names each Region's replica of an item separately, but clients expect one item. */
const mergeRegions = (operations: readonly Operation[], { hasAsyncRegions }: ColumnContext) =>
  mergeRegionalReplicas(
    hasAsyncRegions
      ? operations.map((each) => ({ ...each, key: each.key.slice(each.key.indexOf(":") + 1) }))
      : operations,
  );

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
