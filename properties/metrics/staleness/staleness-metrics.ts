import type { Operation } from "../../../sim/client/history.ts";
import { CountedValues } from "../../../sim/parts/collections/counted-values.ts";
import { renumberReusedPositions } from "../../history-analysis/reused-positions.ts";
import { type CheckedReads, checkReads } from "../../history-analysis/staleness/stale-reads.ts";
import type { QueryFacts } from "../../results/case-facts.ts";
import type { Measure } from "../../results/measure.ts";

/**
 * Computes the share of eventual reads that missed an acknowledged write, and how long before the
 * read that write was acknowledged (p50, p99). Returns no metrics for a system without a log.
 * @param operations the workload's operations, plus the deletes that the system made itself
 */
export function computeStalenessMetrics(operations: readonly Operation[]): Record<string, Measure> {
  return measureEventualReads(checkReads(renumberReusedPositions({ operations })));
}

export function measureStaleShares(
  reads: CheckedReads,
  queries: readonly QueryFacts[],
): Record<string, Measure> {
  const sum = (field: "stale" | "total"): number =>
    queries.reduce((total, each) => total + each[field], 0);
  const share = (name: string, count: number, total: number) =>
    total > 0 && { [name]: { value: count / total, unit: "share" } };
  const index = queries.find(({ source }) => source === "index");
  return {
    ...share("staleReads", reads.stale.length, reads.total),
    ...share("staleQueries", sum("stale"), sum("total")),
    ...(index &&
      share("indexQueriesMissingItems", index.incomplete, index.total - index.unchecked)),
  };
}

/** @param ages receives the age of each stale eventual read */
export function measureEventualReads(
  { eventual, hasPositions, stale }: CheckedReads,
  ages = new CountedValues(),
): Record<string, Measure> {
  if (eventual === 0 || !hasPositions) return {};
  for (const { isEventual, age } of stale) if (isEventual) ages.add(age);
  const ageQuantile = (share: number): Measure => ({
    value: ages.quantile(share) / 1_000,
    unit: "ms",
  });
  return {
    staleEventualReadShare: { value: ages.size / eventual, unit: "share of eventual reads" },
    stalenessP50: ageQuantile(0.5),
    stalenessP99: ageQuantile(0.99),
  };
}
