/**
 * A router (mongos) sits between clients and shards and caches the cluster map. A request with a
 * shard key goes to one shard. Any other request goes to all shards and takes as long as the
 * slowest.
 */

import type { Address, Effects, Role } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import { getCachedKeyHash } from "../../../parts/key-hash.ts";
import { itemKey } from "../../../parts/primary-key.ts";
import { admitOnce, emptyWindow, type ReplayWindow } from "../../../parts/replay-window.ts";
import { describe } from "../describe.ts";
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
  checkAndRecordDuplicate,
  enqueueRequest,
  type QueuedRequest,
  type RequestQueueState,
  rejectTimedOutRequests,
  retryQueuedRequests,
  rotateDuplicateFilter,
} from "../request-queue.ts";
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
} from "../server-selection.ts";
import type { Config } from "../settings.ts";
import {
  type ClusterMap,
  findShardForHash,
  getShardVersion,
  listShardsWithChunks,
} from "./cluster-map.ts";
import {
  computePageBytes,
  mergePages,
  type ScatterGather,
  withoutPositions,
} from "./shard-responses.ts";

interface RouterSetup {
  readonly shards: readonly ShardSpec[];
  readonly configServers: readonly Address[];
  readonly config: Config;
}

interface Shard extends TopologyView {
  /** The sequence number of the last request sent to this shard. */
  turn: number;
  /** Detects network duplicates among the requests that this shard's members have sent back. */
  readonly returned: ReplayWindow;
}

interface RouterState extends RequestQueueState {
  readonly setup: RouterSetup;
  readonly shards: Map<string, Shard>;
  readonly shardOfMember: Map<Address, string>;
  map: ClusterMap | undefined;
  /** The highest map version that a shard has reported. An older cached map is stale. */
  wanted: number;
  /** When the router last requested the map. */
  askedAt: LocalTime;
  /** Scatter-gather requests in progress, by request ID. */
  readonly gatherings: Map<number, ScatterGather>;
}

type RouterEffects = Effects<MongoMessage, never>;

export const router: Role<RouterState, MongoMessage, never, RouterSetup> = {
  name: "router",
  describe,

  start(_self, setup, _disk, at, effects) {
    // Start at the clock value so that numbers are not reused after a restart. A router sends less
    // than one request per microsecond.
    const turn = Math.max(0, at);
    const { config } = setup;
    const shards = setup.shards.map(({ name, members }): [string, Shard] => [
      name,
      {
        setup: { members, config },
        servers: new Map(),
        primary: undefined,
        readable: [],
        turn,
        returned: emptyWindow(),
      },
    ]);
    const state: RouterState = {
      setup,
      shards: new Map(shards),
      shardOfMember: new Map(
        setup.shards.flatMap(({ name, members }) => members.map((member) => [member, name])),
      ),
      map: undefined,
      wanted: 0,
      askedAt: at,
      waiting: [],
      recent: new Set(),
      older: new Set(),
      gatherings: new Map(),
    };
    monitorCluster(state, at, effects);
    return state;
  },

  handle(state, event, effects) {
    const { at } = event;
    if (event.kind === "timer") {
      if (event.timer === "give-up") return rejectTimedOutRequests(state, at, effects);
      for (const shard of state.shards.values()) dropSilentServers(shard);
      rotateDuplicateFilter(state);
      dropExpiredGathers(state, at);
      return monitorCluster(state, at, effects);
    }
    if (event.kind !== "message") return;
    const { from, message } = event;
    switch (message.kind) {
      case "hello-reply":
        if (!state.shardOfMember.has(from)) return requestMap(state, at, effects);
        noteHello(getMemberShard(state, from), from, message, at);
        return routeQueuedRequests(state, at, effects);
      case "cluster-map":
        if (message.map.version <= (state.map?.version ?? 0)) return;
        state.map = message.map;
        return routeQueuedRequests(state, at, effects);
      case "answer":
        return onShardResponse(state, from, message, effects);
      case "not-primary":
      case "stale-config":
        return onReturned(state, from, message, at, effects);
      default:
        if (
          !("request" in message && "key" in message) ||
          checkAndRecordDuplicate(state, message.request)
        )
          return;
        routeRequest(state, { client: from, request: message, since: at }, effects);
    }
  },
};

const getMemberShard = ({ shards, shardOfMember: names }: RouterState, member: Address): Shard =>
  shards.get(names.get(member)!)!;

function monitorCluster(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  for (const { setup } of state.shards.values()) sendHellos(setup.members, effects);
  if (isMapStale(state)) requestMap(state, at, effects);
  effects.setTimer("look", monitorInterval, monitorInterval);
}

/** Minimum interval between map requests triggered by client requests. */
const minMapRequestInterval = ms(5);

const isMapStale = ({ map, wanted }: RouterState): boolean =>
  map === undefined || map.version < wanted;

function requestMap(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  state.askedAt = at;
  for (const server of state.setup.configServers) effects.send(server, { kind: "ask-map" });
}

const routeQueuedRequests = (state: RouterState, at: LocalTime, effects: RouterEffects): void =>
  retryQueuedRequests(state, at, effects, (asked) => routeRequest(state, asked, effects));

