import type { Operation } from "../../sim/client/history.ts";
import { type Duration, toMs, toSeconds } from "../../sim/kernel/time.ts";
import { counted } from "../../sim/parts/counted.ts";
import type { HistoryProperty } from "../property.ts";

/**
 * What an outage is to whoever asks: from a request's first attempt to its answer, with all retries.
 * Other than a pause in which nobody is answered, it sees one partition of many that is without its
 * leader. A request that finally fails counts as late.
 */
export const answeredWithin = (limit: Duration): HistoryProperty => ({
  kind: "history",
  isNumeric: true,
  name: `answered-within-${toMs(limit)}-ms`,
  statement: `No request waits longer than ${toMs(limit)} ms for its answer, retries included.`,
  source: "ATC '22, §6.3, §6.4 (availability as clients see it)",

  judge({ operations }) {
    const waits = waitsOf(operations.filter(({ phase }) => phase === "load"));
    let worst = waits[0];
    if (worst === undefined) {
      return { verdict: "unknown", checked: 0, reason: "nobody asked for anything" };
    }
    let late = 0;
    for (const wait of waits) {
      if (wait.length > worst.length) worst = wait;
      if (wait.length > limit) late += 1;
    }
    const { first, length } = worst;
    const longest = `the longest, r${first.request} at ${toSeconds(first.invoked)} s, ${Number.isFinite(length) ? `${toMs(length)} ms` : "was never served"}`;
    return {
      verdict: late > 0 ? "broken" : "holds",
      checked: waits.length,
      reason: `${late} of ${counted(waits.length, "request")} waited longer; ${longest}`,
      ...(late > 0 ? { at: first.invoked, operations: [first.request] } : {}),
    };
  },
});

interface Wait {
  readonly first: Operation;
  readonly length: Duration;
}

/** By request, from its first attempt: to its answer. */
function waitsOf(load: readonly Operation[]): readonly Wait[] {
  const firsts = new Map<number, Operation>();
  const ends = new Map<number, number>();
  for (const operation of load) {
    const name = operation.retryOf ?? operation.request;
    if (!firsts.has(name)) firsts.set(name, operation);
    // Attempts are in order, so the last one decides. A request that failed quickly was never answered.
    const isAnswered = operation.outcome === "ok" || operation.error === "condition-failed";
    ends.set(name, isAnswered ? operation.completed! : Number.POSITIVE_INFINITY);
  }
  return [...firsts].map(([name, first]) => ({
    first,
    length: (ends.get(name)! - first.invoked) as Duration,
  }));
}
