/**
 * The driver that the clients of one zone use. It discovers the primary, queues a request while no
 * member can serve it, and retries it once after a network error or a stepdown.
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { sumTransactionBytes } from "../../../parts/items/payload-bytes.ts";
import { describe } from "../describe.ts";
import type { MongoMessage, RoutedMongoRequest, SessionResponse } from "../messages.ts";
import type { OpTime } from "../optime.ts";
import {
  acceptResponse,
  cancelAbandonedReads,
  endAttempt,
  onSocketTimer,
  type Sender,
  trackAttempt,
} from "../retries/in-flight.ts";
import { createSessionPool } from "../retries/retryable-writes.ts";
import { checkOutConnections, sendHandshakes } from "./connection-pool.ts";
import { onConnectTimer, openConnection } from "./pending-connections.ts";
import {
  acceptRequest,
  checkAndRecordDuplicate,
  enqueueRequest,
  type QueuedRequest,
  rejectTimedOutRequests,
} from "./request-queue.ts";
import { sendPings } from "./round-trips.ts";
import {
  createMonitorState,
  getLastSynTime,
  type MonitoringSender,
  type MonitorState,
  onHelloReply,
  onMonitorTimer,
  onNetworkError,
  runMonitors,
  startMonitors,
} from "./server-monitoring.ts";
import {
  getReadPreference,
  isPlainRead,
  noteNoPrimary,
  selectMember,
  type TopologyView,
} from "./server-selection.ts";

type DriverSetup = TopologyView["setup"];

interface DriverState extends TopologyView, MonitorState {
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
  poolsConnections: true,
  connectTimeout: getLastSynTime,

  start(self, setup, { uptime }, at, effects) {
    const state: DriverState = {
      setup,
      ...createMonitorState(setup.members, at),
      servers: new Map(),
      primary: undefined,
      readable: [],
      waiting: [],
      isWaitingSorted: true,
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
    startMonitors(createSender(state, at, effects), uptime);
    return state;
  },

  handle(state, event, effects) {
    const sender = createSender(state, event.at, effects);
    if (event.kind === "message") onMessage(state, sender, event.from, event.message);
    else if (event.kind !== "timer") return;
    else if (event.timer === "give-up") rejectTimedOutRequests(state, event.at, effects);
    else if (event.timer === "socket") onSocketTimer(sender);
    else if (event.timer === "handshake") sendHandshakes(sender);
    else if (event.timer === "connect") onConnectTimer(sender);
    else if (event.timer === "ping") sendPings(sender);
    else onMonitorTimer(sender);
    if (state.waiting.length > 0) runMonitors(sender);
  },

  onDisconnect: (state, event, effects) =>
    onNetworkError(createSender(state, event.at, effects), event),
};

const createSender = (
  state: DriverState,
  at: LocalTime,
  effects: DriverEffects,
): MonitoringSender => ({
  state,
  at,
  effects,
  route: (queued) => routeRequest(state, queued, at, effects),
  getView: () => state,
});

function onMessage(
  state: DriverState,
  sender: MonitoringSender,
  from: Address,
  message: MongoMessage,
): void {
  if (message.kind === "hello-reply") return onHelloReply(sender, from, message);
  if (message.kind === "answer") return onResponse(state, sender, from, message);
  if (message.kind === "not-primary") {
    const { request } = message.request;
    const attempt = acceptResponse(sender, request, from, message.turn);
    if (attempt === undefined) return;
    noteNoPrimary(state, from, message.term);
    return endAttempt(sender, attempt, { kind: "rejected", request, reason: "no-primary" });
  }
  if (!("request" in message && "key" in message)) return;
  if (checkAndRecordDuplicate(state, message.request)) return;
  cancelAbandonedReads(state, message);
  sender.route(acceptRequest(state, from, message, sender.at));
}

function onResponse(
  state: DriverState,
  sender: Sender,
  from: Address,
  { client, response, at, turn: sequenceNumber }: SessionResponse,
): void {
  const attempt = acceptResponse(sender, response.request, from, sequenceNumber);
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
  const to = selectMember(state, preference, effects, state);
  if (to === undefined) return enqueueRequest(state, queued, effects);
  if (!checkOutConnections({ state, at, effects }, queued, [to]))
    return openConnection({ state, at, effects }, state.connections.get(to)!, queued);
  state.turn += 1;
  const { turn: sequenceNumber } = state;
  const bytes = "bytes" in request ? request.bytes : 0;
  // A causal session's read must reflect the oplog position that the session has seen.
  const after = isPlainRead(request) ? state.sessions.get(client) : undefined;
  let routed: RoutedMongoRequest = {
    kind: "ask",
    payloadBytes: sumTransactionBytes(request),
    turn: sequenceNumber,
    client,
    request,
    isInSession: true,
  };
  if (preference !== "primary") routed = { ...routed, mayBeSecondary: true };
  if (after !== undefined) routed = { ...routed, after };
  if (retryable !== undefined) routed = { ...routed, retryable };
  effects.send(to, routed, bytes);
  trackAttempt({ state, at, effects }, queued, [{ member: to, turn: sequenceNumber }]);
}
