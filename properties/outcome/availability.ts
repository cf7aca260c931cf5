/** Whether the application's requests were served, and if not, why. */

import { countOf, lengthText, shareText } from "../number-text.ts";
import { degraded, type Harm, type MeasuredCase, readMetric } from "./findings.ts";
import type { Availability } from "./outcome-types.ts";
import type { Violation } from "./violations.ts";

type FailureKind = "throttled" | "aborted" | "rejected" | "failed";

/** Classifies the error of a request's last attempt. Any other error means that it failed. */
const failureKinds: readonly (readonly [FailureKind, RegExp])[] = [
  ["throttled", /^refused(Throttled$|(Table|Index)(Read|Write))/],
  [
    "aborted",
    /^refused.*(Conflict|Deadlock|Serialization|LockTimeout|Canceled|Aborted|InProgress)/,
  ],
  ["rejected", /^refused(Unsupported|Validation|Invalid|.*(SizeLimit|TooLarge|TooLong))/],
];

/** Counts the requests that were not served. `refusedByIndex` repeats other metrics' requests. */
function countFailures({ measures }: MeasuredCase): Record<FailureKind, number> {
  const counts = { throttled: 0, aborted: 0, rejected: 0, failed: 0 };
  for (const [name, { value }] of Object.entries(measures)) {
    if (!/^(refused|unanswered)[A-Z]/.test(name) || name === "refusedByIndex") continue;
    counts[failureKinds.find(([, pattern]) => pattern.test(name))?.[0] ?? "failed"] += value;
  }
  return counts;
}

/** A shorter pause, in ms, is reported only if it fails a check. */
export const minOutage = 250;

/** With fewer failed writes, the time until the next success may be mostly idle time. */
const minFailedWrites = 20;

/**
 * Returns the longest write outage in µs, if it was one. The metric is the longest time from a
 * pending write to the next acknowledgment, which also grows with throttling, failed conditions,
 * high latency and idle time after a failed write.
 */
function findWriteOutage(
  result: MeasuredCase,
  { failed, throttled }: Record<FailureKind, number>,
  isOverLimit: boolean,
): number | undefined {
  const read = (name: string): number => readMetric(result, name);
  const outage = read("longestOutage");
  if (!isOverLimit && outage < minOutage) return undefined;
  const isBackoff = read("throttled") > 0 && read("writeUnknown") === 0;
  // Without faults, a long or failed transaction is due to think time or contention.
  const readIfFaulted = (name: string): number => (result.evidence?.faults ? read(name) : 0);
  const longestWait = Math.max(
    read("writeWaitServedOrNotMax"),
    read("writeLatencyMax"),
    readIfFaulted("transactionDurationMax"),
  );
  const usualLatency = read("writeLatencyBeforeFaultsP50") || read("writeLatencyP50");
  const hasWaited = !isBackoff && longestWait >= 0.9 * outage && outage >= 5 * usualLatency;
  const failedWrites =
    read("writeUnknown") +
    read("writeRefused") +
    readIfFaulted("transactionAttemptsFailed") -
    read("conditionsFailed");
  const hasFailed = Math.min(failed, failedWrites) >= minFailedWrites && failed >= throttled;
  return hasWaited || hasFailed ? Math.round(outage * 1_000) : undefined;
}

/** The share of failed requests from which the label mentions them next to an outage. */
const notableShare = 0.1;

/** The waits, in ms, from which a request that succeeded is mentioned, and counts as a problem. */
const [notableWait, harmfulWait] = [1_000, 5_000];

/** Some clients or partitions can stall while others are served, which `longestOutage` misses. */
const findLongestWait = ({ measures }: MeasuredCase): number =>
  Object.entries(measures)
    .filter(([name]) => name.endsWith("WaitServedOrNotMax"))
    .reduce((max, [, { value }]) => Math.max(max, value), 0);

