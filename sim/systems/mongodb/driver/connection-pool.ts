/**
 * A driver's or router's connections to one member (driver specification, connection monitoring and
 * pooling). A connection carries one request at a time, and a new one needs a handshake. A member
 * that falls silent therefore receives only as many requests as there were idle connections.
 */

import type { Address, Effects } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import type { MongoMessage } from "../messages.ts";
import type { QueuedRequest } from "./request-queue.ts";

interface PendingConnection {
  /** It may have stopped waiting, because it was canceled or another connection became idle. */
  readonly queued: QueuedRequest;
  readonly deadline: LocalTime;
}

export interface ConnectionPool {
  /** A pool is paused from its monitor's timeout until that monitor finds the member again. */
  status: "ready" | "paused";
  idle: number;
  /** When the first request since the member's last response was sent. */
  silentSince: LocalTime | undefined;
  /** The requests that wait for a handshake. One hello stands for all of their handshakes. */
  readonly waiting: QueuedRequest[];
  /** The connections that a driver is opening, oldest first. A router does not track them. */
  pending: PendingConnection[];
}

/** A driver or router while it handles one event. */
export interface PoolOwner {
  readonly state: { readonly connections: Map<Address, ConnectionPool> };
  readonly at: LocalTime;
  readonly effects: Effects<MongoMessage, never>;
  /** Selects a member and sends the request, or queues it. */
  readonly route: (queued: QueuedRequest) => void;
}

/** Assumption: handshakes take no time until a member has been silent for this long. */
const maxSilence = ms(10);

/** A run stands for a client that already has the connections which it needs in this first period. */
const warmUpTime = seconds(1);

/** How often a handshake is sent again, which is TCP's initial timeout for a SYN (RFC 6298). */
const handshakeInterval = seconds(1);

/** Takes a connection to each member. Returns false if the request has to wait for a handshake. */
export function checkOutConnections(
  { state, at, effects }: Omit<PoolOwner, "route">,
  queued: QueuedRequest,
  members: readonly Address[],
): boolean {
  // An abort has no response that would return its connection.
  if (queued.request.kind === "abort") return true;
  for (const member of members) {
    const { idle, silentSince = at, waiting } = state.connections.get(member)!;
    if (idle > 0 || at - silentSince < maxSilence || at < warmUpTime) continue;
    if (waiting.push(queued) === 1) sendHandshakes({ state, effects });
    return false;
  }
  for (const member of members) {
    const pool = state.connections.get(member)!;
    pool.idle = Math.max(0, pool.idle - 1);
    pool.silentSince ??= at;
  }
  return true;
}

/** Sends a hello to each member for which requests wait, and repeats it until none does. */
export function sendHandshakes({ state, effects }: Pick<PoolOwner, "state" | "effects">): void {
  for (const [member, { status, waiting }] of state.connections) {
    if (status === "paused" || waiting.length === 0) continue;
    effects.send(member, { kind: "hello" });
    effects.setTimer("handshake", handshakeInterval, handshakeInterval);
  }
}

/** A response returns its connection to the pool, or to the oldest request that waits for one. */
export function checkInConnection({ state, at, route }: PoolOwner, member: Address): void {
  const pool = state.connections.get(member)!;
  pool.idle += 1;
  pool.silentSince = undefined;
  const next = pool.waiting.shift();
  if (next !== undefined) route({ ...next, since: at });
}

/** The member has responded to a hello, so every waiting request has a new connection. */
export function completeHandshakes(owner: PoolOwner, member: Address): void {
  const pool = owner.state.connections.get(member)!;
  pool.status = "ready";
  pool.pending = [];
  for (let count = pool.waiting.length; count > 0; count--) checkInConnection(owner, member);
}

export const createConnectionPool = (): ConnectionPool => ({
  status: "ready",
  idle: 0,
  silentSince: undefined,
  waiting: [],
  pending: [],
});

/** A monitor's timeout does not interrupt pending connections, so their requests keep waiting. */
export function createPausedPool({ waiting, pending }: ConnectionPool): ConnectionPool {
  const connecting = new Set(pending.map(({ queued }) => queued));
  const kept = waiting.filter((queued) => connecting.has(queued));
  return { ...createConnectionPool(), status: "paused", waiting: kept, pending };
}
