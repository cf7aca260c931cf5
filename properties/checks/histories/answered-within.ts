import type { Operation } from "../../../sim/client/history.ts";
import { isServed } from "../../../sim/client/request-classes.ts";
import { type Duration, toMs, toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/text/counted.ts";
import { lengthText } from "../../../sim/parts/text/number-text.ts";
import { defineHistoryCheck, type HistoryCheck } from "../../contracts/property.ts";

/**
 * Measures outages as clients experience them: from a request's first attempt to its response,
 * including retries. Unlike a check for gaps in all responses, it detects one leaderless partition
 * among many. A request that ultimately fails counts as late.
 */
export const answeredWithin = (limit: Duration): HistoryCheck =>
  defineHistoryCheck({
    isNumeric: true,
    name: `answered-within-${toMs(limit)}-ms`,
    label: `requests are served within ${lengthText(limit)}`,
    aspect: "availability",
    violation: { noun: "request", predicate: "exceeded the time limit" },
    statement: `Every request is served within ${toMs(limit)} ms, including retries.`,
    source: "ATC '22, §6.3, §6.4 (availability as clients see it)",

    check({ operations }) {
      const waits = computeWaits(operations.filter(({ phase }) => phase === "load"));
      let worst = waits[0];
      if (worst === undefined) {
        return { verdict: "unknown", checked: 0, reason: "the workload sent no requests" };
      }
      let late = 0;
      for (const wait of waits) {
        if (wait.length > worst.length) worst = wait;
        if (wait.length > limit) late += 1;
      }
      const { first, length } = worst;
      const longest = `the slowest, r${first.request} sent at ${toSeconds(first.invoked)} s, ${Number.isFinite(length) ? `took ${toMs(length)} ms` : "was never served"}`;
      return {
        verdict: late > 0 ? "broken" : "holds",
        checked: waits.length,
        reason: `${late} of ${counted(waits.length, "request")} exceeded the time limit; ${longest}`,
        ...(late > 0 ? { count: late, at: first.invoked, operations: [first.request] } : {}),
      };
    },
  });

interface Wait {
  readonly first: Operation;
  readonly length: Duration;
}

/** Computes each request's time from its first attempt to its response. */
function computeWaits(attempts: readonly Operation[]): readonly Wait[] {
  const firstAttempts = new Map<number, Operation>();
  const ends = new Map<number, number>();
  for (const operation of attempts) {
    const requestId = operation.retryOf ?? operation.request;
    if (!firstAttempts.has(requestId)) firstAttempts.set(requestId, operation);
    // Attempts are in order, so the last attempt decides. A request whose last attempt failed
    // counts as never served, however quickly it failed.
    ends.set(requestId, isServed(operation) ? operation.completed! : Number.POSITIVE_INFINITY);
  }
  return [...firstAttempts].map(([requestId, first]) => ({
    first,
    length: (ends.get(requestId)! - first.invoked) as Duration,
  }));
}
