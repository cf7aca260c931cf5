/**
 * The definition of a write outage that reports, charts and checks share: a write is pending and
 * none is acknowledged. Only the workload's own writes and write transactions count.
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
 * Returns the workload's writes and write transactions. An interactive transaction that did not
 * commit may not have reached its writes, so it counts if any such transaction writes.
 */
export function listWriteRequests({ operations }: History): readonly Operation[] {
  const writesItems = ({ parts = [] }: Operation): boolean =>
    parts.some(({ kind }) => kind !== "condition-check" && isWrite({ kind }));
  let anyWrites: boolean | undefined;
  return operations.filter((operation) => {
    const { kind, phase, outcome } = operation;
    if (phase !== "load") return false;
    if (kind !== "transaction") return isWrite(operation) || kind === "transact-write";
    if (outcome === "ok") return writesItems(operation);
    anyWrites ??= operations.some((each) => each.kind === "transaction" && writesItems(each));
    return anyWrites;
  });
}

/**
 * Finds the longest interval of [from, until] in which a write was pending and none was
 * acknowledged. It starts at an acknowledgment if another write was in flight then, and otherwise
 * at the next attempt. Idle time does not count as an outage.
 */
export function longestOutage(history: History, from: SimTime, until: SimTime): Outage {
  const writes = listWriteRequests(history);
  let longest: Outage = { from, until: from, length: 0 as Duration };
  const invocations = writes[Symbol.iterator]();
  let nextWrite = invocations.next().value;
  let previousAck = from;
  // The latest completion time of the writes invoked up to the previous acknowledgment.
  let waitingUntil = Number.NEGATIVE_INFINITY;
  for (const ackTime of acknowledgmentTimes(writes, from, until)) {
    for (
      ;
      nextWrite !== undefined && nextWrite.invoked <= previousAck;
      nextWrite = invocations.next().value
    ) {
      waitingUntil = Math.max(waitingUntil, nextWrite.completed ?? Number.POSITIVE_INFINITY);
    }
    const outageStart = waitingUntil > previousAck ? previousAck : (nextWrite?.invoked ?? ackTime);
    if (ackTime - outageStart > longest.length) {
      longest = { from: outageStart, until: ackTime, length: (ackTime - outageStart) as Duration };
    }
    previousAck = ackTime;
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
    if (invoked >= until) break;
    if (outcome !== "ok" || completed < from || completed > until) continue;
    // Writes are in order of invocation, so no later write can be acknowledged before this one was
    // invoked. Acknowledgments up to that time can be yielded now.
    while ((inFlight.time ?? Number.POSITIVE_INFINITY) <= invoked) yield inFlight.take();
    inFlight.put(completed, completed);
  }
  while (inFlight.time !== undefined) yield inFlight.take();
  yield until;
}
