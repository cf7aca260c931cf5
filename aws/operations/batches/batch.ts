/** The rules that all batch operations share. */

import { itemName } from "../../../sim/parts/requests/item-key.ts";
import type { Done, Failed, Rejected } from "../../../sim/parts/requests/operation.ts";
import { invalid } from "../api-error.ts";
import type { Context } from "../context.ts";
import type { ItemLocation } from "../items/keys.ts";
import type { RegionRequest } from "../region-request.ts";
import { toApiError } from "../response-errors.ts";

export function checkDistinct(locations: readonly ItemLocation[]): void {
  if (new Set(locations.map(itemName)).size === locations.length) return;
  throw invalid("Provided list of item keys contains duplicates");
}

/** Returns, for each of `count` requests, whether the call's options leave it unprocessed. */
export function chooseSkipped({ leaveUnprocessed }: Context, count: number): readonly boolean[] {
  const skipped = Array.from({ length: count }, (_, index) => !!leaveUnprocessed?.(index, count));
  return skipped.includes(false) ? skipped : skipped.with(0, false);
}

/** These reasons mean that the request itself is invalid, so they fail the whole batch. */
const fatalReasons: readonly string[] = [
  "invalid",
  "item-too-large",
  "key-too-long",
  "unsupported",
  "item-collection-size-limit",
];

/**
 * The requests of a batch run in parallel here, but a real batch takes longer with each item. The
 * delay is fitted to BatchGetItem with 100 keys in the `dynamodb` validation table.
 */
const [undelayedItems, itemDelayMs] = [10, 0.13];

/**
 * Sends the requests of a batch. A result is undefined if its request is unprocessed, which
 * guarantees that it had no effect. A batch is one request to the client, so a part whose outcome
 * is unknown fails the whole call.
 */
export async function sendBatch(
  context: Context,
  requests: readonly RegionRequest[],
): Promise<readonly (Done | undefined)[]> {
  const skipped = chooseSkipped(context, requests.length);
  const responses = await Promise.all(
    requests.map((request, index) => (skipped[index] ? undefined : context.region.send(request))),
  );
  const errors = responses.filter(
    (response): response is Rejected | Failed => response !== undefined && response.kind !== "done",
  );
  const isWrite = requests[0]?.kind !== "get";
  const results = responses.map((response) => (response?.kind === "done" ? response : undefined));
  const error =
    errors.find(({ reason }) => reason === "no-answer" || reason === "connection-reset") ??
    errors.find(({ kind }) => kind === "failed" && isWrite) ??
    errors.find(({ reason }) => fatalReasons.includes(reason)) ??
    (results.every((result) => result === undefined) ? errors[0] : undefined);
  if (error !== undefined) throw toApiError(error);
  if (requests.length > undelayedItems)
    await context.region.wait((requests.length - undelayedItems) * itemDelayMs);
  return results;
}
