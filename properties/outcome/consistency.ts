/** What the application's reads and transactions observed. */

import { countOf, lengthText } from "../../sim/parts/text/number-text.ts";
import { freshnessChecks, staleCauses } from "../facts/staleness.ts";
import { hasInjectedBug } from "../facts/violated-checks.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { OutcomeEntry } from "../results/outcome-result.ts";
import type { MeasuredCase, StalenessCurve } from "../results/run-result.ts";
import { describeRepeats, describeStaleness } from "./fact-text.ts";
import {
  bad,
  capitalize,
  degraded,
  hasPassed,
  lowerFirst,
  type Problem,
  readMetric,
  summarizeProblems,
} from "./findings.ts";
import { findAssumedDelay } from "./lag-text.ts";
import { describeStaleQueries } from "./query-text.ts";
import { describeNoGuarantee, describeStanding } from "./standing-text.ts";
import type { Violation } from "./violations.ts";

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

/** A pass that the system does not guarantee only says what this run saw. */
export function nameGuarantee(
  guarantee: keyof typeof guaranteeNames,
  notGuaranteed: string | undefined,
): string {
  if (notGuaranteed === undefined) return guaranteeNames[guarantee];
  return guarantee.endsWith("reads") ? "no stale reads seen" : "no violation seen";
}

export const notLinearizable = {
  ...degraded("not linearizable", "staleness"),
  name: "not linearizable",
};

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
    ...(repeats === undefined
      ? []
      : [
          {
            ...bad(repeats, "loss", isRetried ? repeatCause : undefined),
            count: facts.writes.appliedTwice!,
          },
        ]),
    ...violations.filter(
      ({ aspect, check }) =>
        aspect === "consistency" && !(hasCounterFacts && counterChecks.includes(check.name)),
    ),
    ...describeCounts(result, anomalyMetrics, (text) => bad(text, "consistency")),
    ...listConsumerAnomalies(result, facts, violations),
  ];
  const stale = listStaleReads(result, facts, violations);
  const conflicts = describeCounts(result, conflictMetrics, (text) => degraded(text, "staleness"));
  const hasWrongResults = anomalies.length + stale.length > 0;
  const isUnexplained =
    facts.linearizability?.verdict === "broken" && !hasWrongResults && conflicts.length === 0;
  const unordered = isUnexplained ? [notLinearizable] : conflicts;
  const findings = {
    anomalies,
    // A headline that states a loss need not add that the history is not linearizable.
    weakReads: [...stale, ...(facts.writes.losses.length > 0 ? conflicts : unordered)],
    hasFailedCheck: violations.some(({ aspect }) => aspect === "staleness"),
    isComplete: false,
  };
  const problems = summarizeProblems([...anomalies, ...stale, ...unordered]);
  const freshness = facts.notGuaranteed?.freshness;
  if (problems !== undefined) {
    const isStrongIntact =
      anomalies.length === 0 && !facts.staleness?.includesStrong && hasLinearizableReads(result);
    const isFresh = !hasWrongResults && hasCheckedFreshness(result, facts);
    const text = isFresh
      ? `${nameGuarantee("fresh-reads", freshness)}, but ${lowerFirst(problems.text)}`
      : problems.text;
    const details = [
      problems.detail,
      isStrongIntact && "strong reads linearizable",
      isUnexplained && describeStanding(facts.linearizability!),
      isFresh && !isUnexplained && freshness && `freshness is ${describeNoGuarantee(freshness)}`,
    ];
    const notGuaranteed = explainProblem(anomalies[0] ?? stale[0], facts);
    return { ...findings, entry: createEntry(problems.tone, text, details, notGuaranteed) };
  }
  const guarantee = findGuarantee(result, facts);
  if (guarantee === undefined) {
    const entry = describeMissingEvidence(result, facts);
    return { ...findings, ...(entry && { entry }) };
  }
  const notGuaranteed = {
    serializable: findCheck(result, "transactions-serializable")?.notGuaranteed,
    linearizable: (facts.linearizability ?? findCheck(result, "linearizable"))?.notGuaranteed,
    "strong-reads": freshness,
    "fresh-reads": freshness,
  }[guarantee];
  const gaps = listCoverageGaps(result, facts);
  const details = [
    notGuaranteed && describeNoGuarantee(notGuaranteed),
    notGuaranteed && guarantee === "strong-reads" && "strong reads linearizable",
    gaps.join(", "),
  ];
  const entry = createEntry(
    "good",
    nameGuarantee(guarantee, notGuaranteed),
    details,
    notGuaranteed,
  );
  return { ...findings, entry, guarantee, isComplete: gaps.length === 0 };
}

function createEntry(
  tone: OutcomeEntry["tone"],
  text: string,
  details: readonly (string | false | undefined)[],
  notGuaranteed: string | undefined,
): OutcomeEntry {
  const detail = details.filter(Boolean).join("; ");
  return {
    tone,
    text: capitalize(text),
    ...(detail && { detail }),
    ...(notGuaranteed && { notGuaranteed }),
  };
}

/** Returns why the system allows a wrong result or, without one, a history that is not linearizable. */
function explainProblem(problem: Problem | Violation | undefined, facts: CaseFacts) {
  if (problem === undefined) return facts.linearizability?.notGuaranteed;
  if ("check" in problem) return problem.check.notGuaranteed;
  if (problem.aspect !== "staleness") return problem.cause;
  return facts.notGuaranteed?.freshness;
}

