/**
 * A router (mongos) sits between clients and shards and caches the cluster map. A request with a
 * shard key goes to one shard. Any other request goes to all shards and takes as long as the
 * slowest (a scatter-gather request, or "gathering"). The router also does the work of the clients'
 * driver, including its retries.
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import { type LocalTime, ms } from "../../../kernel/time.ts";
import { sumTransactionBytes } from "../../../parts/items/payload-bytes.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import { describe } from "../describe.ts";
import { checkOutConnections, sendHandshakes } from "../driver/connection-pool.ts";
import { monitorInterval } from "../driver/driver-settings.ts";
import {
  acceptRequest,
  checkAndRecordDuplicate,
  enqueueRequest,
  finishRequest,
  type QueuedRequest,
  rejectTimedOutRequests,
  retryQueuedRequests,
} from "../driver/request-queue.ts";
import { sendPings } from "../driver/round-trips.ts";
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
} from "../driver/server-monitoring.ts";
import {
  getReadPreference,
  isPlainRead,
  noteNoPrimary,
  selectMember,
  type TopologyView,
} from "../driver/server-selection.ts";
import type { ShardSpec } from "../member-setup.ts";
import type {
  MongoMessage,
  MongoRequest,
  NotPrimary,
  RoutedMongoRequest,
  SessionResponse,
  StaleConfig,
} from "../messages.ts";
import { getReadConcern } from "../reads.ts";
import {
  acceptResponse,
  cancelAbandonedReads,
  endAttempt,
  onSocketTimer,
  redirectAttempt,
  removeTarget,
  type Sender,
  trackAttempt,
} from "../retries/in-flight.ts";
import { createSessionPool } from "../retries/retryable-writes.ts";
import type { Config } from "../settings.ts";
import { type ClusterMap, getShardVersion } from "./cluster-map.ts";
import { mergePages, type ScatterGather, withoutPositions } from "./shard-responses.ts";
import { findTargetShards } from "./target-shards.ts";

interface RouterSetup {
  readonly shards: readonly ShardSpec[];
  readonly configServers: readonly Address[];
  readonly config: Config;
}

interface Shard extends TopologyView {
  /** The sequence number of the last request sent to this shard. */
  turn: number;
}

interface RouterState extends MonitorState {
  readonly setup: RouterSetup;
  readonly shards: Map<string, Shard>;
  readonly shardOfMember: Map<Address, string>;
  map: ClusterMap | undefined;
  /** The highest map version that a shard has reported. An older cached map is stale. */
  highestKnownVersion: number;
  /** When the router last requested the map. */
  mapRequestedAt: LocalTime;
  /** Scatter-gather requests in progress, by request ID. */
  readonly scatterGathers: Map<number, ScatterGather>;
}

type RouterEffects = Effects<MongoMessage, never>;

export const router: Role<RouterState, MongoMessage, never, RouterSetup> = {
  name: "router",
  describe,
  poolsConnections: true,
  connectTimeout: getLastSynTime,

  start(self, setup, { uptime }, at, effects) {
    // Start at the clock value so that numbers are not reused after a restart. A router sends less
    // than one request per microsecond.
    const sequenceNumber = Math.max(0, at);
    const { config } = setup;
    const shards = setup.shards.map(({ name, members }): [string, Shard] => [
      name,
      {
        setup: { members, config },
        servers: new Map(),
        primary: undefined,
        readable: [],
        turn: sequenceNumber,
      },
    ]);
    const state: RouterState = {
      setup,
      ...createMonitorState(
        setup.shards.flatMap(({ members }) => members),
        at,
      ),
      shards: new Map(shards),
      shardOfMember: new Map(
        setup.shards.flatMap(({ name, members }) => members.map((member) => [member, name])),
      ),
      map: undefined,
      highestKnownVersion: 0,
      mapRequestedAt: at,
      waiting: [],
      isWaitingSorted: true,
      recent: new Set(),
      older: new Set(),
      scatterGathers: new Map(),
      pool: createSessionPool(self, at),
      inFlight: new Map(),
      isSocketTimerSet: false,
    };
    startMonitors(createSender(state, at, effects), uptime);
    requestMap(state, at, effects);
    return state;
  },

  handle(state, event, effects) {
    const sender = createSender(state, event.at, effects);
    if (event.kind === "message") onMessage(state, sender, event.from, event.message);
    else if (event.kind === "timer") onTimer(state, sender, event.timer);
    if (state.waiting.length > 0) runMonitors(sender);
  },

  onDisconnect: (state, event, effects) =>
    onNetworkError(createSender(state, event.at, effects), event),
};

const createSender = (
  state: RouterState,
  at: LocalTime,
  effects: RouterEffects,
): MonitoringSender => ({
  state,
  at,
  effects,
  route: (queued) => routeRequest(state, queued, at, effects),
  getView: (member) => getMemberShard(state, member),
});

function onTimer(state: RouterState, sender: MonitoringSender, timer: string): void {
  const { at, effects } = sender;
  if (timer === "socket") return onSocketTimer(sender);
  if (timer === "handshake") return sendHandshakes(sender);
  if (timer === "ping") return sendPings(sender);
  if (timer === "give-up") return rejectTimedOutRequests(state, at, effects);
  if (timer === "ask-map") return isMapStale(state) ? requestMap(state, at, effects) : undefined;
  onMonitorTimer(sender);
  for (const request of state.scatterGathers.keys())
    if (!state.inFlight.has(request)) state.scatterGathers.delete(request);
}

