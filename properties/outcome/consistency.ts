/** What the application's reads and transactions observed. */

import { countOf, lengthText, shareText } from "../number-text.ts";
import type { StalenessCurve } from "../result.ts";
import {
  bad,
  degraded,
  type Harm,
  hasPassed,
  type MeasuredCase,
  readMetric,
  summarizeHarms,
} from "./findings.ts";
import type { OutcomeEntry } from "./outcome-types.ts";
import type { Violation } from "./violations.ts";

export interface ConsistencyFindings {
  /** Absent if nothing was checked. */
  readonly entry?: OutcomeEntry;
  /** Wrong results, the most informative first. */
  readonly anomalies: readonly Harm[];
  /** Stale or conflicting reads, which weak consistency permits. */
  readonly weakReads: readonly Harm[];
  /** The checks that passed cover every kind of request in the workload. */
  readonly isComplete: boolean;
}

export function describeConsistency(
  result: MeasuredCase,
  violations: readonly Violation[],
): ConsistencyFindings {
  const anomalies = [
    ...violations.filter(({ aspect }) => aspect === "consistency"),
    ...describeCounts(result, anomalyMetrics).map(bad),
  ];
  const weakReads = listWeakReads(result, violations);
  const harms = summarizeHarms([...anomalies, ...weakReads]);
  if (harms !== undefined) {
    const isStrongIntact = anomalies.length === 0 && hasLinearizableReads(result);
    const details = [harms.detail ?? [], isStrongIntact ? "strong reads linearizable" : []].flat();
    const entry = { ...harms, ...(details.length > 0 && { detail: details.join(", ") }) };
    return { entry, anomalies, weakReads, isComplete: false };
  }
  const guarantee = nameGuarantee(result);
  if (guarantee === undefined) return { anomalies, weakReads, isComplete: false };
  const gaps = listGaps(result);
  const entry: OutcomeEntry = {
    tone: "good",
    text: guarantee,
    ...(gaps.length > 0 && { detail: gaps.join(", ") }),
  };
  return { entry, anomalies, weakReads, isComplete: gaps.length === 0 };
}

const hasLinearizableReads = (result: MeasuredCase): boolean =>
  hasPassed(result, "linearizable") && readMetric(result, "strongReadOk") > 0;

type CountMetric = readonly [metric: string, noun: string, predicate: string];

const anomalyMetrics: readonly CountMetric[] = [
  ["countedTwice", "document", "counted twice"],
  ["streamMisordered", "stream record", "out of order"],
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

function listWeakReads(result: MeasuredCase, violations: readonly Violation[]): readonly Harm[] {
  const { measures, staleness = [] } = result;
  const [subject, share] = measures.staleReads
    ? ["reads", measures.staleReads.value]
    : ["eventual reads", readMetric(result, "staleShare")];
  const measured = share > 0 ? [`${shareText(share)} of ${subject} stale`] : [];
  const failedChecks = violations.filter(({ aspect }) => aspect === "staleness");
  // A curve counts only the reads of items that had been written, so its share is not comparable.
  const fromCurves = staleness
    .filter(({ items, behind: [current = items] }) => current < items)
    .filter(({ reads }) => share === 0 || reads === "index" || reads === "region")
    .map(({ reads }) => `stale ${curveSubjects[reads]}`);
  const otherChecks = failedChecks.filter(({ text }) => share === 0 || text !== "stale reads");
  const tone = failedChecks.some((each) => each.tone === "bad") ? bad : degraded;
  return [
    ...measured,
    ...otherChecks.map(({ text }) => text),
    ...(otherChecks.length === 0 ? fromCurves : []),
    ...describeCounts(result, [["siblingReads", "read", "returned conflicting versions"]]),
  ].map(tone);
}

function nameGuarantee(result: MeasuredCase): string | undefined {
  if (hasPassed(result, "transactions-serializable")) return "Serializable";
  if (hasPassed(result, "linearizable")) return "Linearizable";
  const isFresh = hasPassed(result, "no-stale-reads") || isStalenessMeasured(result);
  return isFresh ? "No stale reads" : undefined;
}

const isStalenessMeasured = ({ measures }: MeasuredCase): boolean =>
  measures.staleReads !== undefined || measures.staleShare !== undefined;

/** Lists what the passed checks do not cover. */
function listGaps(result: MeasuredCase): readonly string[] {
  const { measures } = result;
  const hasUncheckedReads =
    readMetric(result, "eventualReadOk") > 0 &&
    !isStalenessMeasured(result) &&
    !hasPassed(result, "no-stale-reads");
  const hasUncheckedTransactions =
    (measures.transactionsPerSecond ?? measures.rowsDeletedByJobs) !== undefined &&
    !hasPassed(result, "transactions-serializable");
  const lag = describeLag(result);
  return [
    ...(lag === undefined ? [] : [lag]),
    ...(hasUncheckedReads ? ["eventual reads not checked"] : []),
    ...(hasUncheckedTransactions ? ["isolation not checked"] : []),
  ];
}

/** Describes the delay of an asynchronous index, which exists even if no read observed it. */
export function describeLag(result: MeasuredCase): string | undefined {
  const lag = readMetric(result, "indexLagMax");
  return lag > 0 ? `index lag up to ${lengthText(lag * 1_000)}` : undefined;
}
