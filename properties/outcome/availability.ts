/** Whether the application's requests were served, and if not, why. */

import type { CaseFacts } from "../facts/case-facts.ts";
import { countOf, lengthText, shareText } from "../number-text.ts";
import {
  countFailures,
  describeDeniedRetries,
  describeOutages,
  describeOwnWriteConflicts,
  describeReadOutage,
  describeUnsent,
  groupFailures,
} from "./fact-text.ts";
import { degraded, type Harm, type MeasuredCase, readMetric } from "./findings.ts";
import type { Availability } from "./outcome-types.ts";
import { describeThrottlingCauses } from "./throttling-text.ts";
import type { Violation } from "./violations.ts";

/** Next to another problem, the label mentions only failures with at least this share. */
const notableShare = 0.01;

/** In µs. Without a fault, a wait is mentioned from `notableWait` and a harm from `harmfulWait`. */
const [notableWait, harmfulWait] = [1_000_000, 5_000_000];

export interface AvailabilityFindings {
  readonly entry: Availability;
  /** The main problems (harms), with the most important first. */
  readonly harms: readonly Harm[];
  /** The main problem is conflicts between requests, so the system itself was available. */
  readonly isContention: boolean;
}

/** Returns undefined if the workload had no requests. */
export function describeAvailability(
  result: MeasuredCase,
  facts: CaseFacts,
  violations: readonly Violation[],
): AvailabilityFindings | undefined {
  const { requests, outage } = facts;
  if (requests === undefined) return undefined;
  const { total, served, longestWait } = requests;
  const throttled = countFailures(requests, "throttled");
  const outages = [describeOutages(facts), describeReadOutage(facts)].flatMap((text) =>
    text === undefined ? [] : degraded(text, "outage"),
  );
  const failures = groupFailures(requests.failures, "cause");
  const retriedTexts = throttled > 0 ? [] : describeOtherThrottling(result, facts);
  const measuredTexts = [
    ...outages.map(({ text }) => text),
    ...failures.map(({ name, count }) => `${shareText(count / total)} ${name}`),
    ...retriedTexts,
  ];
  // Omit failed availability checks if the measurements already state the problem with numbers.
  const checks = violations.filter(
    ({ aspect, check }) =>
      aspect === "availability" &&
      (measuredTexts.length === 0 || check.name === "recovers-after-healing"),
  );
  const problems = [...checks.map(({ text }) => text), ...measuredTexts];
  const clientTexts = [describeUnsent, describeOwnWriteConflicts].flatMap(
    (describe) => describe(requests) ?? [],
  );
  const details = [
    ...(problems.length === 0 && (requests.isDelayedByFault || longestWait >= notableWait)
      ? [describeWait(longestWait)]
      : problems),
    ...clientTexts,
  ];
  const mainHarms = [
    ...checks.slice(0, 1),
    ...outages,
    ...listFailureHarms(facts, outages.length > 0),
  ];
  const harms = mainHarms.length > 0 ? mainHarms : findMinorHarm(facts, retriedTexts);
  // A harm with a cause stays last, because the label prints the cause at its end.
  const position = harms.at(-1)?.cause === undefined ? harms.length : -1;
  harms.splice(position, 0, ...clientTexts.map((text) => degraded(text, "availability")));
  return {
    entry: {
      tone: harms[0]?.tone ?? "good",
      text: `${shareText(served / total)} served`,
      ...(details.length > 0 && { detail: details.join(", ") }),
      servedShare: served / total,
      ...(throttled > 0 && { throttledShare: throttled / total }),
      ...(outage && { writeOutage: outage.until - outage.from }),
    },
    harms,
    isContention: failures[0]?.name === "aborted" && outages.length + checks.length === 0,
  };
}

const describeWait = (wait: number): string => `requests waited up to ${lengthText(wait)}`;

/** The most frequent failure is mentioned however rare it is, unless there was an outage. */
function listFailureHarms({ requests, throttling }: CaseFacts, hasOutage: boolean): Harm[] {
  const { failures, total } = requests!;
  return groupFailures(failures, "cause")
    .filter(({ count }, index) => (index === 0 && !hasOutage) || count / total >= notableShare)
    .map(({ name, count }, index, { length }) => {
      const limit = name === "throttled" ? describeThrottlingCauses(throttling) : undefined;
      const quota = index === length - 1 && describeDeniedRetries(requests!);
      const cause = [limit, quota].filter(Boolean).join("; ") || undefined;
      return degraded(`${shareText(count / total)} of requests ${name}`, "availability", cause);
    });
}

/** For a case that served every request, returns its retried throttling or its long wait, if any. */
function findMinorHarm({ requests, throttling }: CaseFacts, [retried]: readonly string[]): Harm[] {
  if (retried !== undefined)
    return [degraded(retried, "availability", describeThrottlingCauses(throttling))];
  const { longestWait, isDelayedByFault } = requests!;
  return isDelayedByFault || longestWait >= harmfulWait
    ? [degraded(describeWait(longestWait), "availability")]
    : [];
}

/** Describes throttling that did not make any of the workload's requests fail. */
function describeOtherThrottling(result: MeasuredCase, { requests }: CaseFacts): readonly string[] {
  const attempts = requests?.throttledAttempts ?? 0;
  const streamReads = readMetric(result, "streamReadsRefused");
  return [
    ...(attempts > 0 ? [`${countOf(attempts, "attempt")} throttled and retried`] : []),
    ...(streamReads > 0 ? [`${countOf(streamReads, "stream read")} throttled`] : []),
  ];
}

/** True if any request or attempt was throttled, even if a retry succeeded. */
export const hasThrottling = (result: MeasuredCase, facts: CaseFacts): boolean =>
  countFailures(facts.requests, "throttled") > 0 ||
  describeOtherThrottling(result, facts).length > 0;
