/** Derives bounds on a counter's value from the increments that clients requested. */

import { getEnd, getStart, precedes } from "../../sim/client/event-order.ts";
import { type History, isWrite, type Operation } from "../../sim/client/history.ts";
import { countBefore } from "../../sim/parts/collections/count-before.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { splitHistoryByItem } from "./by-item.ts";
import { type CounterWrites, classifyCounterWrites } from "./counters.ts";
import { getRegionlessItemName } from "./global-item-name.ts";
import { groupByItem } from "./history-index.ts";
import { splitTransactions } from "./single-item-operations.ts";

/** Groups operations by item, for the items whose only writes are increments by one. */
export function groupByCounter(
  operations: readonly Operation[],
): ReadonlyMap<string, readonly Operation[]> {
  const byKey = groupByItem(splitTransactions(operations));
  return new Map(
    [...byKey].filter(([, all]) => {
      const writes = all.filter((each) => isWrite(each) && !isZeroPreload(each));
      return (
        writes.length > 0 &&
        writes.every(({ kind, argument }) => kind === "update" && argument === 1)
      );
    }),
  );
}

/**
 * Counts the increments that were applied more than once. At each response, the counter's value is
 * compared with the number of increments that could have taken effect by then, each counted once
 * however often it was sent. This is a lower bound, because an increment that was never applied
 * hides one that was applied twice. Returns undefined if there are no counters.
 */
export function countRepeatedIncrements(history: History): number | undefined {
  let count: number | undefined;
  const changedByJobs = new Set(history.finalState?.serviceWrites?.map(getRegionlessItemName));
  for (const { operations } of splitHistoryByItem(history)) {
    for (const [name, all] of groupBy(splitTransactions(operations), getRegionlessItemName)) {
      const writes = classifyCounterWrites(
        all.filter((each) => isWrite(each) && each.outcome !== "fail"),
      );
      if (writes === undefined || changedByJobs.has(name)) continue;
      const excess = findLargestExcess(all, writes.initial);
      count = (count ?? 0) + Math.max(excess, countExcessAfterDeletes(writes, history));
    }
  }
  return count;
}

/** A counter that existed before the run appears in the history as a put that no client sent. */
const isZeroPreload = ({ client, argument }: Operation): boolean => client === -1 && argument === 0;

function findLargestExcess(operations: readonly Operation[], initial: number): number {
  const startTimes = new Map<number, number>();
  for (const operation of operations) {
    const { kind, outcome, request, retryOf = request, client } = operation;
    const isIncrement = kind === "update" || (kind === "put" && client !== -1);
    if (isIncrement && outcome !== "fail" && !startTimes.has(retryOf))
      startTimes.set(retryOf, getStart(operation));
  }
  const starts = [...startTimes.values()].sort((one, other) => one - other);
  const responses = operations
    .filter(({ outcome, result }) => outcome === "ok" && typeof result === "number")
    .sort((one, other) => getEnd(one) - getEnd(other));
  let [started, excess] = [0, 0];
  for (const response of responses) {
    while (started < starts.length && starts[started]! <= getEnd(response)) started += 1;
    excess = Math.max(excess, Number(response.result) - initial - started);
  }
  return excess;
}

/**
 * A delete resets the value and hides earlier repeats, so the increments after each delete are
 * counted separately. This needs a single log in which nothing was rolled back.
 */
function countExcessAfterDeletes(
  { increments, resets, initial }: CounterWrites,
  { scopes }: History,
): number {
  const isLogged = ({ kind, key, outcome, version }: Operation): boolean =>
    kind === "update" && key === increments[0]!.key && (outcome !== "ok" || Boolean(version));
  if (resets.length === 0 || scopes?.rolledBack?.size || !increments.every(isLogged)) return 0;
  const getPosition = ({ version, position }: Operation): number => version || position || 0;
  const deletes = resets
    .filter(({ key }) => key === increments[0]!.key)
    .map(getPosition)
    .filter(Boolean)
    .sort((one, other) => one - other);
  const periods = groupBy(increments, (each) =>
    getPosition(each) > 0 ? countBefore(deletes, getPosition(each)) : -1,
  );
  // An attempt without a position may belong to any period.
  const unplaced = periods.get(-1) ?? [];
  let excess = 0;
  for (const [period, members] of periods)
    excess += findLargestExcess(
      [...unplaced, ...members].sort((one, other) => getStart(one) - getStart(other)),
      period === 0 ? initial : 0,
    );
  return excess;
}

/** Returns the smallest and the largest value that a linearizable counter can return. */
export function findCounterBounds(
  observer: Operation,
  operations: readonly Operation[],
): { readonly min: number; readonly max: number } {
  const increments = operations.filter(
    ({ kind, outcome }) => kind === "update" && outcome !== "fail",
  );
  const acknowledged = increments.filter(
    (each) => each.outcome === "ok" && precedes(each, observer),
  );
  return {
    min: acknowledged.length + (observer.kind === "update" ? 1 : 0),
    max: increments.filter((each) => !precedes(observer, each)).length,
  };
}
