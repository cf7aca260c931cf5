/**
 * The reference sort order against which queries are checked. It shares no code with any system.
 */

import type { SortKey, SortKeyCondition } from "../../sim/parts/requests/operation.ts";

/** Numbers compare by value and strings by their UTF-8 bytes. A missing sort key comes first. */
export function compareSortKeys(one: SortKey | undefined, other: SortKey | undefined): number {
  if (typeof one === "number" && typeof other === "number") return one - other;
  if (typeof one === "string" && typeof other === "string") return compareStrings(one, other);
  return getTypeRank(one) - getTypeRank(other);
}

const getTypeRank = (sort: SortKey | undefined): number =>
  sort === undefined ? 0 : typeof sort === "number" ? 1 : 2;

function compareStrings(one: string, other: string): number {
  const shared = Math.min(one.length, other.length);
  for (let index = 0; index < shared; index += 1) {
    const [left, right] = [one.charCodeAt(index), other.charCodeAt(index)];
    if (left !== right) return toUtf8Rank(left) - toUtf8Rank(right);
  }
  return one.length - other.length;
}

/** Surrogate pairs encode code points above all single code units, so they sort last. */
const toUtf8Rank = (unit: number): number =>
  unit >= 0xd800 && unit < 0xe000 ? unit + 0x2_0000 : unit;

export function matchesSortCondition(
  condition: SortKeyCondition,
  sort: SortKey | undefined,
): boolean {
  switch (condition.kind) {
    case "all":
      return true;
    case "begins-with":
      return typeof sort === "string" && sort.startsWith(condition.prefix);
    case "between":
      return (
        compareSortKeys(sort, condition.low) >= 0 && compareSortKeys(sort, condition.high) <= 0
      );
    case "equals":
      return compareSortKeys(sort, condition.value) === 0;
    case "before":
      return compareSortKeys(sort, condition.value) < 0;
    case "at-most":
      return compareSortKeys(sort, condition.value) <= 0;
    case "after":
      return compareSortKeys(sort, condition.value) > 0;
    case "at-least":
      return compareSortKeys(sort, condition.value) >= 0;
  }
}