const findCheck = ({ properties }: MeasuredCase, name: string) =>
  properties.find((each) => each.name === name);

function describeMissingEvidence(result: MeasuredCase, facts: CaseFacts): OutcomeEntry | undefined {
  if (!facts.linearizability?.lacksEvidence) return undefined;
  const hasReads =
    facts.queries !== undefined ||
    ["strong", "eventual"].some((type) => readMetric(result, `${type}ReadAttemptsServed`) > 0);
  return { tone: "unknown", text: hasReads ? "No reads of written items" : noReads };
}

export const noReads = "No reads";

const repeatCause = "clients retried after a response was lost";

/** The facts already count what these checks find. */
const counterChecks = ["no-lost-updates", "increments-count-once"];

const hasLinearizableReads = (result: MeasuredCase): boolean =>
  hasPassed(result, "linearizable") && readMetric(result, "strongReadAttemptsServed") > 0;

type CountMetric = readonly [metric: string, noun: string, predicate: string];

const anomalyMetrics: readonly CountMetric[] = [
  ["documentsCountedTwice", "document", "counted twice"],
];

/** A route may reorder records, which matters only if a consumer's result is then wrong. */
function listConsumerAnomalies(
  result: MeasuredCase,
  { consumers = [] }: CaseFacts,
  violations: readonly Violation[],
): readonly Problem[] {
  const routed = consumers.reduce((sum, it) => sum + (it.route ? it.outOfOrder : 0), 0);
  const reordered = readMetric(result, "streamRecordsOutOfOrder") - routed;
  const isReported = violations.some(({ check }) => check.name === "stream-consumers-match-tables");
  const wrong = isReported ? undefined : consumers.find(({ mismatch }) => mismatch);
  const text = "stream consumer does not match the table";
  return [
    wrong ? { ...bad(text, "consistency", `${wrong.name} has ${wrong.mismatch}`), name: text } : [],
    reordered > 0
      ? {
          ...bad(`${countOf(reordered, "stream record")} out of order`, "consistency"),
          count: reordered,
        }
      : [],
  ].flat();
}

const conflictMetrics: readonly CountMetric[] = [
  ["siblingReads", "read", "returned conflicting versions"],
];

const describeCounts = (
  result: MeasuredCase,
  metrics: readonly CountMetric[],
  create: (text: string) => Problem,
): Problem[] =>
  metrics.flatMap(([name, noun, predicate]) => {
    const count = readMetric(result, name);
    return count > 0 ? { ...create(`${countOf(count, noun)} ${predicate}`), count } : [];
  });

const curveSubjects: Readonly<Record<StalenessCurve["reads"], string>> = {
  strong: "strong reads",
  eventual: "eventual reads",
  index: "index reads",
  region: "reads across Regions",
};

function listStaleReads(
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
        each.source === "index" && !each.isLocal && isIndexLagging
          ? qualify(staleCauses.index, "index")
          : undefined,
      ),
    );
  // Without counts, only the curves show stale reads. They cover too few reads to quote a share.
  const hasCounts = queries.length > 0 || result.measures.staleReads !== undefined;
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
  return [
    ...measured,
    ...otherChecks,
    ...staleQueries,
    ...(otherChecks.length === 0 ? fromCurves : []),
  ];
}

const curveCauses: Partial<Record<StalenessCurve["reads"], string>> = staleCauses;

function findGuarantee(result: MeasuredCase, facts: CaseFacts): ConsistencyFindings["guarantee"] {
  if (hasPassed(result, "transactions-serializable")) return "serializable";
  const { linearizability, staleness, queries = [] } = facts;
  const isLinearizable = linearizability?.verdict === "holds";
  if (isLinearizable && linearizability.notGuaranteed === undefined) return "linearizable";
  // That check leaves out eventual reads, which are only checked for staleness.
  if (hasLinearizableReads(result)) return staleness ? "strong-reads" : "linearizable";
  const hasOtherReads =
    staleness || queries.some(({ source, lacksEvidence }) => source === "table" && !lacksEvidence);
  if (!hasOtherReads && (isLinearizable || hasPassed(result, "linearizable")))
    return "linearizable";
  return hasCheckedFreshness(result, facts) ? "fresh-reads" : undefined;
}

const hasCheckedFreshness = (result: MeasuredCase, { staleness, queries = [] }: CaseFacts) =>
  freshnessChecks.some((name) => hasPassed(result, name)) ||
  staleness !== undefined ||
  queries.some(({ lacksEvidence }) => !lacksEvidence);

/** Lists what the passed checks do not cover. */
function listCoverageGaps(result: MeasuredCase, facts: CaseFacts): readonly string[] {
  const metrics = result.measures;
  const hasUncheckedReads =
    readMetric(result, "eventualReadAttemptsServed") > 0 &&
    facts.staleness === undefined &&
    !hasPassed(result, "no-stale-reads");
  const hasUncheckedTransactions =
    (metrics.transactionsPerSecond ?? metrics.rowsDeletedByJobs) !== undefined &&
    !hasPassed(result, "transactions-serializable");
  // Without lag facts, nothing else states the lag.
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
