/** The requests of a case that were not served, with the word and the cause of each kind. */

import { stillWaiting } from "../../sim/client/request-classes.ts";
import { type UnservedKind, unservedWords } from "../../sim/client/unserved.ts";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import type { Finding } from "../contracts/property.ts";
import type { CaseFacts, RequestFacts, UnservedCount } from "../results/case-facts.ts";
import type { CheckDescription, Verdict } from "../results/verdict.ts";
import { describeThrottlingCauses } from "./throttling-text.ts";

export interface UnservedGroup {
  readonly kind: UnservedKind;
  /** For a cell, such as "still waiting". */
  readonly word: string;
  /** For a sentence, such as "still waiting when the workload ended". */
  readonly phrase: string;
  readonly count: number;
  /** Of all requests. */
  readonly share: number;
  /** The most frequent comes first. */
  readonly members: readonly UnservedCount[];
}

/** Each unserved request is in exactly one group. The largest group comes first. */
export function listUnserved(requests: RequestFacts | undefined): readonly UnservedGroup[] {
  const counts =
    requests?.unserved ??
    requests?.failures.map(
      (each): UnservedCount => ({
        ...each,
        kind: each.reason === stillWaiting ? "waiting" : each.cause,
      }),
    );
  return [...groupBy(counts ?? [], ({ kind }) => kind).values()]
    .map((members): UnservedGroup => {
      const { kind } = members[0]!;
      const count = members.reduce((sum, each) => sum + each.count, 0);
      const word = unservedWords[kind];
      const phrase = kind === "waiting" ? `${word} when the workload ended` : word;
      return { kind, word, phrase, count, share: count / requests!.total, members };
    })
    .sort((one, other) => other.count - one.count);
}

/** True if a capacity limit is the cause of every request of the group. */
export const isDueToThrottling = ({ members }: UnservedGroup): boolean =>
  members.every(({ cause }) => cause === "throttled");

/** By the error, or by the reason of a cancellation. Other errors do not show their cause. */
const abortCauses: ReadonlyMap<string, string> = new Map([
  ["TransactionConflict", "transaction conflicts"],
  ["transaction-conflict", "transaction conflicts"],
  ["write-conflict", "transaction conflicts"],
  ["ConditionalCheckFailed", "failed conditions"],
  ["serialization-failure", "serialization failures"],
  ["deadlock", "deadlocks"],
  ["lock-timeout", "lock timeouts"],
  ["conflict-with-recovery", "conflicts with a standby's recovery"],
  ["query-canceled", "canceled statements"],
  ["replicated-write-conflict", "conflicts with writes in another Region"],
]);

/** Returns undefined if the facts show no cause beyond the faults, which the incidents name. */
export function explainUnserved(group: UnservedGroup, facts: CaseFacts): string | undefined {
  const { kind, members } = group;
  const limits = describeThrottlingCauses(facts.throttling);
  switch (kind) {
    case "throttled":
      return limits;
    case "unprocessed":
      return isDueToThrottling(group) && limits
        ? `throttled within batches that succeeded, ${limits}`
        : "within batches that succeeded";
    case "waiting":
      return undefined;
    case "abandoned":
      return "their clients stopped";
    case "aborted": {
      const causes = members.flatMap((it) => abortCauses.get(it.cancellation ?? it.reason) ?? []);
      return causes.length > 0 ? joinWithAnd([...new Set(causes)]) : undefined;
    }
    case "rejected": {
      const counts = members
        .filter(({ reason }) => reason === "unsupported")
        .map(({ count, access }) => countOf(count, access));
      return counts.length > 0
        ? `${joinWithAnd(counts)} that the system does not support`
        : undefined;
    }
    case "failed": {
      const has = (error: string) => members.some(({ reason }) => reason === error);
      if (has("connection-pool-timeout")) return "the client's connections stayed busy";
      return has("time-out") ? facts.timeoutCause : undefined;
    }
  }
}

/** Explains a broken limit that counts unserved requests, if some of those were only waiting. */
function describeWaiting(requests: RequestFacts | undefined): string | undefined {
  const waiting = listUnserved(requests).find(({ kind }) => kind === "waiting");
  return (
    waiting &&
    `the limit counts ${countOf(waiting.count, "request")} ${waiting.phrase}, and a longer duration would show how they end`
  );
}

type Facts = Pick<CaseFacts, "requests"> | undefined;

/** A limit counts waiting requests as not served, which is the safe side, but must say so. */
export function explainWaitingInLimit(
  { metric = "" }: CheckDescription,
  verdict: Verdict,
  facts: Facts,
): string | undefined {
  const isAffected = /served|availability|(?<!Attempt)Latency/i.test(metric);
  return verdict === "broken" && isAffected ? describeWaiting(facts?.requests) : undefined;
}

export function noteWaiting(finding: Finding, check: CheckDescription, facts: Facts): Finding {
  const note = explainWaitingInLimit(check, finding.verdict, facts);
  return note ? { ...finding, reason: `${finding.reason}; ${note}` } : finding;
}
