import type { Request, Response } from "../../client/operation.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { executeMeteredRequest } from "../../parts/metered-request.ts";
import { buggy, type ServerState } from "./state.ts";

/**
 * Serves a request from the server's items, which are not replicated because replication played no
 * part in the incident. A server that is out of service rejects the request with no effect, and a
 * retry may succeed.
 */
export function serveItemRequest(state: ServerState, request: Request, at: LocalTime): Response {
  const mayServe = state.serving && (at < state.leaseEnd || buggy(state, "serve-without-lease"));
  if (!mayServe) return { kind: "rejected", request: request.request, reason: "out-of-service" };
  return executeMeteredRequest(state, request);
}
