import type { Condition, Value } from "../../../sim/parts/requests/condition.ts";

/**
 * Whether the condition holds for this item, where undefined means no item. A numeric comparison
 * with an absent or non-numeric item is false (Developer Guide, condition expressions).
 */
export function isConditionMet(condition: Condition | undefined, item: Value | undefined): boolean {
  if (condition === undefined) return true;
  if (condition.kind === "absent") return item === undefined;
  if (condition.kind === "exists") return item !== undefined;
  if (condition.kind === "equals") return item === condition.value;
  if (typeof item !== "number") return false;
  return condition.kind === "below" ? item < condition.value : item >= condition.value;
}
