/**
 * Checks operations whose responses have no log position (`ItemOrder.loose`): reads of an absent
 * item, failed conditions, and deletes that found nothing. Each must fit after some write where its
 * result is valid, and after every operation that completed before it began. The check assigns each
 * operation the earliest such position, which leaves the most room for later operations.
 */

import { getStart } from "../../../sim/client/event-order.ts";
import type { Operation } from "../../../sim/client/history.ts";
import type { Value } from "../../../sim/parts/requests/condition.ts";
import { illegal } from "../linearizability/model.ts";
import { keyValue } from "../linearizability/models/key-value.ts";
import { getCompletionTime, type ItemOrder, type LogOrderViolation } from "./item-order.ts";

/** The item's state between two consecutive writes. */
interface Interval {
  readonly item: Value | undefined;
  /** The earliest possible start: the latest invocation among the preceding operations. */
  readonly begins: number;
  /** The latest possible end: the earliest completion among the following operations. */
  ends: number;
}

/**
 * Returns the first operation that fits nowhere, or undefined. The item's log order must already
 * have passed replay.
 */
export function checkUnpositioned(order: ItemOrder): LogOrderViolation | undefined {
  const { loose } = order;
  if (loose.length === 0) return undefined;
  const intervals = computeIntervals(order);
  const byCompletion = [...loose.keys()].sort(
    (one, two) => getCompletionTime(loose[one]!) - getCompletionTime(loose[two]!),
  );
  const chosenIntervals: number[] = [];
  let minInterval = 0;
  let completedCount = 0;
  for (const operation of loose) {
    const start = getStart(operation);
    while (intervals[minInterval]!.ends < start) minInterval += 1;
    while (getCompletionTime(loose[byCompletion[completedCount]!]!) < start) {
      minInterval = Math.max(minInterval, chosenIntervals[byCompletion[completedCount]!]!);
      completedCount += 1;
    }
    const position = findEarliestInterval(intervals, minInterval, operation);
    if (position === undefined) {
      return {
        operation,
        other: undefined,
        why: "has a result that was not valid at any time between its request and its response",
      };
    }
    chosenIntervals.push(position);
  }
  return undefined;
}

function findEarliestInterval(
  intervals: readonly Interval[],
  from: number,
  operation: Operation,
): number | undefined {
  const end = getCompletionTime(operation);
  for (let position = from; position < intervals.length; position += 1) {
    const { item, begins } = intervals[position]!;
    if (begins > end) return undefined;
    if (isValidInState(operation, item)) return position;
  }
  return undefined;
}

function isValidInState(operation: Operation, item: Value | undefined): boolean {
  const { kind, outcome } = operation;
  const changes = kind !== "get" && outcome === "ok" && (kind !== "delete" || item !== undefined);
  return !changes && keyValue.step(item, operation) !== illegal;
}

function computeIntervals({ placed }: ItemOrder): readonly Interval[] {
  let item: Value | undefined;
  let latestInvocation = Number.NEGATIVE_INFINITY;
  const intervals: Interval[] = [
    { item, begins: latestInvocation, ends: Number.POSITIVE_INFINITY },
  ];
  /** For each operation, the interval that it starts or belongs to. */
  const intervalIndexes: number[] = [];
  for (const operation of placed) {
    latestInvocation = Math.max(latestInvocation, getStart(operation));
    if (operation.kind !== "get") {
      const next = keyValue.step(item, operation);
      if (next !== illegal) item = next;
      intervals.push({ item, begins: latestInvocation, ends: Number.POSITIVE_INFINITY });
    }
    intervalIndexes.push(intervals.length - 1);
  }
  let earliestEnd = Number.POSITIVE_INFINITY;
  for (let index = placed.length - 1; index >= 0; index -= 1) {
    earliestEnd = Math.min(earliestEnd, getCompletionTime(placed[index]!));
    const before = intervalIndexes[index]! - 1;
    if (before >= 0) intervals[before]!.ends = Math.min(intervals[before]!.ends, earliestEnd);
  }
  return intervals;
}
