/**
 * The errors that requests in flight get when their connection ends. The connection stands for a
 * pool, so a reset or a refusal affects all of them.
 */

import type { DisconnectReason } from "../kernel/role.ts";
import type { Failed, Rejected, RequestId } from "../parts/requests/operation.ts";

export interface ConnectionHistory {
  /**
   * By peer, the requests that were in flight when the connection last timed out. A refusal of the
   * next connection says nothing about them.
   */
  possiblyDelivered?: Record<string, Set<RequestId>>;
}

/** Returns an error for each request that the disconnect ends. */
export function recordDisconnect(
  history: ConnectionHistory,
  reason: DisconnectReason,
  inFlight: readonly RequestId[],
  peer: string,
): readonly (Failed | Rejected)[] {
  switch (reason) {
    case "reset":
      return inFlight.map((request) => ({ kind: "failed", request, reason: "connection-reset" }));
    case "refused":
      return inFlight
        .filter((request) => !history.possiblyDelivered?.[peer]?.has(request))
        .map((request) => ({ kind: "rejected", request, reason: "connection-refused" }));
    case "timeout":
      // Each request has its own deadline, and may still get a response until then.
      history.possiblyDelivered ??= {};
      history.possiblyDelivered[peer] = new Set(inFlight);
      return [];
  }
}
