/**
 * The proxy for one zone's clients, like HAProxy. It polls the servers to find the primary and
 * forwards requests to it. One failed health check marks a server down (`fall 1`), and one
 * successful check marks it up (`rise 1`).
 */

import type { Address, Effects, Role } from "../../kernel/role.ts";
import { type Duration, type LocalTime, minutes, ms, seconds } from "../../kernel/time.ts";
import { sumTransactionBytes } from "../../parts/items/payload-bytes.ts";
import type { RequestId, Response } from "../../parts/requests/operation.ts";
import { describe } from "./describe.ts";
import type { HealthCheckResponse, RelationalMessage, SqlRequest } from "./messages.ts";
import type { Config } from "./settings.ts";

interface ProxySetup {
  /** The data-bearing servers. */
  readonly servers: readonly Address[];
  /** The nearest server. */
  readonly near: Address;
  /** The first primary, if the proxy already knows it when the run starts. */
  readonly first?: Address;
  readonly config: Config;
}

interface ProxyState {
  readonly self: Address;
  readonly setup: ProxySetup;
  /** The server with the newest timeline among those that recently reported being the primary. */
  primary: { readonly address: Address; readonly timeline: number } | undefined;
  /** True if `primary` has reported being the primary since the last poll. */
  hasPrimaryReported: boolean;
  /** `Survived.uptime`, until the proxy has found its first primary. */
  uptime?: number | undefined;
  /**
   * Recent request IDs, used to detect network duplicates. After each `duplicateWindow`, `recent`
   * replaces `older` and starts empty.
   */
  recent: Set<number>;
  older: Set<number>;
  /** The sequence number of the last forwarded request. Servers use it to detect duplicates. */
  turn: number;
  /** For each server, the requests on its connection that may still be in flight. */
  readonly inFlight: Map<Address, ForwardedRequest[]>;
  /** Requests without a response, oldest first. Only tracked if `queryTimeout` is set. */
  readonly pendingRequests: Map<RequestId, TrackedRequest>;
}

interface ForwardedRequest {
  readonly turn: number;
  readonly request: RequestId;
  readonly client: Address;
}

interface TrackedRequest {
  readonly client: Address;
  readonly server: Address;
  readonly since: LocalTime;
  isCanceled: boolean;
}

type ProxyEffects = Effects<RelationalMessage, never>;

export const proxy: Role<ProxyState, RelationalMessage, never, ProxySetup> = {
  name: "proxy",
  describe,
  poolsConnections: true,

  start(self, setup, { restarted, uptime }, at, effects) {
    // Start at the clock value so that numbers are not reused after a restart. A proxy sends less
    // than one request per microsecond.
    const sequenceNumber = Math.max(0, at);
    const { first, config } = setup;
    const primary = restarted || first === undefined ? undefined : { address: first, timeline: 0 };
    if (primary === undefined) pollServers({ setup, turn: sequenceNumber, primary }, effects);
    else scheduleFirstPoll(config.healthCheckInterval, uptime ?? 0, effects);
    effects.setTimer("forget", duplicateWindow, duplicateWindow);
    return {
      ...(primary === undefined && uptime && { uptime }),
      self,
      setup,
      primary,
      hasPrimaryReported: primary !== undefined,
      recent: new Set(),
      older: new Set(),
      turn: sequenceNumber,
      inFlight: new Map(setup.servers.map((server) => [server, []])),
      pendingRequests: new Map(),
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") return onTimer(state, event.timer, event.at, effects);
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "checked") return onHealthCheckResponse(state, from, message);
    if (!("request" in message)) return;
    // Requests have a `key`, so a message without one is a server's response.
    if (!("key" in message)) return relayResponse(state, message as Response, effects);
    forwardRequest(state, from, message, event.at, effects);
  },

  onDisconnect(state, { peer, reason }, effects) {
    // A client ignores the error if the server's response has already reached it.
    for (const { request, client } of state.inFlight.get(peer)?.splice(0) ?? []) {
      state.pendingRequests.delete(request);
      effects.send(
        client,
        reason === "refused"
          ? { kind: "rejected", request, reason: "no-primary" }
          : { kind: "failed", request, reason: "connection-reset" },
      );
    }
    if (reason !== "reset" && peer === state.primary?.address) state.primary = undefined;
  },
};

function onTimer(state: ProxyState, timer: string, at: LocalTime, effects: ProxyEffects): void {
  if (timer === "cancel") return cancelSlowRequests(state, at, effects);
  if (timer === "forget") {
    [state.older, state.recent] = [state.recent, new Set()];
    return effects.setTimer("forget", duplicateWindow, duplicateWindow);
  }
  // The poll timer fired. Forget a primary that did not respond to the last poll.
  if (!state.hasPrimaryReported) state.primary = undefined;
  if (state.primary !== undefined && state.uptime !== undefined) {
    scheduleFirstPoll(state.setup.config.healthCheckInterval, state.uptime, effects);
    state.uptime = undefined;
    return;
  }
  state.hasPrimaryReported = false;
  pollServers(state, effects);
}

