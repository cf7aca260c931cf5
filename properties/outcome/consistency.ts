/** What the application's reads and transactions observed. */

import type { CaseFacts } from "../facts/case-facts.ts";
import { staleCauses } from "../facts/staleness.ts";
import { getMetrics } from "../metrics/metric-aliases.ts";
import type { StalenessCurve } from "../result.ts";
import { describeRepeats, describeStaleness } from "./fact-text.ts";
import {
  bad,
  capitalize,
  degraded,
  hasPassed,
  type MeasuredCase,
  type Problem,
  readMetric,
  summarizeProblems,
} from "./findings.ts";
import { findAssumedDelay } from "./lag-text.ts";
import { countOf, lengthText } from "./number-text.ts";
import type { OutcomeEntry } from "./outcome-types.ts";
import { describeStaleQueries } from "./query-text.ts";
import type { Violation } from "./violations.ts";
import { hasInjectedBug } from "./violations.ts";

export interface ConsistencyFindings {
  /** Absent if nothing was checked. */
  readonly entry?: OutcomeEntry;
  /** Wrong results, the most informative first. */
  readonly anomalies: readonly Problem[];
  /** Stale or conflicting reads, which weak consistency permits. */
  readonly weakReads: readonly Problem[];
  /** A check of the reads' freshness failed. */
  readonly hasFailedCheck: boolean;
  /** The strongest guarantee that the run confirmed. Absent after any anomaly or stale read. */
  readonly guarantee?: keyof typeof guaranteeNames;
  /** The checks that passed cover every kind of request in the workload. */
  readonly isComplete: boolean;
}

export const guaranteeNames = {
  serializable: "serializable",
  linearizable: "linearizable",
  "strong-reads": "strong reads linearizable, no stale eventual reads",
  "fresh-reads": "no stale reads",
} as const;

export function describeConsistency(
  result: MeasuredCase,
  facts: CaseFacts,
  violations: readonly Violation[],
): ConsistencyFindings {
  const repeats = describeRepeats(facts.writes);
  const isRetried = readMetric(result, "retries") > 0 && !hasInjectedBug(result);
  const hasCounterFacts =
    repeats !== undefined || facts.writes.losses.some(({ kind }) => kind !== "unread");
  const anomalies = [
    ...(repeats === undefined ? [] : [bad(repeats, "loss", isRetried ? repeatCause : undefined)]),
    ...violations.filter(
      ({ aspect, check }) =>
        aspect === "consistency" && !(hasCounterFacts && counterChecks.includes(check.name)),
    ),
    ...describeCounts(result, anomalyMetrics).map((text) => bad(text, "consistency")),
  ];
  const weakReads = listWeakReads(result, facts, violations);
  const hasFailedCheck = violations.some(({ aspect }) => aspect === "staleness");
  const findings = { anomalies, weakReads, hasFailedCheck, isComplete: false };
  const problems = summarizeProblems([...anomalies, ...weakReads]);
  if (problems !== undefined) {
    const isStrongIntact =
      anomalies.length === 0 && !facts.staleness?.includesStrong && hasLinearizableReads(result);
    const details = [
      problems.detail ?? [],
      isStrongIntact ? "strong reads linearizable" : [],
    ].flat();
    return {
      ...findings,
      entry: { ...problems, ...(details.length > 0 && { detail: details.join("; ") }) },
    };
  }
  const guarantee = findGuarantee(result, facts);
  if (guarantee === undefined) return findings;
  const gaps = listCoverageGaps(result, facts);
  const entry: OutcomeEntry = {
    tone: "good",
    text: capitalize(guaranteeNames[guarantee]),
    ...(gaps.length > 0 && { detail: gaps.join(", ") }),
  };
  return { ...findings, entry, guarantee, isComplete: gaps.length === 0 };
}

const repeatCause = "clients retried after a response was lost";

/** The facts already count what these checks find. */
const counterChecks = ["no-lost-updates", "increments-count-once"];

const hasLinearizableReads = (result: MeasuredCase): boolean =>
  hasPassed(result, "linearizable") && readMetric(result, "strongReadAttemptsServed") > 0;

type CountMetric = readonly [metric: string, noun: string, predicate: string];

const anomalyMetrics: readonly CountMetric[] = [
  ["documentsCountedTwice", "document", "counted twice"],
  ["streamRecordsOutOfOrder", "stream record", "out of order"],
];

const describeCounts = (result: MeasuredCase, metrics: readonly CountMetric[]): string[] =>
  metrics
    .filter(([name]) => readMetric(result, name) > 0)
    .map(([name, noun, predicate]) => `${countOf(readMetric(result, name), noun)} ${predicate}`);

const curveSubjects: Readonly<Record<StalenessCurve["reads"], string>> = {
  strong: "strong reads",
  eventual: "eventual reads",
  index: "index reads",
  region: "reads across Regions",
};

