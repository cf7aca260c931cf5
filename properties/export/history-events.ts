/** Orders the invocations and completions of a history, as Jepsen's formats require. */

import { getEnd, getStart } from "../../sim/client/event-order.ts";
import type { Operation } from "../../sim/client/history.ts";
import { trackItems } from "../../sim/kernel/activity.ts";
import { EarliestFirst } from "../../sim/parts/collections/earliest-first.ts";

export interface HistoryEvent {
  /** Simulated time in microseconds. */
  readonly time: number;
  readonly type: "invoke" | "ok" | "fail" | "info";
  /**
   * Jepsen's checkers require that a process has only one operation at a time. Each operation takes
   * the lowest free number, and an operation without a response never releases it.
   */
  readonly process: number;
  readonly operation: Operation;
}

/**
 * A completion comes before an invocation exactly if its operation precedes the other one.
 * Only in-flight operations are held in memory.
 *
 * @param operations in invocation order
 * @param end the time in microseconds at which operations without a response are recorded as `info`
 */
export function* historyEvents(
  operations: Iterable<Operation>,
  end: number,
): Generator<HistoryEvent> {
  // A heap of the free process numbers, which serve as their own times.
  const free = new EarliestFirst<number>();
  let processes = 0;
  const inFlight = new EarliestFirst<HistoryEvent>();
  const complete = (): HistoryEvent => {
    const event = inFlight.take();
    if (event.type !== "info") free.put(event.process, event.process);
    return event;
  };
  for (const operation of trackItems("writing a history file", operations)) {
    const { invoked, completed = Math.max(end, invoked) } = operation;
    const start = getStart(operation);
    while ((inFlight.time ?? start) < start) yield complete();
    const process = free.time === undefined ? processes++ : free.take();
    yield { time: invoked, type: "invoke", process, operation };
    const instant = operation.completed === undefined ? Math.max(end, start) : getEnd(operation);
    inFlight.put(instant, { time: completed, type: operation.outcome, process, operation });
  }
  while (inFlight.time !== undefined) yield complete();
}

/** The operation's result after a success, and otherwise its argument. */
export const getEventValue = ({ type, operation }: HistoryEvent): string | number | null =>
  (type === "ok" ? operation.result : operation.argument) ?? null;
