/** Derives a write's condition, value and version context from what the client has read. */

import { lookUp } from "../parts/collections/bucket-map.ts";
import type { Condition, Value } from "../parts/requests/condition.ts";
import { itemName } from "../parts/requests/item-key.ts";
import type { Request, RequestId } from "../parts/requests/operation.ts";
import { type Call, resolveCondition } from "./call.ts";
import type { ClientState, LogicalRequest } from "./client-state.ts";
import { applySetChange, type SetRead } from "./workload/word-sets.ts";

/** Attaches to a write the version context that the store last returned to this client. */
export function attachVersionContext(
  { contexts }: ClientState,
  request: Request,
  read?: SetRead,
): Request {
  if (contexts === undefined) return request;
  const { kind } = request;
  if (kind !== "put" && kind !== "update" && kind !== "delete") return request;
  const context = read === undefined ? lookUp(contexts, itemName(request)) : read.context;
  // Mutating is safe because the request has not been sent, and copying it to add a field is slow.
  if (context !== undefined) (request as { context?: string }).context = context;
  return request;
}

export function resolveCurrentCondition(state: ClientState, call: Call): Condition | undefined {
  if (!("condition" in call) || call.condition === undefined) return undefined;
  return resolveCondition(call.condition, getLastSeenValue(state, call));
}

/** Returns the value that this client last saw for the item, or else its preloaded value. */
function getLastSeenValue({ seen, setup }: ClientState, call: Call): Value | undefined {
  const name = itemName(call);
  return lookUp(seen, name) ?? setup.found?.get(name);
}

/**
 * Returns the value for a put: an explicit value, a modification of the value read, or by default
 * the ID of the first attempt.
 */
export function valueToPut(
  state: ClientState,
  { call, read }: LogicalRequest,
  firstAttemptId: RequestId,
): Value {
  if (call.kind !== "put") return firstAttemptId;
  if (call.change !== undefined && read !== undefined)
    return applySetChange(read, call.change, firstAttemptId);
  if (call.adds === undefined) return call.value ?? firstAttemptId;
  return Number(getLastSeenValue(state, call) ?? 0) + call.adds;
}