function onMessage(
  state: RouterState,
  sender: MonitoringSender,
  from: Address,
  message: MongoMessage,
): void {
  const { at, effects, route } = sender;
  switch (message.kind) {
    case "hello-reply":
      if (state.monitors.has(from)) return onHelloReply(sender, from, message);
      return message.isPrimary ? requestMap(state, at, effects) : undefined;
    case "cluster-map":
      if (message.map.version <= (state.map?.version ?? 0)) return;
      state.map = message.map;
      return retryQueuedRequests(state, at, effects, route);
    case "answer":
      return onShardResponse(state, sender, from, message);
    case "not-primary":
    case "stale-config":
      return onReturned(state, sender, from, message);
    default:
      if (!("request" in message && "key" in message)) return;
      if (checkAndRecordDuplicate(state, message.request)) return;
      cancelAbandonedReads(state, message);
      route(acceptRequest(state, from, message, at));
  }
}

const getMemberShard = ({ shards, shardOfMember: names }: RouterState, member: Address): Shard =>
  shards.get(names.get(member)!)!;

/** Minimum interval between map requests triggered by client requests. */
const minMapRequestInterval = ms(5);

const isMapStale = ({ map, highestKnownVersion: newestMapVersion }: RouterState): boolean =>
  map === undefined || map.version < newestMapVersion;

function requestMap(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  state.mapRequestedAt = at;
  for (const server of state.setup.configServers) effects.send(server, { kind: "ask-map" });
  effects.setTimer("ask-map", monitorInterval, monitorInterval);
}

function routeRequest(
  state: RouterState,
  queued: QueuedRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const { map, setup, shards } = state;
  if (map === undefined || isMapStale(state)) {
    if (queued.since - state.mapRequestedAt >= minMapRequestInterval)
      requestMap(state, queued.since, effects);
    return enqueueRequest(state, queued, effects);
  }
  const { client, request, retryable } = queued;
  const shardNames = findTargetShards(map, request, setup.config.keySalt);
  if (shardNames === undefined) {
    const { request: id } = request;
    return finishRequest(
      state,
      queued,
      { kind: "rejected", request: id, reason: "unsupported" },
      effects,
    );
  }
  const preference = getReadPreference(request, setup.config);
  const members = shardNames.map((name) =>
    selectMember(shards.get(name)!, preference, effects, state),
  );
  if (members.includes(undefined)) return enqueueRequest(state, queued, effects);
  if (!checkOutConnections({ state, at, effects }, queued, members as Address[])) return;
  const bytes = "bytes" in request ? request.bytes : 0;
  const targets = shardNames.map((name, index) => {
    const shard = shards.get(name)!;
    shard.turn += 1;
    const routed: RoutedMongoRequest = {
      kind: "ask",
      payloadBytes: sumTransactionBytes(request),
      turn: shard.turn,
      client,
      request,
      isInSession: true,
      ...(preference === "primary" ? {} : { mayBeSecondary: true }),
      ...(skipsShardVersion(request, setup.config)
        ? {}
        : { shardVersion: getShardVersion(map, name) }),
      ...(retryable === undefined ? {} : { retryable }),
    };
    if (request.kind === "query") effects.mark("shard-queried");
    effects.send(members[index]!, routed, bytes);
    return { member: members[index]!, turn: shard.turn };
  });
  trackAttempt({ state, at, effects }, queued, targets);
  if (shardNames.length === 1) state.scatterGathers.delete(request.request);
  else state.scatterGathers.set(request.request, { queued, found: [], hasMore: false });
}

const skipsShardVersion = (request: MongoRequest, config: Config): boolean =>
  isPlainRead(request) && getReadConcern(request, config) === "available";

/** Retries a request that a member returned because it is not the primary or has a newer map. */
function onReturned(
  state: RouterState,
  sender: Sender,
  from: Address,
  message: NotPrimary | StaleConfig,
): void {
  const attempt = acceptResponse(sender, message.request.request, from, message.turn);
  if (attempt === undefined) return;
  const shard = getMemberShard(state, from);
  if (message.kind === "not-primary") noteNoPrimary(shard, from, message.term);
  // `message.known` is the version of the shard's map.
  else if (message.known > state.highestKnownVersion) {
    state.highestKnownVersion = message.known;
    if (isMapStale(state)) requestMap(state, sender.at, sender.effects);
  }
  redirectAttempt(sender, attempt);
}

function onShardResponse(
  state: RouterState,
  sender: Sender,
  from: Address,
  { response, turn: sequenceNumber }: SessionResponse,
): void {
  const { request } = response;
  const attempt = acceptResponse(sender, request, from, sequenceNumber);
  if (attempt === undefined) return;
  const result = withoutPositions(response);
  const gathering = state.scatterGathers.get(request);
  if (gathering === undefined || result.kind !== "done" || result.page === undefined)
    return endAttempt(sender, attempt, result);
  removeTarget(state, attempt, from);
  const { items, last } = result.page;
  for (const item of items) {
    const { key, sort } = item.of ?? item;
    gathering.found.push({ place: itemKey(key, sort), item });
  }
  gathering.hasMore ||= last !== undefined;
  if (attempt.targets.length > 0) return;
  state.scatterGathers.delete(request);
  const merged = { kind: "done", request, value: undefined, page: mergePages(gathering) } as const;
  endAttempt(sender, attempt, merged);
}
