import type { SortKeyCondition } from "../requests/operation.ts";
import type { SortRange } from "./primary-key.ts";

export function toSortRange(condition: SortKeyCondition): SortRange {
  switch (condition.kind) {
    case "all":
    case "begins-with":
      return condition;
    case "between": {
      const { low, high } = condition;
      // The cast is safe because all sort keys in a table have one type. Bounds of different types
      // would sort far apart.
      return { kind: "between", low, high } as SortRange;
    }
    default:
      return { kind: condition.kind, key: condition.value };
  }
}