function routeRequest(state: RouterState, asked: QueuedRequest, effects: RouterEffects): void {
  const { map, setup, shards } = state;
  if (map === undefined || isMapStale(state)) {
    if (asked.since - state.askedAt >= minMapRequestInterval)
      requestMap(state, asked.since, effects);
    return enqueueRequest(state, asked, effects);
  }
  const { client, request } = asked;
  const names = findTargetShards(map, request);
  if (names === undefined) {
    return effects.send(client, {
      kind: "rejected",
      request: request.request,
      reason: "unsupported",
    });
  }
  const preference = getReadPreference(request, setup.config);
  const members = names.map((name) => selectMember(shards.get(name)!, preference, effects));
  if (members.includes(undefined)) return enqueueRequest(state, asked, effects);
  const isScatterGather = names.length > 1;
  const bytes = "bytes" in request ? request.bytes : 0;
  const missing = new Map<string, number>();
  for (const [index, name] of names.entries()) {
    const shard = shards.get(name)!;
    shard.turn += 1;
    missing.set(name, shard.turn);
    const ask: RoutedMongoRequest = {
      kind: "ask",
      turn: shard.turn,
      client,
      request,
      isInSession: true,
      ...(preference === "primary" ? {} : { mayBeSecondary: true }),
      ...(skipsShardVersion(request, setup.config)
        ? {}
        : { shardVersion: getShardVersion(map, name) }),
      ...(isScatterGather ? { isPart: true } : {}),
    };
    if (request.kind === "query") effects.mark("shard-queried");
    effects.send(members[index]!, ask, bytes);
  }
  if (isScatterGather)
    state.gatherings.set(request.request, { asked, missing, found: [], hasMore: false });
}

const skipsShardVersion = (request: MongoRequest, config: Config): boolean =>
  isPlainRead(request) && getReadConcern(request, config) === "available";

/**
 * Returns the shards that a request needs. Returns undefined for cross-shard and interactive
 * transactions, which are not supported.
 */
function findTargetShards(map: ClusterMap, request: MongoRequest): readonly string[] | undefined {
  switch (request.kind) {
    case "get":
    case "put":
    case "update":
    case "delete":
      return [findShardForHash(map, getCachedKeyHash(request.key))];
    case "query":
      if (request.index === undefined)
        return [findShardForHash(map, getCachedKeyHash(request.key))];
      return listShardsWithChunks(map);
    case "scan":
      return listShardsWithChunks(map);
    case "transact-get":
    case "transact-write": {
      const items = request.kind === "transact-get" ? request.items : request.actions;
      const shards = new Set(items.map(({ key }) => findShardForHash(map, getCachedKeyHash(key))));
      return shards.size === 1 ? [...shards] : undefined;
    }
    default:
      return undefined;
  }
}

/** Retries a request that a member returned because it is not the primary or has a newer map. */
function onReturned(
  state: RouterState,
  from: Address,
  message: NotPrimary | StaleConfig,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const shard = getMemberShard(state, from);
  const { turn, client, request } = message;
  if (!admitOnce(shard.returned, from, turn)) return;
  if (message.kind === "not-primary") noteNoPrimary(shard, from, message.term);
  // `message.known` is the version of the shard's map.
  else if (message.known > state.wanted) {
    state.wanted = message.known;
    if (isMapStale(state)) requestMap(state, at, effects);
  }
  if (message.isPart === true) {
    const gathering = state.gatherings.get(request.request);
    // Ignore a request that is no longer awaited. This happens if another shard sent it back first
    // and the router has already resent it to all shards.
    if (gathering?.missing.get(state.shardOfMember.get(from)!) !== turn) return;
    state.gatherings.delete(request.request);
  }
  routeRequest(state, { client, request, since: at }, effects);
}

function onShardResponse(
  state: RouterState,
  from: Address,
  { client, response, turn }: SessionResponse,
  effects: RouterEffects,
): void {
  const result = withoutPositions(response);
  if (turn === undefined) return effects.send(client, result, computePageBytes(result));
  const { request } = response;
  const gathering = state.gatherings.get(request);
  const name = state.shardOfMember.get(from)!;
  if (gathering?.missing.get(name) !== turn) return;
  gathering.missing.delete(name);
  if (result.kind !== "done" || result.page === undefined) {
    state.gatherings.delete(request);
    return effects.send(client, result);
  }
  const { items, last } = result.page;
  for (const item of items) {
    // For an index entry, `of` is the key of the document that it points to.
    const { key, sort } = item.of ?? item;
    gathering.found.push({ place: itemKey(key, sort), item });
  }
  gathering.hasMore ||= last !== undefined;
  if (gathering.missing.size > 0) return;
  state.gatherings.delete(request);
  const merged = { kind: "done", request, value: undefined, page: mergePages(gathering) } as const;
  effects.send(client, merged, computePageBytes(merged));
}

/** Scatter-gather requests are dropped after this time, long after their clients have given up. */
const gatherTimeout = seconds(10);

function dropExpiredGathers({ gatherings }: RouterState, at: LocalTime): void {
  for (const [request, { asked }] of gatherings) {
    if (at - asked.since >= gatherTimeout) gatherings.delete(request);
  }
}
