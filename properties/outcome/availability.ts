/** Whether the application's requests were served, and if not, why. */

import { countOf, lengthText, shareText } from "../../sim/parts/text/number-text.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { Availability } from "../results/outcome-result.ts";
import type { MeasuredCase } from "../results/run-result.ts";
import {
  countFailures,
  describeDeniedRetries,
  describeOutages,
  describeOwnWriteConflicts,
  describeReadOutage,
  describeUnsent,
} from "./fact-text.ts";
import { degraded, type Problem, readMetric } from "./findings.ts";
import { describeThrottlingCauses } from "./throttling-text.ts";
import { explainUnserved, isDueToThrottling, listUnserved } from "./unserved-text.ts";
import type { Violation } from "./violations.ts";

/** Next to another problem, the label mentions only failures with at least this share. */
const notableShare = 0.01;

/** Without a fault, a wait of this many µs is mentioned. */
const notableWait = 1_000_000;
/** A wait of this many µs also degrades the outcome. */
export const degradingWait = 5_000_000;

export interface AvailabilityFindings {
  readonly entry: Availability;
  /** The most important comes first. */
  readonly problems: readonly Problem[];
  /** The main problem is conflicts between requests, so the system itself was available. */
  readonly isContention: boolean;
}

/** Returns undefined if the workload had no requests. */
export function describeAvailability(
  result: MeasuredCase,
  facts: CaseFacts,
  violations: readonly Violation[],
): AvailabilityFindings | undefined {
  const { requests, localOutage: outage = facts.outage } = facts;
  if (requests === undefined) return undefined;
  const { total, served } = requests;
  const throttled = countFailures(requests, "throttled");
  const symptoms = findSymptoms(result, facts, violations);
  const details = listDetails(requests, symptoms);
  const problems = rankProblems(result, facts, symptoms);
  const { outages, failedChecks, failures } = symptoms;
  return {
    entry: {
      tone: problems[0]?.tone ?? "good",
      text: `${shareText(served / total)} served`,
      ...(details.length > 0 && { detail: details.join(", ") }),
      servedShare: served / total,
      ...(throttled > 0 && { throttledShare: throttled / total }),
      ...(outage && { writeOutage: outage.until - outage.from }),
    },
    problems,
    isContention: failures[0]?.kind === "aborted" && outages.length + failedChecks.length === 0,
  };
}

type Symptoms = ReturnType<typeof findSymptoms>;

function findSymptoms(result: MeasuredCase, facts: CaseFacts, violations: readonly Violation[]) {
  const requests = facts.requests!;
  const outages = [describeOutages(facts), describeReadOutage(facts)].flatMap((text) => text ?? []);
  const failures = listUnserved(requests);
  const retriedThrottling =
    countFailures(requests, "throttled") > 0 ? [] : describeOtherThrottling(result, facts);
  // A failed check is omitted if a measurement already states the problem with numbers.
  const isMeasured = outages.length + failures.length + retriedThrottling.length > 0;
  const failedChecks = violations.filter(
    ({ aspect, check }) =>
      aspect === "availability" && (!isMeasured || check.name === "recovers-after-healing"),
  );
  const clientIssues = [describeUnsent, describeOwnWriteConflicts].flatMap(
    (describe) => describe(requests) ?? [],
  );
  return { outages, failures, retriedThrottling, failedChecks, clientIssues };
}

/** Lists every symptom, for the availability entry. A long wait appears only if it is the only one. */
function listDetails(
  { longestWait, isDelayedByFault }: NonNullable<CaseFacts["requests"]>,
  { failedChecks, outages, failures, retriedThrottling, clientIssues }: Symptoms,
): readonly string[] {
  const details = [
    ...failedChecks.map(({ text }) => text),
    ...outages,
    ...failures.map(({ share, word }) => `${shareText(share)} ${word}`),
    ...retriedThrottling,
  ];
  if (details.length === 0 && (isDelayedByFault || longestWait >= notableWait))
    details.push(describeWait(longestWait));
  return [...details, ...clientIssues];
}

/** Lists the symptoms that deserve the outcome's label, with the most important first. */
function rankProblems(
  result: MeasuredCase,
  facts: CaseFacts,
  { failedChecks, outages, retriedThrottling, clientIssues }: Symptoms,
): readonly Problem[] {
  const major = [
    ...failedChecks.slice(0, 1),
    ...outages.map((text) => degraded(text, "outage")),
    ...findSlowdownBesideOutages(result, facts),
    ...listFailureProblems(facts, outages.length > 0),
  ];
  const ranked = major.length > 0 ? major : findMinorProblem(facts, retriedThrottling);
  // Throttling comes first if it is the reason that the table fails its workload.
  if (facts.failsCapacity === "now")
    ranked.sort(
      (one, other) => Number(other.failure === "throttled") - Number(one.failure === "throttled"),
    );
  return [...ranked, ...clientIssues.map((text) => degraded(text, "availability"))];
}

