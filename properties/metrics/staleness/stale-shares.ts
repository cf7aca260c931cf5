/** The metrics that restate a check of freshness, so that their limits follow its rules. */

import { type History, isPaged, isWeak, type Operation } from "../../../sim/client/history.ts";
import type { Finding, MetricCheck } from "../../contracts/property.ts";
import { requireObservedWrite } from "../../history-analysis/observed-writes.ts";
import type { Measures } from "../../results/measure.ts";
import type { CheckDescription } from "../../results/verdict.ts";
import { runMetricCheck } from "../metric-check.ts";

interface StaleShare {
  /** The name of the matching check. */
  readonly check: string;
  /** Names one of the reads that the metric counts. */
  readonly noun: string;
  counts(read: Operation): boolean;
}

const check = "no-stale-reads";

const staleShares = new Map<string, StaleShare>([
  ["staleReads", { check, noun: "get", counts: ({ kind }) => kind === "get" }],
  [
    "staleEventualReadShare",
    { check, noun: "eventual get", counts: (read) => read.kind === "get" && isWeak(read) },
  ],
  [
    "staleQueries",
    { check, noun: "query", counts: (read) => isPaged(read) || read.kind === "transact-get" },
  ],
  [
    "indexQueriesMissingItems",
    {
      check: "no-stale-rows-in-queries",
      noun: "index query",
      counts: ({ range }) => range?.index !== undefined,
    },
  ],
]);

/** Returns undefined unless the check is an upper limit on a stale share. */
export const findStaleShare = ({ metric, upperLimit }: CheckDescription): StaleShare | undefined =>
  upperLimit === undefined ? undefined : staleShares.get(metric ?? "");

/** Runs a check of metrics. A stale share is 0 if no read could have been stale, which meets no limit. */
export function checkLimit(
  limit: MetricCheck,
  { measures, others, facts, history: { operations } }: LimitEvidence,
): Finding {
  const finding = runMetricCheck(limit, measures, others, facts);
  const share = findStaleShare(limit);
  // A stale read is evidence in itself, although it may have returned no item.
  if (share === undefined || measures[limit.metric!]?.value) return finding;
  return requireObservedWrite(finding, operations, operations.filter(share.counts), share.noun);
}

interface LimitEvidence {
  readonly history: History;
  readonly measures: Measures;
  readonly others: ReadonlyMap<string, Measures>;
  readonly facts?: Parameters<MetricCheck["check"]>[2];
}