function scheduleFirstPoll(period: Duration, uptime: number, effects: ProxyEffects): void {
  const wait = (period - (uptime % period)) as Duration;
  effects.setTimer("look", wait, wait);
}

function forwardRequest(
  state: ProxyState,
  client: Address,
  request: SqlRequest,
  at: LocalTime,
  effects: ProxyEffects,
): void {
  const { request: id } = request;
  const isDuplicate = state.recent.has(id) || state.older.has(id);
  if (isDuplicate) return;
  state.recent.add(id);
  const server = selectServer(state, request);
  if (server === undefined)
    return effects.send(client, { kind: "rejected", request: id, reason: "no-primary" });
  const sequenceNumber = ++state.turn;
  if (request.kind !== "abort")
    state.inFlight.get(server)!.push({ turn: sequenceNumber, request: id, client });
  const bytes = "bytes" in request ? request.bytes : 0;
  const respondTo = trackRequest(state, request, client, server, at, effects);
  effects.send(
    server,
    {
      kind: "ask",
      payloadBytes: sumTransactionBytes(request),
      turn: sequenceNumber,
      client: respondTo,
      request,
    },
    bytes,
  );
}

/**
 * Returns the address that the server should respond to. To cancel slow requests, the proxy must
 * see the responses.
 */
function trackRequest(
  { self, pendingRequests: trackedRequests, setup }: ProxyState,
  { kind, request }: SqlRequest,
  client: Address,
  server: Address,
  at: LocalTime,
  effects: ProxyEffects,
): Address {
  const { queryTimeout } = setup.config;
  if (queryTimeout === 0 || kind === "abort") return client;
  if (trackedRequests.size === 0) effects.setTimer("cancel", queryTimeout, queryTimeout);
  trackedRequests.set(request, { client, server, since: at, isCanceled: false });
  return self;
}

function relayResponse(
  { pendingRequests: trackedRequests }: ProxyState,
  response: Response,
  effects: ProxyEffects,
): void {
  const tracked = trackedRequests.get(response.request);
  if (tracked === undefined) return;
  trackedRequests.delete(response.request);
  effects.send(tracked.client, response);
}

/**
 * How long the proxy tracks a canceled request, measured from when it was sent. Assumption: a
 * server that has not responded by then is down and has closed its connections.
 */
const abandonAfter = minutes(1);

function cancelSlowRequests(
  { pendingRequests: trackedRequests, setup }: ProxyState,
  at: LocalTime,
  effects: ProxyEffects,
): void {
  const { queryTimeout } = setup.config;
  let nextDeadline = Number.POSITIVE_INFINITY;
  for (const [request, tracked] of trackedRequests) {
    const { since, server, isCanceled } = tracked;
    if (!isCanceled && at >= since + queryTimeout) {
      tracked.isCanceled = true;
      effects.send(server, { kind: "cancel", request });
    }
    const due = since + (tracked.isCanceled ? abandonAfter : queryTimeout);
    if (at < due) nextDeadline = Math.min(nextDeadline, due);
    else trackedRequests.delete(request);
  }
  if (trackedRequests.size === 0) return;
  const wait = Math.max(1, nextDeadline - at) as Duration;
  effects.setTimer("cancel", wait, wait);
}

function pollServers(
  { setup, turn: sequenceNumber, primary }: Pick<ProxyState, "setup" | "turn" | "primary">,
  effects: ProxyEffects,
): void {
  for (const server of setup.servers) effects.send(server, { kind: "check", turn: sequenceNumber });
  const { healthCheckInterval } = setup.config;
  const wait = primary
    ? healthCheckInterval
    : (Math.min(healthCheckInterval, discoveryInterval) as Duration);
  effects.setTimer("look", wait, wait);
}

/** The assumed polling interval while no primary is known. */
const discoveryInterval = ms(20);
/** The assumed maximum delay of a duplicate message. */
const duplicateWindow = seconds(5);

function onHealthCheckResponse(
  state: ProxyState,
  from: Address,
  { timeline, isPrimary, turn: sequenceNumber, running }: HealthCheckResponse,
): void {
  const { primary, inFlight } = state;
  const runningRequests = new Set(running);
  const isInFlight = (each: ForwardedRequest) =>
    each.turn > sequenceNumber || runningRequests.has(each.request);
  inFlight.set(from, inFlight.get(from)!.filter(isInFlight));
  if (!isPrimary) {
    if (primary?.address === from) state.primary = undefined;
  } else if (primary === undefined || primary.timeline <= timeline) {
    state.primary = { address: from, timeline };
    state.hasPrimaryReported = true;
  }
}

function selectServer({ primary, setup }: ProxyState, request: SqlRequest): Address | undefined {
  const isRead = request.kind === "get" || request.kind === "scan" || request.kind === "query";
  const allowsStale = isRead && request.consistency === "eventual";
  return allowsStale && setup.config.standbyReads ? setup.near : primary?.address;
}
