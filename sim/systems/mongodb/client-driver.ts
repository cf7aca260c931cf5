/**
 * The driver that the clients of one zone use. It discovers the primary and queues a request while
 * no member can serve it. Members respond directly to clients.
 */

import type { Address, Effects, Role } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import { admitOnce, emptyWindow, type ReplayWindow } from "../../parts/replay-window.ts";
import { describe } from "./describe.ts";
import type {
  HelloReply,
  MongoMessage,
  NotPrimary,
  RoutedMongoRequest,
  SessionResponse,
} from "./messages.ts";
import type { OpTime } from "./optime.ts";
import {
  checkAndRecordDuplicate,
  enqueueRequest,
  type QueuedRequest,
  type RequestQueueState,
  rejectTimedOutRequests,
  retryQueuedRequests,
  rotateDuplicateFilter,
} from "./request-queue.ts";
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

interface DriverState extends TopologyView, RequestQueueState {
  readonly setup: DriverSetup;
  /** Detects network duplicates among the requests that members have sent back as "not-primary". */
  readonly returned: ReplayWindow;
  /** The oplog position that each client's session has seen. Empty if sessions are off. */
  readonly sessions: Map<Address, OpTime>;
  /** The sequence number of the last request sent. */
  turn: number;
}

type DriverEffects = Effects<MongoMessage, never>;

export const clientDriver: Role<DriverState, MongoMessage, never, DriverSetup> = {
  name: "driver",
  describe,

  start(_self, setup, _disk, at, effects) {
    monitorServers(setup, effects);
    return {
      setup,
      servers: new Map(),
      primary: undefined,
      readable: [],
      waiting: [],
      recent: new Set(),
      older: new Set(),
      returned: emptyWindow(),
      sessions: new Map(),
      // Start at the clock value so that numbers are not reused after a restart. A driver sends
      // less than one request per microsecond.
      turn: Math.max(0, at),
    };
  },

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "timer") {
      if (event.timer === "give-up") return rejectTimedOutRequests(state, at, effects);
      dropSilentServers(state);
      rotateDuplicateFilter(state);
      return monitorServers(state.setup, effects);
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    if (message.kind === "hello-reply") return onHelloReply(state, from, message, at, effects);
    if (message.kind === "not-primary") return onNotPrimary(state, from, message, at, effects);
    if (message.kind === "answer") return onSessionResponse(state, message, effects);
    if (!("request" in message && "key" in message)) return;
    const { request } = message;
    if (checkAndRecordDuplicate(state, request)) return;
    routeRequest(state, { client: from, request: message, since: at }, effects);
  },
};

function monitorServers({ members }: DriverSetup, effects: DriverEffects): void {
  sendHellos(members, effects);
  effects.setTimer("look", monitorInterval, monitorInterval);
}

function onSessionResponse(
  { sessions }: DriverState,
  { client, response, at }: SessionResponse,
  effects: DriverEffects,
): void {
  if (at > (sessions.get(client) ?? 0)) sessions.set(client, at);
  effects.send(client, response);
}

function onHelloReply(
  state: DriverState,
  from: Address,
  reply: HelloReply,
  at: LocalTime,
  effects: DriverEffects,
): void {
  noteHello(state, from, reply, at);
  retryQueuedRequests(state, at, effects, (queued) => routeRequest(state, queued, effects));
}

function onNotPrimary(
  state: DriverState,
  from: Address,
  { turn, term, client, request }: NotPrimary,
  at: LocalTime,
  effects: DriverEffects,
): void {
  if (!admitOnce(state.returned, from, turn)) return;
  noteNoPrimary(state, from, term);
  routeRequest(state, { client, request, since: at }, effects);
}

function routeRequest(state: DriverState, queued: QueuedRequest, effects: DriverEffects): void {
  const { client, request } = queued;
  const preference = getReadPreference(request, state.setup.config);
  const to = selectMember(state, preference, effects);
  if (to === undefined) return enqueueRequest(state, queued, effects);
  state.turn += 1;
  const { turn } = state;
  const bytes = "bytes" in request ? request.bytes : 0;
  let routedRequest: RoutedMongoRequest = { kind: "ask", turn, client, request };
  if (preference !== "primary") routedRequest = { ...routedRequest, mayBeSecondary: true };
  if (state.setup.config.causalSessions) routedRequest = withSession(state, routedRequest);
  effects.send(to, routedRequest, bytes);
}

/**
 * Marks the request as part of a causal session. A plain read also gets `after`, the oplog position
 * that the member must reach before it responds.
 */
function withSession(
  { sessions }: DriverState,
  routedRequest: RoutedMongoRequest,
): RoutedMongoRequest {
  const after = sessions.get(routedRequest.client);
  return after === undefined || !isPlainRead(routedRequest.request)
    ? { ...routedRequest, isInSession: true }
    : { ...routedRequest, isInSession: true, after };
}
