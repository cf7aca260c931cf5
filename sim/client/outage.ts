/**
 * The definition of a write outage that reports, charts and checks share: a write is pending and
 * none is acknowledged.
 */

import type { Duration, SimTime } from "../kernel/time.ts";
import { EarliestFirst } from "../parts/earliest-first.ts";
import { type History, isWrite, type Operation } from "./history.ts";

export interface Outage {
  readonly from: SimTime;
  readonly until: SimTime;
  readonly length: Duration;
}

/**
 * Finds the longest interval of [from, until] in which a write was pending and none was
 * acknowledged. It starts at an acknowledgment if another write was in flight then, and otherwise
 * at the next attempt. Idle time does not count as an outage.
 */
export function longestOutage(history: History, from: SimTime, until: SimTime): Outage {
  const writes = history.operations.filter(
    ({ kind, phase, invoked }) => isWrite({ kind }) && phase === "load" && invoked < until,
  );
  let longest: Outage = { from, until: from, length: 0 as Duration };
  const invocations = writes[Symbol.iterator]();
  let next = invocations.next().value;
  let last = from;
  let waitingUntil = Number.NEGATIVE_INFINITY;
  for (const moment of acknowledgmentTimes(writes, from, until)) {
    for (; next !== undefined && next.invoked <= last; next = invocations.next().value) {
      waitingUntil = Math.max(waitingUntil, next.completed ?? Number.POSITIVE_INFINITY);
    }
    const outageStart = waitingUntil > last ? last : (next?.invoked ?? moment);
    if (moment - outageStart > longest.length) {
      longest = { from: outageStart, until: moment, length: (moment - outageStart) as Duration };
    }
    last = moment;
  }
  return longest;
}

/** Yields the acknowledgment times from `from` to `until` in order, followed by `until`. */
function* acknowledgmentTimes(
  writes: readonly Operation[],
  from: SimTime,
  until: SimTime,
): Generator<SimTime, void> {
  const inFlight = new EarliestFirst<SimTime>();
  for (const { outcome, invoked, completed = invoked } of writes) {
    if (outcome !== "ok" || completed < from || completed > until) continue;
    // No later invocation can be acknowledged before this time.
    while ((inFlight.time ?? Number.POSITIVE_INFINITY) <= invoked) yield inFlight.take();
    inFlight.put(completed, completed);
  }
  while (inFlight.time !== undefined) yield inFlight.take();
  yield until;
}
