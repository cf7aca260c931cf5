import { counted } from "../../../../sim/parts/text/counted.ts";
import { maxQueueValues, type QueueCall, queue } from "../../linearizability/models/queue.ts";
import { describeStoredCall } from "../call-description.ts";
import { type Datum, formatEdn, isList } from "../datum.ts";
import { FormatError } from "../format-error.ts";
import { buildHistoryByObject, type Contradiction, type ObjectHistory } from "../object-history.ts";
import type { StoredCall } from "../stored-call.ts";
import { internName } from "./multi-registers.ts";
import { createUnsupportedOperationError } from "./registers.ts";

/**
 * Builds the history of a FIFO queue. A call's `f` is its operation, `asked` its argument and
 * `answer` its result. The outcome "info" means unknown. A dequeue that returned nil found the
 * queue empty. A drain counts as one concurrent dequeue per value.
 * @throws FormatError for any other operation, or at line 1 for too many distinct values
 */
export function buildQueueHistory(stored: readonly StoredCall[]): ObjectHistory<QueueCall> {
  const valueNumbers = new Map<string, number>();
  const expandedCalls = stored.flatMap(expandDrain);
  const history = buildHistoryByObject(queue, expandedCalls, (call) =>
    toQueueCall(call, valueNumbers),
  );
  if (valueNumbers.size > maxQueueValues) {
    throw new FormatError(
      1,
      `the queue has ${counted(valueNumbers.size, "distinct value")}, which is more than the checker supports`,
    );
  }
  return { ...history, contradiction: findContradiction(expandedCalls) };
}

function expandDrain(call: StoredCall): readonly StoredCall[] {
  if (call.f !== "drain") return [call];
  const values = call.outcome === "ok" && isList(call.answer) ? call.answer : [];
  return values.map((answer) => ({ ...call, f: "dequeue", asked: null, answer }));
}

function toQueueCall(call: StoredCall, valueNumbers: Map<string, number>): QueueCall | undefined {
  const { f: operationName, asked: argument, answer, outcome } = call;
  if (operationName !== "enqueue" && operationName !== "dequeue") {
    throw createUnsupportedOperationError("queue", call, "enqueue, dequeue or drain");
  }
  if (outcome === "fail") return undefined;
  if (operationName === "enqueue")
    return { kind: operationName, value: internName(valueNumbers, formatEdn(argument)) };
  if (outcome === "info") return { kind: operationName, value: "unknown" };
  return {
    kind: operationName,
    value: answer === null ? "empty" : internName(valueNumbers, formatEdn(answer)),
  };
}

interface QueuedValue {
  readonly name: string;
  readonly enqueues: readonly StoredCall[];
  readonly dequeues: readonly StoredCall[];
}

/**
 * Finds a value that was never enqueued, was dequeued twice, or was dequeued out of order. If all
 * values are distinct and no dequeue finds the queue empty, a history without these is linearizable
 * (Henzinger, Sezgin and Vafeiadis, CONCUR 2013).
 */
function findContradiction(calls: readonly StoredCall[]): Contradiction | undefined {
  const queued = groupByValue(calls);
  for (const { name, enqueues, dequeues } of queued) {
    const [dequeue] = dequeues;
    if (dequeue !== undefined && !enqueues.some(({ invoked }) => invoked <= dequeue.returned)) {
      return createContradiction(`${name} was dequeued before it was enqueued`, [dequeue]);
    }
    if (dequeues.length > enqueues.length) {
      return createContradiction(`${name} was dequeued more often than enqueued`, [
        ...enqueues,
        ...dequeues,
      ]);
    }
  }
  return findReordering(queued, calls);
}

function groupByValue(calls: readonly StoredCall[]): readonly QueuedValue[] {
  const byValue = new Map<string, { enqueues: StoredCall[]; dequeues: StoredCall[] }>();
  for (const call of calls) {
    const value: Datum = call.f === "enqueue" ? call.asked : call.answer;
    const isTaken = call.f === "dequeue" && call.outcome === "ok" && value !== null;
    if (!isTaken && (call.f !== "enqueue" || call.outcome === "fail")) continue;
    const name = formatEdn(value);
    const group = byValue.get(name) ?? { enqueues: [], dequeues: [] };
    byValue.set(name, group);
    group[isTaken ? "dequeues" : "enqueues"].push(call);
  }
  return [...byValue].map(([name, group]) => ({ name, ...group }));
}

/**
 * Finds a value that was certainly enqueued before another but was dequeued after it or never. It
 * visits the values in order of the start of their enqueue. `lastDequeued` is the value dequeued last
 * among those whose enqueue had already completed.
 */
function findReordering(
  queued: readonly QueuedValue[],
  calls: readonly StoredCall[],
): Contradiction | undefined {
  const hasUnknownDequeue = calls.some(
    ({ f: operationName, outcome }) => operationName === "dequeue" && outcome === "info",
  );
  const enqueuedOnce = queued.filter(({ enqueues }) => enqueues.length === 1);
  const byEnqueueEnd = [...enqueuedOnce].sort(
    (one, two) => one.enqueues[0]!.returned - two.enqueues[0]!.returned,
  );
  const byEnqueueStart = [...enqueuedOnce].sort(
    (one, two) => one.enqueues[0]!.invoked - two.enqueues[0]!.invoked,
  );
  const getDequeueTime = ({ dequeues }: QueuedValue): number =>
    // A value that was never dequeued counts as dequeued last, unless a dequeue with an unknown
    // outcome may have taken it at any time.
    dequeues[0]?.invoked ?? (hasUnknownDequeue ? Number.NEGATIVE_INFINITY : Infinity);
  let endedCount = 0;
  let lastDequeued: QueuedValue | undefined;
  for (const current of byEnqueueStart) {
    // Include every value whose enqueue ended before the current one began.
    for (; endedCount < byEnqueueEnd.length; endedCount += 1) {
      const earlier = byEnqueueEnd[endedCount]!;
      if (earlier.enqueues[0]!.returned >= current.enqueues[0]!.invoked) break;
      if (lastDequeued === undefined || getDequeueTime(earlier) > getDequeueTime(lastDequeued))
        lastDequeued = earlier;
    }
    const [dequeue] = current.dequeues;
    if (dequeue === undefined || lastDequeued === undefined) continue;
    if (getDequeueTime(lastDequeued) <= dequeue.returned) continue;
    const explanation = `${current.name} was dequeued before ${lastDequeued.name}, which was enqueued first`;
    return createContradiction(explanation, [
      lastDequeued.enqueues[0]!,
      current.enqueues[0]!,
      dequeue,
      ...lastDequeued.dequeues,
    ]);
  }
  return undefined;
}

const createContradiction = (explanation: string, calls: readonly StoredCall[]): Contradiction => ({
  because: explanation,
  operations: calls.map(describeStoredCall),
});
