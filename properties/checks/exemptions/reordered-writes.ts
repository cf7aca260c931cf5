/** Separates lost writes from those that a leaderless store reorders by design. */

import type { History, Operation } from "../../../sim/client/history.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { SimTime } from "../../../sim/kernel/time.ts";
import { summarizeLostWrites } from "../../history-analysis/durability.ts";

/** An upper bound, in µs, on how far the faults move any two clocks apart. */
export function boundClockSkew(faults: readonly FaultSpec[]): number {
  let skew = 0;
  for (const fault of faults) {
    if (fault.kind === "clock-jump" || fault.kind === "clock-offset") skew += Math.abs(fault.by);
    else if (fault.kind === "clock-drift")
      skew += Math.ceil((Math.abs(fault.partsPerMillion) * (fault.until - fault.from)) / 1e6);
  }
  return skew;
}

/**
 * Returns the write with its completion delayed by `skew`. A write whose timestamp is ahead by
 * `skew` behaves as if it had completed that much later.
 */
export const delayCompletion = (write: Operation, skew: number): Operation =>
  write.completed === undefined
    ? write
    : { ...write, completed: (write.completed + skew) as SimTime };

/**
 * Whether the history has lost writes, but has none once `relax` has adjusted each write to allow
 * for documented behavior.
 */
export const isLossExplainedBy = (
  history: History,
  relax: (write: Operation) => Operation,
): boolean =>
  summarizeLostWrites(history).length > 0 &&
  summarizeLostWrites({
    ...history,
    operations: history.operations.map((each) => (each.kind === "get" ? each : relax(each))),
  }).length === 0;

export const findDeletedKeys = ({ operations }: History): ReadonlySet<string> =>
  new Set(operations.filter(({ kind }) => kind === "delete").map(({ key }) => key));