const describeWait = (wait: number): string => `requests waited up to ${lengthText(wait)}`;

/** The most frequent failure is mentioned however rare it is, unless there was an outage. */
function listFailureProblems(facts: CaseFacts, hasOutage: boolean): Problem[] {
  const { requests, failsCapacity } = facts;
  return listUnserved(requests)
    .filter(
      (group, index) =>
        (index === 0 && !hasOutage) ||
        (isDueToThrottling(group) && failsCapacity === "now") ||
        group.share >= notableShare,
    )
    .map((group, index, all) => {
      // Only a request that got an error, other than a rejection, can run out of retries.
      const isLastRetried =
        index ===
        all.findLastIndex(({ kind }) => ["failed", "throttled", "aborted"].includes(kind));
      const quota = isLastRetried && describeDeniedRetries(requests!);
      const cause = [explainUnserved(group, facts), quota].filter(Boolean).join("; ") || undefined;
      const text = `${shareText(group.share)} of requests ${group.phrase}`;
      return { failure: group.members[0]!.cause, ...degraded(text, "availability", cause) };
    });
}

/** A fault must raise p99 latency by this factor, and to at least this many ms, to be a finding. */
const [notableSlowdown, notableLatency] = [10, 20];

/** Describes the highest p99 latency during the faults that is far above its usual value and at least `min` µs. */
export function describeSlowdown(result: MeasuredCase, min = 0): string | undefined {
  const [slowest] = Object.entries({ write: "write", strongRead: "read", eventualRead: "read" })
    .map(([kind, noun]) => {
      const read = (period: string) => readMetric(result, `${kind}Latency${period}FaultsP99`);
      return { noun, usual: read("Before") || read("After"), during: read("During") };
    })
    .filter(
      ({ usual, during }) =>
        usual > 0 && during >= Math.max(notableLatency, notableSlowdown * usual, min / 1_000),
    )
    .sort((one, other) => other.during - one.during);
  return (
    slowest &&
    `faults raised p99 ${slowest.noun} latency from ${lengthText(slowest.usual * 1_000)} to ${lengthText(slowest.during * 1_000)}`
  );
}

/** An outage can span a few overlapping requests, so it can slightly exceed their latency. */
const latencyTolerance = 0.9;

/** An outage that is no longer than a slow request may be a small part of a long slowdown. */
function findSlowdownBesideOutages(result: MeasuredCase, facts: CaseFacts): Problem[] {
  const { outage, minorityOutage, localOutage, readOutage, leadership } = facts;
  const [longest] = [outage, minorityOutage, localOutage, readOutage]
    .filter((each) => each !== undefined)
    .sort((one, other) => other.until - other.from - (one.until - one.from));
  if (longest === undefined) return [];
  const { from, until } = longest;
  // The latency of requests that waited for a failover only repeats the outage.
  if (leadership?.takeovers.some(({ at }) => from <= at && at <= until)) return [];
  const text = describeSlowdown(result, latencyTolerance * (until - from));
  return text === undefined ? [] : [degraded(text, "availability")];
}

/** For a case that served every request, returns its retried throttling or its long wait, if any. */
function findMinorProblem(
  { requests, throttling }: CaseFacts,
  [retried]: readonly string[],
): Problem[] {
  if (retried !== undefined)
    return [degraded(retried, "availability", describeThrottlingCauses(throttling))];
  const { longestWait, isDelayedByFault } = requests!;
  return isDelayedByFault || longestWait >= degradingWait
    ? [degraded(describeWait(longestWait), "availability")]
    : [];
}

/** Describes throttling that did not make any of the workload's requests fail. */
function describeOtherThrottling(result: MeasuredCase, { requests }: CaseFacts): readonly string[] {
  const attempts = requests?.throttledAttempts ?? 0;
  const streamReads = readMetric(result, "streamReadsThrottled");
  return [
    ...(attempts > 0 ? [`${countOf(attempts, "attempt")} throttled and retried`] : []),
    ...(streamReads > 0 ? [`${countOf(streamReads, "stream read")} throttled`] : []),
  ];
}

/** True if any request or attempt was throttled, even if a retry succeeded. */
export const hasThrottling = (result: MeasuredCase, facts: CaseFacts): boolean =>
  countFailures(facts.requests, "throttled") > 0 ||
  describeOtherThrottling(result, facts).length > 0;