/** While one side of a partition serves writes, the other can wait far longer than the outage. */
function describeStall(result: MeasuredCase, writeOutage: number): string {
  const wait = readMetric(result, "writeLatencyMax");
  const isStalled = wait >= harmfulWait && wait * 1_000 >= 2 * writeOutage;
  return isStalled && !hasThrottling(result) ? ` (some waited ${lengthText(wait * 1_000)})` : "";
}

export interface AvailabilityFindings {
  readonly entry: Availability;
  /** The main problem, worded as a label. Absent if there was none. */
  readonly harm?: Harm;
  /** The main problem is conflicts between requests, so the system itself was available. */
  readonly isContention: boolean;
}

/** Returns undefined if the workload had no requests. */
export function describeAvailability(
  result: MeasuredCase,
  violations: readonly Violation[],
): AvailabilityFindings | undefined {
  const requests = readMetric(result, "requests");
  const servedShare = result.measures.requestsServed?.value;
  if (requests === 0 || servedShare === undefined) return undefined;
  const counts = countFailures(result);
  const failedChecks = violations.filter(({ aspect }) => aspect === "availability");
  const isOverLimit = failedChecks.some(({ check }) => /^(outage|writes resume)/.test(check.name));
  const writeOutage = findWriteOutage(result, counts, isOverLimit);
  const failures = Object.entries(counts)
    .filter(([, count]) => count > 0)
    .sort(([, one], [, other]) => other - one)
    .map(([kind, count]) => ({ kind, share: count / requests }));
  const bound = readMetric(result, "unfinishedOutages") > 0 ? "at least " : "";
  const outages =
    writeOutage === undefined
      ? []
      : [
          `writes unavailable for ${bound}${lengthText(writeOutage)}${describeStall(result, writeOutage)}`,
        ];
  const throttling = counts.throttled > 0 ? [] : describeOtherThrottling(result);
  const measured = [
    ...outages,
    ...failures.map(({ kind, share }) => `${shareText(share)} ${kind}`),
    ...throttling,
  ];
  const unrecovered = failedChecks.find(({ check }) => check.name === "recovers-after-healing");
  const checks = measured.length === 0 ? failedChecks : unrecovered ? [unrecovered] : [];
  const problems = [...checks.map(({ text }) => text), ...measured];
  const wait = problems.length === 0 ? findLongestWait(result) : 0;
  const waitText = `requests waited up to ${lengthText(wait * 1_000)}`;
  const details = wait >= notableWait ? [waitText] : problems;

  const [main] = failures;
  const isMainShown = main !== undefined && (outages.length === 0 || main.share >= notableShare);
  const mainText = isMainShown ? [`${shareText(main.share)} of requests ${main.kind}`] : [];
  const label = [...outages, ...mainText].join(", ") || problems[0];
  const stall = wait >= harmfulWait ? degraded(waitText) : undefined;
  const harm = unrecovered ?? (label === undefined ? stall : degraded(label));
  return {
    entry: {
      tone: harm?.tone ?? "good",
      text: `${shareText(servedShare)} served`,
      ...(details.length > 0 && { detail: details.join(", ") }),
      servedShare,
      ...(counts.throttled > 0 && { throttledShare: counts.throttled / requests }),
      ...(writeOutage !== undefined && { writeOutage }),
    },
    ...(harm && { harm }),
    isContention: main?.kind === "aborted" && outages.length === 0 && unrecovered === undefined,
  };
}

/** Describes throttling that did not make any of the workload's requests fail. */
function describeOtherThrottling(result: MeasuredCase): readonly string[] {
  const attempts = readMetric(result, "throttled");
  const streamReads = readMetric(result, "streamReadsRefused");
  return [
    ...(attempts > 0 ? [`${countOf(attempts, "attempt")} throttled and retried`] : []),
    ...(streamReads > 0 ? [`${countOf(streamReads, "stream read")} throttled`] : []),
  ];
}

/** True if any request or attempt was throttled, even if a retry succeeded. */
export const hasThrottling = (result: MeasuredCase): boolean =>
  countFailures(result).throttled > 0 || describeOtherThrottling(result).length > 0;
