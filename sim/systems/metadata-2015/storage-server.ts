/**
 * A storage server in the 2015 incident. It maintains its membership (`membership.ts`) and serves
 * its partitions' items while that is valid. Start reading here.
 */

import type { Role } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { executeMeteredRequest } from "../../parts/items/metered-request.ts";
import type { Request, Response } from "../../parts/requests/operation.ts";
import { describe } from "./describe.ts";
import {
  beginMembership,
  onBeat,
  onConnectionLost,
  onLeaseEnd,
  onMembershipResponse,
  onPush,
  onRequestTimeout,
  requestMembership,
} from "./membership.ts";
import type { FleetEffects, FleetMessage } from "./messages.ts";
import { buggy, createServerState, type ServerSetup, type ServerState } from "./state.ts";

export const storageServer: Role<ServerState, FleetMessage, never, ServerSetup> = {
  name: "storage-server",
  describe,

  start(_self, setup, _disk, at, effects) {
    const state = createServerState(setup, at);
    beginMembership(state, at, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "timer") return onTimer(state, event.timer, at, effects);
    if (event.kind !== "message") return;
    const { message, from } = event;
    if (message.kind === "answer") onMembershipResponse(state, message, at, effects);
    else if (message.kind === "beat") onBeat(state, effects);
    else if (message.kind === "push") onPush(state, message, at, effects);
    else if (message.kind === "forward") {
      const { client, request } = message;
      effects.send(from, { kind: "reply", client, response: serveItemRequest(state, request, at) });
    }
  },
};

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

function onTimer(state: ServerState, timer: string, at: LocalTime, effects: FleetEffects): void {
  if (timer === "limit") onRequestTimeout(state, at, effects);
  else if (timer === "silence") onConnectionLost(state, at, effects);
  else if (timer === "lease") onLeaseEnd(state, at, effects);
  else requestMembership(state, at, effects);
}
