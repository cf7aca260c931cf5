/** Explains a run that served few requests, and keeps one that served none from passing. */

import type { Figure } from "../../../properties/property.ts";

/**
 * Returns a clause such as "most often rejected (unavailable)", from the metrics that count failed
 * requests by reason. Returns undefined if no request failed.
 */
export function describeCommonestError(
  names: readonly string[],
  getValue: (name: string) => number | undefined,
): string | undefined {
  const [commonest = ""] = names
    .filter((name) => reasonMetric.test(name) && getValue(name))
    .sort((one, other) => getValue(other)! - getValue(one)!);
  const [, outcome, reason] = reasonMetric.exec(commonest) ?? [];
  if (reason === undefined) return undefined;
  const words = reason.replace(/(?<=.)[A-Z]/g, "-$&").toLowerCase();
  return `most often ${outcome === "refused" ? "rejected" : outcome} (${words})`;
}

const reasonMetric = /^(refused|unanswered)([A-Z]\w*)$/;

export const servesRequests: Figure = {
  kind: "figure",
  name: "serves-requests",
  label: "serves requests",
  statement: "The system serves at least one request, unless the file expects failures.",
  source: "guard against a run that tests nothing",
  judge(measures) {
    if ((measures.requestsServed?.value ?? 0) > 0)
      return { verdict: "holds", checked: 1, reason: "requests were served" };
    const error = describeCommonestError(Object.keys(measures), (name) => measures[name]?.value);
    const reason =
      error === undefined
        ? "the workload sent no request"
        : `no request was served; they were ${error}. If that is intended, expect requestsServed: {max: 0%} under metrics`;
    return { verdict: "unknown", checked: 0, reason };
  },
};

/** The reason metrics of the listed systems, for an answer, which can only look metrics up by name. */
export const failureMetrics = `TimeOut NoAnswer NoLeader LeaderChanged TooFewReplicas Unsupported
  TransactionCanceled InProgress Throttled Unavailable NoHostAvailable ReadTimeout WriteTimeout
  ReadFailure NetworkError NoPrimary PrimarySteppedDown PrimaryDemoted WriteConflict
  WriteConcernTimeout UnsatisfiableWriteConcern NoSuchTransaction SerializationFailure Deadlock
  LockTimeout QueryCanceled ConflictWithRecovery TransactionAborted RolledBack`
  .split(/\s+/)
  .flatMap((reason) => [`refused${reason}`, `unanswered${reason}`]);
