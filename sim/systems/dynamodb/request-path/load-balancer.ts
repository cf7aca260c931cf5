/**
 * The load balancer of one zone. It distributes client requests round-robin over the zone's routers
 * and relays the responses, without looking at keys.
 *
 * A router whose connection ends, or that has sent nothing during a request's entire timeout, is
 * skipped until it passes a health check. If no router in the zone is available, routers in other
 * zones are used. A request that times out fails, because the client may have no timeout of its own.
 * A load balancer that is cut off from all routers delays these errors, so that its clients leave it.
 */

import type { Address, Disconnect, Effects, Role } from "../../../kernel/role.ts";
import { after, type Duration, type LocalTime } from "../../../kernel/time.ts";
import type { RequestId, Response } from "../../../parts/requests/operation.ts";
import type { Config } from "../config.ts";
import { describe } from "../describe.ts";
import type { DynamoMessage } from "../messages.ts";
import {
  createDisconnectError,
  createTimeoutError,
  type ForwardableRequest,
  mayResend,
} from "./disconnects.ts";
import { isDuplicateWrite, type RecentWrites } from "./duplicate-writes.ts";
import { computeMessageBytes, isBatch, isRequest, isResponse, isTransaction } from "./requests.ts";

export interface BalancerSetup {
  readonly config: Config;
  /** Routers in the same zone. */
  readonly near: readonly Address[];
  /** Routers in the other zones. */
  readonly far: readonly Address[];
}

interface ForwardedRequest {
  readonly client: Address;
  readonly router: Address;
  readonly request: ForwardableRequest;
  readonly sent: LocalTime;
}

export interface BalancerState {
  readonly setup: BalancerSetup;
  /** Forwarded requests that have no response yet, in arrival order. */
  pending: Map<RequestId, ForwardedRequest>;
  /** When each router last sent a response. */
  lastResponseAt: Map<Address, LocalTime>;
  /** The unresponsive routers, each with the time at which it is checked or tried again. */
  skippedUntil: Map<Address, LocalTime>;
  /** The round-robin counter for choosing a router. */
  roundRobin: number;
  /** True while the timer that checks for timeouts is set. */
  sweeping: boolean;
  recentWrites?: RecentWrites;
}

type BalancerEffects = Effects<DynamoMessage, never>;

export const loadBalancer: Role<BalancerState, DynamoMessage, never, BalancerSetup> = {
  name: "load-balancer",
  periodicTimers: ["sweep"],
  describe,
  serviceTime: (_message, { config }) => config.loadBalancerCpuTime,

  start: (_self, setup) => ({
    setup,
    pending: new Map(),
    lastResponseAt: new Map(),
    skippedUntil: new Map(),
    roundRobin: 0,
    sweeping: false,
  }),

  handle(state, event, effects) {
    if (event.kind === "timer") return sweepTimeouts(state, event.at, effects);
    if (event.kind !== "message") return;
    const { message, from, at } = event;
    if (isDuplicateWrite(state, message)) return;
    if (isRequest(message) || isTransaction(message) || isBatch(message)) {
      return onRequest(state, from, message, at, effects);
    }
    if (isResponse(message)) onResponse(state, from, message, at, effects);
    else if (message.kind === "healthy") restoreRouter(state, from, at);
    else if (message.kind === "health-check") onHealthCheck(state, from, at, effects);
  },

  onDisconnect,
  poolsConnections: true,
};

function onRequest(
  state: BalancerState,
  client: Address,
  request: ForwardableRequest,
  at: LocalTime,
  effects: BalancerEffects,
): void {
  // Drop network duplicates, because a second router would treat one as a new request.
  if (state.pending.has(request.request)) return;
  if (state.skippedUntil.size > 0) checkSkippedRouters(state, at, effects);
  const router = pickRouter(state);
  state.pending.set(request.request, { client, router, request, sent: at });
  effects.send(router, request, computeMessageBytes(request));
  scheduleSweep(state, effects);
}

/** Picks a router round-robin, preferring this zone, even if all are unresponsive. */
function pickRouter(state: BalancerState): Address {
  const { near, far } = state.setup;
  const choices = [listAvailable(state, near), listAvailable(state, far), near, far].find(
    (routers) => routers.length > 0,
  );
  if (choices === undefined)
    throw new RangeError("the load balancer needs at least one router, but has none");
  const rotation = state.roundRobin;
  state.roundRobin += 1;
  return choices[rotation % choices.length]!;
}

