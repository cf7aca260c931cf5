/**
 * The metric for each error that exceeds a size limit. Neither a retry nor more capacity would help
 * these requests.
 */

import type { Operation } from "../../sim/client/history.ts";
import type { DynamoDbRejectionReason } from "../../sim/systems/dynamodb/errors.ts";
import type { Measures } from "../property.ts";

const metricsByReason: readonly (readonly [reason: DynamoDbRejectionReason, figure: string])[] = [
  ["item-too-large", "itemsTooLarge"],
  ["key-too-long", "keysTooLong"],
  ["transaction-too-large", "transactionsTooLarge"],
  ["item-collection-size-limit", "collectionsFull"],
];

/** Counts the rejections by reason. Reasons that did not occur are omitted. */
export function countSizeLimitErrors(operations: readonly Operation[]): Measures {
  const counts = new Map<string, number>();
  for (const operation of operations) {
    const error = getErrorCause(operation);
    if (error !== undefined) counts.set(error, (counts.get(error) ?? 0) + 1);
  }
  return Object.fromEntries(
    metricsByReason.flatMap(([reason, metric]) => {
      const value = counts.get(reason);
      return value === undefined ? [] : [[metric, { value, unit: "count" }] as const];
    }),
  );
}

/** A canceled transaction reports the underlying cause in its per-item cancellation reasons. */
const getErrorCause = ({ error, reasons = [] }: Operation): Operation["error"] =>
  reasons.includes("ItemCollectionSizeLimitExceeded") ? "item-collection-size-limit" : error;
