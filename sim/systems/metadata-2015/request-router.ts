/**
 * A stateless request router that forwards each request to the server that owns its key and relays
 * the response. The routers' own use of the metadata service (MemDS) is not modeled here.
 */

import { fnv1a } from "../../kernel/fnv.ts";
import type { Address, Role } from "../../kernel/role.ts";
import { describe } from "./describe.ts";
import type { FleetMessage } from "./messages.ts";

export interface RouterSetup {
  readonly servers: readonly Address[];
}

export interface RouterState {
  readonly setup: RouterSetup;
}

export const requestRouter: Role<RouterState, FleetMessage, never, RouterSetup> = {
  name: "request-router",
  describe,
  start: (_self, setup) => ({ setup }),
  handle({ setup }, event, effects) {
    if (event.kind !== "message") return;
    const { message, from } = event;
    const { servers } = setup;
    if (message.kind === "reply") effects.send(message.client, message.response);
    else if ("key" in message) {
      const server = servers[hashRoutingKey(message.key) % servers.length]!;
      const bytes = "bytes" in message ? message.bytes : 0;
      effects.send(server, { kind: "forward", client: from, request: message }, bytes);
    }
  },
};

/** 32-bit FNV-1a, so that keys that differ in one digit go to different servers. */
export function hashRoutingKey(key: string): number {
  return fnv1a(key) >>> 0;
}
