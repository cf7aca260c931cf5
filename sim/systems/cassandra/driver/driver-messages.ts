/** Messages between drivers and nodes, other than requests. */

import type { Address } from "../../../kernel/role.ts";

/**
 * A liveness probe between nodes, or a driver's handshake or heartbeat. A node that is starting or
 * shutting down sends "closing" to the drivers.
 */
interface Ping {
  readonly kind: "ping" | "pong" | "closing";
  /** A node keeps reconnecting to a peer that is down (StorageService.onDead), without a backoff. */
  readonly reconnects?: true;
}

/** A node's response to a driver's ping, and its notification of a ring change. */
interface RingInfo {
  readonly kind: "ring";
  readonly ring: string;
}

/** The native protocol's UP event. There is no DOWN event, because it would have no effect. */
interface NodeUp {
  readonly kind: "node-up";
  readonly node: Address;
}

/** Responses to this client were lost, which breaks its driver's connection to the sender. */
interface ResponsesLost {
  readonly kind: "responses-lost";
  readonly client: Address;
}

export type DriverMessage = Ping | RingInfo | NodeUp | ResponsesLost;
