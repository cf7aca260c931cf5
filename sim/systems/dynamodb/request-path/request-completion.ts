/**
 * Completes a request: sends the response to the client and reports the actual cost to admission
 * control.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Response } from "../../../parts/requests/operation.ts";
import { computeActualUnits, computeDemand } from "../admission/demand.ts";
import { settleAtRouter } from "../admission/router-admission.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import { enforceBatchSizeLimit, getBatchId, recordBatchResponse } from "./batches.ts";
import {
  type RoutedRequest,
  type RouterEffects,
  type RouterState,
  removePendingRequest,
} from "./state.ts";

/** Sends the response to the client, or adds it to the response of the request's batch. */
export function respondToClient(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  response: Response,
  effects: RouterEffects,
  bytes?: number,
): void {
  const batch = getBatchId(request);
  if (batch === undefined) effects.send(client, response, bytes);
  else recordBatchResponse(state, batch, response, effects);
}

export function completeRequest(
  state: RouterState,
  pending: RoutedRequest,
  result: Response,
  effects: RouterEffects,
  bytes?: number,
): void {
  removePendingRequest(state, pending);
  const { client, request, route } = pending;
  const batch = getBatchId(request);
  const response =
    batch === undefined ? result : enforceBatchSizeLimit(state, batch, route?.id ?? "", result);
  const demand = computeDemand(request);
  settleAtRouter(state.admission, demand, computeActualUnits(response, demand));
  respondToClient(state, client, request, response, effects, bytes);
}

export function rejectRequest(
  state: RouterState,
  pending: RoutedRequest,
  reason: "no-leader" | "unsupported",
  effects: RouterEffects,
): void {
  const { request } = pending.request;
  completeRequest(state, pending, { kind: "rejected", request, reason }, effects);
}
