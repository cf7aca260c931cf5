import { getEnd, getStart } from "../../sim/client/event-order.ts";
import type { Operation } from "../../sim/client/history.ts";
import type { FinalValue } from "./final-values.ts";
import { findPossibleWrites, getEffectDeadline } from "./possible-writes.ts";

/**
 * Returns the least amount by which the final value of a number differs from one that includes every
 * acknowledged write. Each put or delete that may have been the last one is tried as the base value. Additions
 * that certainly came after the base must be included. Additions with an unknown order or outcome
 * may be included, which gives a range of valid values.
 */
function computeShortfall(writes: readonly Operation[], finalRead: FinalValue): number {
  const additions = writes.filter(({ kind, outcome }) => kind === "update" && outcome !== "fail");
  const overwrites = writes.filter(({ kind }) => kind !== "update");
  const { writes: bases, untouched: mayBeUnset } = findPossibleWrites(
    overwrites,
    getStart(finalRead),
    getEnd(finalRead),
  );
  const finalValue = Number(finalRead.values[0] ?? 0);
  // Without subtractions, too high a value means a repeated write, not a lost one.
  const hasUpperBound = additions.some(({ argument }) => Number(argument) < 0);

  const measure = (base: number, baseStart: number, baseEnd: number): number => {
    let [min, max] = [base, base];
    for (const addition of additions) {
      if (getEffectDeadline(addition) < baseStart) continue;
      const amount = Number(addition.argument);
      const isCertain =
        getStart(addition) > baseEnd && getEffectDeadline(addition) < getStart(finalRead);
      if (isCertain || amount < 0) min += amount;
      if (isCertain || amount > 0) max += amount;
    }
    return Math.max(0, min - finalValue, hasUpperBound ? finalValue - max : 0);
  };
  return bases.reduce(
    (min, base) =>
      min === 0
        ? 0
        : Math.min(
            min,
            measure(Number(base.argument ?? 0), getStart(base), getEffectDeadline(base)),
          ),
    mayBeUnset
      ? measure(0, Number.NEGATIVE_INFINITY, Number.NEGATIVE_INFINITY)
      : Number.POSITIVE_INFINITY,
  );
}

/**
 * Returns the writes that a counter's final value lacks. A sum does not show which ones are
 * missing, so the most recent ones are reported.
 */
export function findLostAdditions(
  writes: readonly Operation[],
  acknowledged: readonly Operation[],
  finalValue: FinalValue,
): Operation[] {
  let missing = computeShortfall(writes, finalValue);
  if (missing === 0) return [];
  const hasSubtractions = writes.some(
    ({ kind, argument }) => kind === "update" && Number(argument) < 0,
  );
  let first = acknowledged.length - 1;
  // The loss of one put can explain any difference.
  for (; first > 0 && !hasSubtractions && acknowledged[first]!.kind === "update"; first -= 1) {
    missing -= Number(acknowledged[first]!.argument);
    if (!(missing > 0)) break;
  }
  return acknowledged.slice(first);
}
