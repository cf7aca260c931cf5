/**
 * The client-side connection pool of one zone, with its DNS cache. A new connection needs an
 * address from the cache or a DNS lookup, but an open connection works until it closes. When the
 * endpoint has no addresses, the pool therefore loses its connections one by one.
 */

import type { Address, Role } from "../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../kernel/time.ts";
import type { Request } from "../../parts/requests/operation.ts";
import { describe } from "./describe.ts";
import type { DnsEffects, DnsMessage, LookUpResponse } from "./messages.ts";
import type { Config } from "./settings.ts";

export interface PoolSetup {
  readonly dns: Address;
  readonly config: Config;
}

interface Connection {
  readonly to: Address;
  readonly closes: LocalTime;
}

interface PendingRequest {
  readonly client: Address;
  readonly request: Request;
}

export interface PoolState {
  readonly self: Address;
  readonly setup: PoolSetup;
  connections: Connection[];
  /** The last DNS response and its expiration time. */
  cached: { readonly addresses: readonly Address[]; readonly until: LocalTime } | undefined;
  /** The number of lookups so far. */
  lookUps: number;
  /** The ID of the lookup in progress, if any. */
  pending: number | undefined;
  /** The requests that arrived during a lookup while no connection was open. */
  waiting: PendingRequest[];
  /** The number of lookups that returned no addresses or timed out. */
  failed: number;
  /** The number of requests rejected for lack of a connection. */
  rejected: number;
  firstRejectedAt: LocalTime | undefined;
  lastRejectedAt: LocalTime | undefined;
}

export const connectionPool: Role<PoolState, DnsMessage, never, PoolSetup> = {
  name: "connection-pool",
  describe,

  start: (self, setup) => ({
    self,
    setup,
    connections: [],
    cached: undefined,
    lookUps: 0,
    pending: undefined,
    waiting: [],
    failed: 0,
    rejected: 0,
    firstRejectedAt: undefined,
    lastRejectedAt: undefined,
  }),

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "timer") return onLookupResult(state, undefined, at, effects);
    if (event.kind !== "message") return;
    const { message, from } = event;
    if (message.kind === "reply") effects.send(message.client, message.response);
    else if (message.kind === "looked-up") {
      if (message.number === state.pending) onLookupResult(state, message, at, effects);
    } else if ("key" in message) onRequest(state, { client: from, request: message }, at, effects);
  },
};

function onRequest(
  state: PoolState,
  pendingRequest: PendingRequest,
  at: LocalTime,
  effects: DnsEffects,
): void {
  state.connections = state.connections.filter(({ closes }) => closes > at);
  if (state.connections.length < state.setup.config.connectionPoolSize)
    openConnection(state, at, effects);
  if (state.connections.length === 0 && state.pending !== undefined)
    state.waiting.push(pendingRequest);
  else forward(state, pendingRequest, at, effects);
}

/** Opens a connection to a cached address, or starts a DNS lookup if the cache has expired. */
function openConnection(state: PoolState, at: LocalTime, effects: DnsEffects): void {
  const { setup, cached } = state;
  if (cached !== undefined && cached.until > at) {
    if (cached.addresses.length > 0) connect(state, cached.addresses, at, effects);
    return;
  }
  if (state.pending !== undefined) return;
  state.lookUps += 1;
  state.pending = state.lookUps;
  effects.send(setup.dns, { kind: "look-up", number: state.lookUps });
  effects.setTimer("limit", setup.config.dnsLookupTimeout, setup.config.dnsLookupTimeout);
}

function connect(
  { connections, setup }: PoolState,
  addresses: readonly Address[],
  at: LocalTime,
  effects: DnsEffects,
): void {
  const { connectionLifetime, connectionLifetimeJitter } = setup.config;
  const jitter = Math.round(connectionLifetime * connectionLifetimeJitter);
  const lifetime = (connectionLifetime - jitter + effects.pick(2 * jitter + 1)) as Duration;
  const to = addresses[effects.pick(addresses.length)]!;
  connections.push({ to, closes: after(at, lifetime) });
}

/** Handles the response to the pending lookup. `response` is undefined after a timeout. */
function onLookupResult(
  state: PoolState,
  response: LookUpResponse | undefined,
  at: LocalTime,
  effects: DnsEffects,
): void {
  const { ttl, negativeTtl, bugs } = state.setup.config;
  const addresses = response?.addresses ?? [];
  const isEmpty = addresses.length === 0;
  state.pending = undefined;
  effects.cancelTimer("limit");
  if (isEmpty) {
    state.failed += 1;
    effects.mark("look-up-failed");
  } else connect(state, addresses, at, effects);
  const neverExpires = isEmpty && bugs.includes("empty-answer-kept-for-ever");
  const until = neverExpires ? forever : after(at, isEmpty ? negativeTtl : ttl);
  state.cached = response === undefined ? undefined : { addresses, until };
  const { waiting } = state;
  state.waiting = [];
  for (const pendingRequest of waiting) forward(state, pendingRequest, at, effects);
}

const forever = Number.MAX_SAFE_INTEGER as LocalTime;

/**
 * Forwards a request over an open connection. If there is none, the request is rejected without
 * being sent.
 */
function forward(
  state: PoolState,
  { client, request }: PendingRequest,
  at: LocalTime,
  effects: DnsEffects,
): void {
  const { self: pool, connections } = state;
  if (connections.length === 0) {
    state.rejected += 1;
    state.firstRejectedAt ??= at;
    state.lastRejectedAt = at;
    const { request: id } = request;
    return effects.send(client, { kind: "rejected", request: id, reason: "no-connection" });
  }
  const { to } = connections[effects.pick(connections.length)]!;
  const bytes = "bytes" in request ? request.bytes : 0;
  effects.send(to, { kind: "forward", client, pool, request }, bytes);
}