function listWeakReads(
  result: MeasuredCase,
  { staleness, queries = [] }: CaseFacts,
  violations: readonly Violation[],
): readonly Problem[] {
  const failedChecks = violations.filter(({ aspect }) => aspect === "staleness");
  const createProblem = failedChecks.some(({ tone }) => tone === "bad") ? bad : degraded;
  const qualify = (cause: string, kind: "index" | "region") =>
    findAssumedDelay(result.facts, kind) ? `${cause}, after an assumed delay` : cause;
  const cause =
    staleness?.cause === staleCauses.region ? qualify(staleness.cause, "region") : staleness?.cause;
  const measured = staleness?.share
    ? [
        createProblem(
          describeStaleness(staleness),
          "staleness",
          hasInjectedBug(result) ? undefined : cause,
        ),
      ]
    : [];
  const isIndexLagging = describeLag(result) !== undefined;
  const staleQueries = queries
    .filter(({ stale }) => stale > 0)
    .map((each) =>
      createProblem(
        describeStaleQueries(each),
        "staleness",
        each.source === "index" && isIndexLagging ? qualify(staleCauses.index, "index") : undefined,
      ),
    );
  // Results from earlier releases have only curves, which cover too few reads to quote a share.
  const hasCounts = queries.length > 0 || getMetrics(result).staleReads !== undefined;
  // `behind[0]` is the number of returned items that were current.
  const fromCurves = (hasCounts ? [] : (result.staleness ?? []))
    .filter(({ items, behind: [current = items] }) => current < items)
    .filter(({ reads }) => measured.length === 0 || reads === "index" || reads === "region")
    .map(({ reads }) =>
      createProblem(`stale ${curveSubjects[reads]}`, "staleness", curveCauses[reads]),
    );
  const otherChecks = failedChecks.filter(
    ({ check }) =>
      measured.length + staleQueries.length === 0 || !freshnessChecks.includes(check.name),
  );
  const siblings = describeCounts(result, [
    ["siblingReads", "read", "returned conflicting versions"],
  ]);
  return [
    ...measured,
    ...otherChecks,
    ...staleQueries,
    ...(otherChecks.length === 0 ? fromCurves : []),
    ...siblings.map((text) => createProblem(text, "staleness")),
  ];
}

/** The measured share of stale reads already states what these checks find. */
const freshnessChecks = ["no-stale-reads", "dynamo-quorum-reads-are-fresh"];

const curveCauses: Partial<Record<StalenessCurve["reads"], string>> = staleCauses;

function findGuarantee(result: MeasuredCase, facts: CaseFacts): ConsistencyFindings["guarantee"] {
  if (hasPassed(result, "transactions-serializable")) return "serializable";
  if (hasPassed(result, "linearizable")) {
    // That check leaves out eventual reads, which are only checked for staleness.
    if (hasLinearizableReads(result)) return facts.staleness ? "strong-reads" : "linearizable";
    const hasOtherReads =
      facts.staleness || facts.queries?.some(({ source }) => source === "table");
    return hasOtherReads ? "fresh-reads" : "linearizable";
  }
  return hasPassed(result, "no-stale-reads") || facts.staleness ? "fresh-reads" : undefined;
}

/** Lists what the passed checks do not cover. */
function listCoverageGaps(result: MeasuredCase, facts: CaseFacts): readonly string[] {
  const metrics = getMetrics(result);
  const hasUncheckedReads =
    readMetric(result, "eventualReadAttemptsServed") > 0 &&
    facts.staleness === undefined &&
    !hasPassed(result, "no-stale-reads");
  const hasUncheckedTransactions =
    (metrics.transactionsPerSecond ?? metrics.rowsDeletedByJobs) !== undefined &&
    !hasPassed(result, "transactions-serializable");
  // Results from earlier releases have no lag facts, so the lag is stated here instead.
  const lag = describeLag(result);
  const indexGap = facts.lags === undefined ? lag : "except for GSIs";
  return [
    ...(lag === undefined ? [] : [indexGap!]),
    ...(hasUncheckedReads ? ["eventual reads not checked"] : []),
    ...(facts.queries?.some(({ unchecked }) => unchecked > 0) ? ["missing items not checked"] : []),
    ...(hasUncheckedTransactions ? ["isolation not checked"] : []),
  ];
}

/** Describes the delay of an asynchronous index, which exists even if no read observed it. */
export function describeLag(result: MeasuredCase): string | undefined {
  const lag = readMetric(result, "indexLagMax");
  if (lag <= 0) return undefined;
  const qualifier = findAssumedDelay(result.facts, "index") ? "assumed " : "";
  return `${qualifier}index lag up to ${lengthText(lag * 1_000)}`;
}
