/**
 * The driver that the clients of one zone use. It discovers the primary, queues a request while no
 * member can serve it, and retries it once after a network error or a stepdown.
 */

import type { Address, Effects, Role } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { describe } from "./describe.ts";
import type { MongoMessage, RoutedMongoRequest, SessionResponse } from "./messages.ts";
import type { OpTime } from "./optime.ts";
import {
  acceptRequest,
  checkAndRecordDuplicate,
  enqueueRequest,
  type QueuedRequest,
  rejectTimedOutRequests,
  retryQueuedRequests,
  rotateDuplicateFilter,
} from "./request-queue.ts";
import {
  closeConnections,
  endAttempt,
  findAttempt,
  type InFlightState,
  onSocketTimer,
  redirectAttempt,
  type Sender,
  trackAttempt,
} from "./retries/in-flight.ts";
import { createSessionPool } from "./retries/retryable-writes.ts";
import {
  dropSilentServers,
  getReadPreference,
  isPlainRead,
  monitorInterval,
  noteHello,
  noteNoPrimary,
  selectMember,
  sendHellos,
  type TopologyView,
} from "./server-selection.ts";

type DriverSetup = TopologyView["setup"];

interface DriverState extends TopologyView, InFlightState {
  readonly setup: DriverSetup;
  /** The oplog position that each client's session has seen. Empty if sessions are off. */
  readonly sessions: Map<Address, OpTime>;
  /** The sequence number of the last request sent. */
  turn: number;
}

type DriverEffects = Effects<MongoMessage, never>;

export const clientDriver: Role<DriverState, MongoMessage, never, DriverSetup> = {
  name: "driver",
  describe,

  start(self, setup, _disk, at, effects) {
    monitorServers(setup, effects);
    return {
      setup,
      servers: new Map(),
      primary: undefined,
      readable: [],
      waiting: [],
      recent: new Set(),
      older: new Set(),
      pool: createSessionPool(self, at),
      inFlight: new Map(),
      isSocketTimerSet: false,
      sessions: new Map(),
      // Start at the clock value so that numbers are not reused after a restart. A driver sends
      // less than one request per microsecond.
      turn: Math.max(0, at),
    };
  },

  handle(state, event, effects) {
    const { at } = event;
    const route = (queued: QueuedRequest): void => routeRequest(state, queued, at, effects);
    const sender = { state, at, effects, route };
    if (event.kind === "timer") {
      if (event.timer === "give-up") return rejectTimedOutRequests(state, at, effects);
      if (event.timer === "socket") return onSocketTimer(sender);
      dropSilentServers(state);
      closeConnections(sender, (member) => !state.servers.has(member));
      rotateDuplicateFilter(state);
      return monitorServers(state.setup, effects);
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "hello-reply") {
      if (noteHello(state, from, message, at)) closeConnections(sender, (each) => each === from);
      return retryQueuedRequests(state, at, effects, route);
    }
    if (message.kind === "not-primary") {
      const attempt = findAttempt(state, message.request.request, from, message.turn);
      if (attempt === undefined) return;
      noteNoPrimary(state, from, message.term);
      return redirectAttempt(sender, attempt);
    }
    if (message.kind === "answer") return onResponse(state, sender, from, message);
    if (!("request" in message && "key" in message)) return;
    if (checkAndRecordDuplicate(state, message.request)) return;
    route(acceptRequest(state, from, message, at));
  },
};

function monitorServers({ members }: DriverSetup, effects: DriverEffects): void {
  sendHellos(members, effects);
  effects.setTimer("look", monitorInterval, monitorInterval);
}

function onResponse(
  state: DriverState,
  sender: Sender,
  from: Address,
  { client, response, at, turn }: SessionResponse,
): void {
  const attempt = findAttempt(state, response.request, from, turn);
  if (attempt === undefined) return;
  const { sessions, setup } = state;
  if (setup.config.causalSessions && at > (sessions.get(client) ?? 0)) sessions.set(client, at);
  endAttempt(sender, attempt, response);
}

function routeRequest(
  state: DriverState,
  queued: QueuedRequest,
  at: LocalTime,
  effects: DriverEffects,
): void {
  const { client, request, retryable } = queued;
  const preference = getReadPreference(request, state.setup.config);
  const to = selectMember(state, preference, effects);
  if (to === undefined) return enqueueRequest(state, queued, effects);
  state.turn += 1;
  const { turn } = state;
  const bytes = "bytes" in request ? request.bytes : 0;
  // A causal session's read must reflect the oplog position that the session has seen.
  const after = isPlainRead(request) ? state.sessions.get(client) : undefined;
  let ask: RoutedMongoRequest = { kind: "ask", turn, client, request, isInSession: true };
  if (preference !== "primary") ask = { ...ask, mayBeSecondary: true };
  if (after !== undefined) ask = { ...ask, after };
  if (retryable !== undefined) ask = { ...ask, retryable };
  effects.send(to, ask, bytes);
  trackAttempt({ state, at, effects }, queued, [{ member: to, turn }]);
}
