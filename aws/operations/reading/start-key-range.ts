import type { Scan } from "../../../sim/client/operation.ts";
import { contains } from "../../../sim/parts/key-range.ts";
import { computeQueryBounds } from "../../../sim/parts/primary-key.ts";
import { toSortRange } from "../../../sim/parts/sort-range.ts";
import { segmentRange } from "../../../sim/systems/dynamodb/request-path/requests.ts";
import { invalid } from "../api-error.ts";
import type { QueryKeyRange } from "./key-range.ts";

/**
 * Rejects an encoded start key outside the range of a query or a scan segment. The Region replaces
 * one end of the range with the start key, so such a key would return items that do not match.
 */
export function checkStartKeyRange(
  start: string,
  keys: QueryKeyRange | undefined,
  segment: Scan["segment"],
): void {
  if (keys === undefined) {
    if (segment === undefined || contains(segmentRange({ segment }), start)) return;
    throw invalid(
      `The provided starting key is invalid: Invalid ExclusiveStartKey. Please use ExclusiveStartKey with correct Segment. TotalSegments: ${segment.of} Segment: ${segment.index}`,
    );
  }
  if (contains(computeQueryBounds(keys.key, toSortRange(keys.wanted)), start)) return;
  throw invalid(
    contains(computeQueryBounds(keys.key, { kind: "all" }), start)
      ? "The provided starting key does not match the range key predicate"
      : "The provided starting key is outside query boundaries based on provided conditions",
  );
}
