/** Rejects a batch that contains the same item twice. */

import { itemName } from "../../../sim/client/item-key.ts";
import type { Failed, Rejected } from "../../../sim/client/operation.ts";
import { invalid } from "../api-error.ts";
import type { ItemLocation } from "../items/keys.ts";
import { toApiError } from "../response-errors.ts";

export function checkDistinct(locations: readonly ItemLocation[]): void {
  if (new Set(locations.map(itemName)).size === locations.length) return;
  throw invalid("Provided list of item keys contains duplicates");
}

/** These reasons mean that the request itself is invalid, so they fail the whole batch. */
const fatalReasons: readonly string[] = [
  "invalid",
  "item-too-large",
  "key-too-long",
  "unsupported",
];

/** Returns the error for an item that can be retried as unprocessed, and throws any other error. */
export function toRetryableError(response: Rejected | Failed): Error {
  const error = toApiError(response);
  if (fatalReasons.includes(response.reason)) throw error;
  return error;
}
