/** Messages between storage servers, the metadata service and routers. */

import type { Address, Effects } from "../../kernel/role.ts";
import type { Request, Response } from "../../parts/requests/operation.ts";

/**
 * Server to service: requests the server's list of partitions. `number` is the server's request
 * counter.
 */
interface MembershipRequest {
  readonly kind: "ask";
  readonly server: number;
  readonly number: number;
}

/** Service to server: the full list. */
export interface MembershipResponse {
  readonly kind: "answer";
  readonly number: number;
}

/**
 * Service to server: a keepalive for the connection. It has no cost and no information about the
 * list.
 */
interface Beat {
  readonly kind: "beat";
}

/** Service to itself: prepare a push, which takes CPU time. */
export interface Prepare {
  readonly kind: "prepare";
  readonly server: number;
  /** Send the full list instead of the changes. Only an injected bug sets this. */
  readonly whole: boolean;
}

/** Service to server: changes to the list, in a fixed number of slots. */
export interface Push {
  readonly kind: "push";
  readonly number: number;
  /** The last push for which the service has an acknowledgment, or 0 if there is none. */
  readonly acknowledged: number;
  /** The server's list version after it applies this push. */
  readonly upTo: number;
  /** True if this push brings the list fully up to date. */
  readonly complete: boolean;
}

/** Server to service: the push has been applied. */
export interface PushAck {
  readonly kind: "push-ack";
  readonly server: number;
  readonly number: number;
  readonly upTo: number;
}

/** Router to server: a request, with the client that should get the response. */
interface Forward {
  readonly kind: "forward";
  readonly client: Address;
  readonly request: Request;
}

/** Server to router. */
interface Reply {
  readonly kind: "reply";
  readonly client: Address;
  readonly response: Response;
}

export type FleetMessage =
  | MembershipRequest
  | MembershipResponse
  | Beat
  | Prepare
  | Push
  | PushAck
  | Forward
  | Reply
  | Request
  | Response;

/**
 * No role writes to disk, because the lists are caches and no machine lost power in the incident.
 */
export type FleetEffects = Effects<FleetMessage, never>;