const listAvailable = ({ skippedUntil, setup }: BalancerState, routers: readonly Address[]) =>
  routers.filter(
    (router) =>
      !skippedUntil.has(router) &&
      !(setup.config.bugs.includes("balancer-stays-in-zone") && setup.far.includes(router)),
  );

/** Traffic triggers the health checks, so an idle load balancer needs no timer. */
function checkSkippedRouters(state: BalancerState, at: LocalTime, effects: BalancerEffects): void {
  const { routerEjectionTime } = state.setup.config;
  for (const [router, until] of state.skippedUntil) {
    if (until > at) continue;
    state.skippedUntil.set(router, after(at, routerEjectionTime));
    effects.send(router, { kind: "health-check" });
  }
}

/** A load balancer without an available router fails its own health check. */
function onHealthCheck(
  state: BalancerState,
  client: Address,
  at: LocalTime,
  effects: BalancerEffects,
): void {
  checkSkippedRouters(state, at, effects);
  if (!isCutOff(state)) effects.send(client, { kind: "healthy" });
}

const isCutOff = ({ skippedUntil, setup }: BalancerState): boolean =>
  skippedUntil.size >= setup.near.length + setup.far.length;

function restoreRouter(state: BalancerState, router: Address, at: LocalTime): void {
  state.lastResponseAt.set(router, at);
  state.skippedUntil.delete(router);
}

function onDisconnect(
  state: BalancerState,
  { peer, reason, at }: Disconnect,
  effects: BalancerEffects,
): void {
  const { near, far, config } = state.setup;
  const routers = [...near, ...far];
  if (!routers.includes(peer)) return;
  effects.mark("router-disconnected");
  state.skippedUntil.set(peer, after(at, config.routerEjectionTime));
  const hasAlternative = listAvailable(state, routers).length > 0;
  if (!hasAlternative && reason === "timeout") return;
  for (const [id, { client, router, request }] of [...state.pending]) {
    if (router !== peer) continue;
    state.pending.delete(id);
    if (hasAlternative && mayResend(request, reason))
      onRequest(state, client, request, at, effects);
    else effects.send(client, createDisconnectError(id, reason));
  }
}

function onResponse(
  state: BalancerState,
  router: Address,
  response: Response,
  at: LocalTime,
  effects: BalancerEffects,
): void {
  restoreRouter(state, router, at);
  const forwarded = state.pending.get(response.request);
  if (forwarded === undefined) return;
  state.pending.delete(response.request);
  effects.send(forwarded.client, response, computeMessageBytes(response));
}

function sweepTimeouts(state: BalancerState, at: LocalTime, effects: BalancerEffects): void {
  state.sweeping = false;
  // Clients whose connections are all waiting send no traffic that would trigger the health checks.
  if (isCutOff(state)) checkSkippedRouters(state, at, effects);
  else failTimedOutRequests(state, at, effects);
  if (state.pending.size > 0) scheduleSweep(state, effects);
}

/** Also skips the routers that were silent for the whole timeout. */
function failTimedOutRequests(state: BalancerState, at: LocalTime, effects: BalancerEffects): void {
  const { routerHealthTimeout, routerEjectionTime } = state.setup.config;
  const timedOut = [...state.pending].filter(
    ([, { sent }]) => at >= after(sent, routerHealthTimeout),
  );
  for (const [, { router, sent }] of timedOut) {
    const lastHeardAt = state.lastResponseAt.get(router);
    const hasRespondedSince = lastHeardAt !== undefined && lastHeardAt >= sent;
    const isAlreadySkipped = (state.skippedUntil.get(router) ?? at) > at;
    if (hasRespondedSince || isAlreadySkipped) continue;
    effects.mark("router-silent");
    state.skippedUntil.set(router, after(at, routerEjectionTime));
  }
  if (isCutOff(state)) return;
  for (const [request, { client }] of timedOut) {
    state.pending.delete(request);
    effects.send(client, createTimeoutError(request));
  }
}

function scheduleSweep(state: BalancerState, effects: BalancerEffects): void {
  if (state.sweeping) return;
  state.sweeping = true;
  const interval = Math.ceil(state.setup.config.routerHealthTimeout / 4) as Duration;
  effects.setTimer("sweep", interval, interval);
}
