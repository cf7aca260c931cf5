/**
 * What load balancers and routers do with a forwarded request when it times out or its connection
 * ends. AWS has not published this, so the model follows HTTP proxies: a request goes to another
 * server only if it cannot have changed anything.
 */

import type { DisconnectReason } from "../../../kernel/role.ts";
import type { Batch, RequestId, Response } from "../../../parts/requests/operation.ts";
import type { AnyRequest, AnyTransaction } from "../messages/internal-requests.ts";
import { isRead } from "./requests.ts";

export type ForwardableRequest = AnyRequest | AnyTransaction | Batch;

export function mayResend(request: ForwardableRequest, reason: DisconnectReason): boolean {
  if (reason === "refused") return true;
  switch (request.kind) {
    case "batch-get":
    case "transact-get":
      return true;
    case "batch-write":
    case "transact-write":
      return false;
    default:
      return isRead(request);
  }
}

/** The error for a request that is not resent. Only a refusal rules out that it took effect. */
export const createDisconnectError = (request: RequestId, reason: DisconnectReason): Response =>
  reason === "refused"
    ? { kind: "rejected", request, reason: "unavailable" }
    : { kind: "failed", request, reason: "internal-error" };

/** The error for a request that got no response in time, and may have taken effect. */
export const createTimeoutError = (request: RequestId): Response => ({
  kind: "failed",
  request,
  reason: "no-answer",
});
