/** Metrics of session guarantee violations, by type of read. */

import { isWrite, type Operation } from "../../sim/client/history.ts";
import { getReadType, type ReadType, readTypes } from "../history-analysis/read-results.ts";
import {
  countSessionReads,
  type SessionCounts,
  type SessionGuarantee,
} from "../history-analysis/session-reads.ts";
import type { MissingItems } from "../history-analysis/staleness/stale-queries.ts";
import type { Measure } from "../results/measure.ts";

/**
 * Computes session guarantee metrics for workloads that read from replicas or indexes. The
 * `linearizable` check already covers strongly consistent reads. Returns no metrics if responses
 * have no versions.
 *
 * With index queries, `<type>OwnWriteMissRate` is the share of items read that violated
 * read-your-writes, and `<type>NonMonotonicReadRate` is the share that violated monotonic reads. With
 * eventual or index reads, `eventualReadYourWritesViolations` and similar metrics count the violations
 * of each guarantee by type of read. `monotonicWritesViolations` counts the violations of monotonic
 * writes.
 *
 * @param logged the operations with their log positions, if `operations` has renumbered versions.
 *   Only those show that a write took effect on a log that lacked an earlier one.
 */
export function computeSessionMetrics(
  operations: readonly Operation[],
  missing: readonly MissingItems[] = [],
  logged?: readonly Operation[],
): Record<string, Measure> {
  const hasWeakReads = operations.some((operation) => {
    const type = getReadType(operation);
    return type === "eventual" || type === "index";
  });
  const hasIndexQueries = operations.some(({ range }) => range?.index !== undefined);
  if ((!hasWeakReads && !hasIndexQueries) || !operations.some(isWrite)) return {};
  const reads = addMissingItems(countSessionReads(operations), missing);
  const hasUnversionedResponses = reads.unplaced > 0;
  if (hasUnversionedResponses) return {};
  const usedTypes = readTypes.filter((type) => reads.seen[type] > 0);
  return {
    ...(hasIndexQueries ? computeViolationShares(reads, usedTypes) : {}),
    ...(hasWeakReads
      ? countViolations(reads, usedTypes, logged ? countSessionReads(logged) : reads)
      : {}),
  };
}

function addMissingItems(reads: SessionCounts, missing: readonly MissingItems[]): SessionCounts {
  const seen = { ...reads.seen };
  const own = { strong: 0, eventual: 0, index: 0 };
  for (const each of missing) {
    seen[each.type] += each.count;
    own[each.type] += each.own;
  }
  // Causal consistency includes read-your-writes.
  const count: SessionCounts["count"] = (type, guarantee) =>
    reads.count(type, guarantee) +
    (type && (guarantee === "read-your-writes" || guarantee === "causal") ? own[type] : 0);
  return { ...reads, seen, count };
}

function computeViolationShares(
  reads: SessionCounts,
  types: readonly ReadType[],
): Record<string, Measure> {
  const share = (type: ReadType, guarantee: SessionGuarantee): Measure => ({
    value: reads.count(type, guarantee) / reads.seen[type],
    unit: "share of items read",
  });
  return Object.fromEntries(
    types.flatMap((type) => [
      [`${type}OwnWriteMissRate`, share(type, "read-your-writes")],
      [`${type}NonMonotonicReadRate`, share(type, "monotonic-reads")],
    ]),
  );
}

const metricNames = [
  ["ReadYourWritesViolations", "read-your-writes"],
  ["MonotonicReadsViolations", "monotonic-reads"],
  ["WritesFollowReadsViolations", "writes-follow-reads"],
  ["CausalityViolations", "causal"],
] as const;

function countViolations(
  reads: SessionCounts,
  types: readonly ReadType[],
  writes: SessionCounts,
): Record<string, Measure> {
  const count = (type: ReadType | undefined, guarantee: SessionGuarantee): Measure => ({
    value: (guarantee === "monotonic-writes" || guarantee === "writes-follow-reads"
      ? writes
      : reads
    ).count(type, guarantee),
    unit: "count",
  });
  const checkedGuarantees = metricNames.filter(
    ([, guarantee]) => guarantee !== "causal" || reads.isCausalKnown,
  );
  return Object.fromEntries([
    ...types.flatMap((type) =>
      checkedGuarantees.map(
        ([name, guarantee]) => [`${type}${name}`, count(type, guarantee)] as const,
      ),
    ),
    ["monotonicWritesViolations", count(undefined, "monotonic-writes")] as const,
  ]);
}
