/**
 * A request router accepts client requests and forwards each to a replica that can serve it (ATC
 * '22, §3), using its cached partition map (§6.6). This file dispatches events to their handlers
 * and is the best place to start reading.
 *
 * In a system with a single replication group, the map has one route, there is no metadata service,
 * and keys are forwarded unchanged.
 */

import type { Address, Role } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { Batch, Response } from "../../../parts/requests/operation.ts";
import { onTokens, reportConsumed, routerAdmission } from "../admission/router-admission.ts";
import { describe } from "../describe.ts";
import { addBackfilledRange, isBackfilled } from "../index-propagation/activation.ts";
import type { NotLeader } from "../messages/group.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { RangeBackfilled, TableSteps } from "../messages/tables.ts";
import type { DynamoMessage } from "../messages.ts";
import { applyTableSteps, requestTablesAfterRestart } from "../table-lifecycle/table-tracker.ts";
import type { TableSpec } from "../tables.ts";
import { getBatchId, openBatch } from "./batches.ts";
import { isDuplicateWrite } from "./duplicate-writes.ts";
import { resolveIndexOrReject } from "./index-requests.ts";
import { getLeaderHint, nextMember, noteLastHeard, setLeaderHint } from "./leader-hints.ts";
import { onPartitionPage } from "./pagination.ts";
import { emptyPartitionMap, withoutTable } from "./partition-map.ts";
import { forward, holdForRetry, isCurrentRedirect } from "./replica-forwarder.ts";
import { admitRequest, onTokenTimeout, resumeDecidedRequests } from "./request-admission.ts";
import { completeRequest } from "./request-completion.ts";
import {
  isBatch,
  isEventualRead,
  isRequest,
  isResponse,
  isTransaction,
  isTransactionPart,
} from "./requests.ts";
import {
  onReplicaDisconnect,
  retryHeldRequests,
  sweepTimedOutRequests,
} from "./retries-and-timeouts.ts";
import { cacheRoutes, createFilledCache } from "./route-cache.ts";
import { hedgeLookups } from "./route-lookup.ts";
import { onRoutesFound, onWrongPartition } from "./routing.ts";
import {
  findPendingRequest,
  getRouterTables,
  type RouterEffects,
  type RouterSetup,
  type RouterState,
} from "./state.ts";
import {
  onCoordinatorDisconnect,
  onTransaction,
  onTransactionResponse,
  sweepTransactions,
} from "./transaction-routing.ts";
import { findValidationFailure, rejectInvalidRequest } from "./validation.ts";

export const requestRouter: Role<RouterState, DynamoMessage, RangeBackfilled, RouterSetup> = {
  name: "request-router",
  periodicTimers: ["sweep"],
  describe,
  serviceTime(message, { config }) {
    if (isTransaction(message)) return config.routerCpuTime;
    // A batch is authorized once, and its requests are routed individually.
    if (isBatch(message)) {
      const { routerCpuTime, coordinatorCpuTime } = config;
      return (routerCpuTime + (message.requests.length - 1) * coordinatorCpuTime) as Duration;
    }
    if (!isRequest(message)) return 0 as Duration;
    return isTransactionPart(message) ? config.coordinatorCpuTime : config.routerCpuTime;
  },

  start(_self, setup, { restarted, records }, at, effects) {
    requestTablesAfterRestart(setup.control, restarted, effects);
    // A cold router starts with an empty route cache.
    const isCold = setup.metadata.length > 0 && (setup.cold === true || restarted);
    const known = isCold ? emptyPartitionMap : setup.routes;
    const { routes, cached } = createFilledCache(known, setup.config.routeCacheSize);
    return {
      setup,
      started: at,
      routes,
      cached,
      leaderHints: new Map(),
      lastHeard: new Map(),
      messageCount: 0,
      admission: routerAdmission(
        setup.config,
        setup.admission ?? [],
        setup.tables ?? noTables,
        at,
        setup.region,
      ),
      pending: new Map(),
      steps: new Map(),
      // The sequence number starts at the clock value so that numbers are not reused after a
      // restart. A router forwards less than one request per microsecond.
      turn: Math.max(0, at),
      sweeping: false,
      retrying: false,
      hedging: false,
      // Setting the optional fields here gives all routers the same hidden class.
      waiting: undefined,
      batches: undefined,
      tables: undefined,
      transactions: undefined,
      skippedUntil: undefined,
      recentWrites: undefined,
      backfilled: records.reduce<RouterState["backfilled"]>(addBackfilledRange, undefined),
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
    else if (event.kind === "message") {
      onMessage(state, event.from, event.message, event.at, effects);
    } else if (event.kind === "persisted") {
      state.backfilled = addBackfilledRange(state.backfilled, event.record);
    }
  },

  poolsConnections: true,
  onDisconnect(state, event, effects) {
    if (state.setup.coordinators?.includes(event.peer))
      onCoordinatorDisconnect(state, event, effects);
    else onReplicaDisconnect(state, event, effects);
  },
};

function onTimer(state: RouterState, timer: string, at: LocalTime, effects: RouterEffects): void {
  switch (timer) {
    case "sweep":
      return sweepTimedOutRequests(state, at, effects);
    case "retry":
      return retryHeldRequests(state, at, effects);
    case "transactions":
      return sweepTransactions(state, at, effects);
    case "hedge":
      return hedgeLookups(state, at, effects);
    case "tokens":
      return onTokenTimeout(state, at, effects);
    default:
      throw new RangeError(`unknown request router timer "${timer}"`);
  }
}

function onMessage(
  state: RouterState,
  from: Address,
  message: DynamoMessage,
  at: LocalTime,
  effects: RouterEffects,
): void {
  if (isDuplicateWrite(state, message)) return;
  if (isRequest(message)) return onRequest(state, from, message, at, effects);
  if (isTransaction(message)) return onTransaction(state, from, message, at, effects);
  if (isBatch(message)) return onBatch(state, from, message, at, effects);
  if (isResponse(message) && state.transactions?.has(message.request)) {
    return onTransactionResponse(state, from, message, effects);
  }
  if (message.kind === "tokens") {
    const decisions = onTokens(state.admission, message, at, effects);
    return resumeDecidedRequests(state, decisions, at, effects);
  }
  if (message.kind === "health-check") return effects.send(from, { kind: "healthy" });
  if (message.kind === "ask-consumed") {
    return effects.send(from, reportConsumed(state.admission, message));
  }
  if (message.kind === "table-steps") return onTableSteps(state, from, message, effects);
  if (message.kind === "range-backfilled") {
    // The report is stored, so that a restart does not make an active GSI unreadable.
    if (!isBackfilled(state.backfilled, message.index)) effects.persist(message);
    return;
  }
  if (message.kind === "routes-found") return onRoutesFound(state, message, at, effects);
  noteLastHeard(state, from, at);
  if (message.kind === "not-leader") onNotLeader(state, from, message, at, effects);
  else if (message.kind === "wrong-partition") onWrongPartition(state, from, message, at, effects);
  else if (isResponse(message)) onResponse(state, message, at, effects);
}

const noTables: ReadonlyMap<string, TableSpec> = new Map();

function onBatch(
  state: RouterState,
  client: Address,
  batch: Batch,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const error = findValidationFailure(batch, getRouterTables(state), at);
  if (error !== undefined) return rejectInvalidRequest(client, batch, error, effects);
  if (!openBatch(state, client, batch)) return;
  for (const request of batch.requests) onRequest(state, client, request, at, effects);
}

/** Validates a request and passes it to admission control, which routes or throttles it. */
function onRequest(
  state: RouterState,
  client: Address,
  received: AnyRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  // Ignore a network duplicate of a request in progress.
  if (state.pending.has(received.request) || state.waiting?.has(received.request)) return;
  // Requests in a batch were validated with the batch.
  const error =
    getBatchId(received) === undefined
      ? findValidationFailure(received, getRouterTables(state), at)
      : undefined;
  if (error !== undefined) return rejectInvalidRequest(client, received, error, effects);
  const request = resolveIndexOrReject(state, client, received, at, effects);
  if (request !== undefined) admitRequest(state, client, request, at, effects);
}

// Handles responses from replicas. `routing.ts` handles `wrong-partition`.

function onResponse(
  state: RouterState,
  response: Response,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const pending = findPendingRequest(state, response.request);
  if (pending === undefined) return;
  // Only a query or scan has a `walk`. Its request to each partition has its own ID.
  if (pending.walk !== undefined && response.kind === "done") {
    return onPartitionPage(state, pending, response, at, effects);
  }
  const { request, step } = pending;
  const clientResponse = step === undefined ? response : { ...response, request: request.request };
  completeRequest(state, pending, clientResponse, effects);
}

/**
 * Handles a response from a replica that is not the leader. The request had no effect, so the
 * router follows the replica's leader hint, or waits briefly and tries another replica.
 * `pending.hints` limits the hints followed, because two replicas can point at each other.
 */
function onNotLeader(
  state: RouterState,
  from: Address,
  { request, leader, turn: sequenceNumber }: NotLeader,
  at: LocalTime,
  effects: RouterEffects,
): void {
  const pending = findPendingRequest(state, request);
  if (pending?.target === undefined || !isCurrentRedirect(pending, from, sequenceNumber)) return;
  const { route, target } = pending;
  if (route === undefined) return;
  const hint = getLeaderHint(state, route);
  if (leader !== undefined && pending.hints < route.members.length) {
    pending.hints += 1;
    if (!isEventualRead(pending.request)) setLeaderHint(state, hint, leader);
    return forward(state, pending, route, leader, at, effects);
  }
  if (hint.leader === target) setLeaderHint(state, hint, nextMember(route, target));
  holdForRetry(state, pending, effects);
}

// Updates a router's cache with the partitions of new tables and removes those of deleted tables. A
// table step is one change to a table's definition, sent by the control plane.

function onTableSteps(
  state: RouterState,
  from: Address,
  message: TableSteps,
  effects: RouterEffects,
): void {
  const initialSpecs = state.setup.tables ?? new Map();
  const update = applyTableSteps(state.tables, initialSpecs, message, from, effects);
  if (update === undefined) return;
  const { tables, fresh: newSteps } = update;
  state.tables = tables;
  state.admission.modes = tables.specs;
  for (const { table, spec, routes } of newSteps) {
    if (spec === undefined) forgetTable(state, table);
    else cacheRoutes(state, routes);
  }
}

function forgetTable(state: RouterState, table: string): void {
  state.routes = withoutTable(state.routes, table);
  state.admission.tables.delete(table);
  for (const [partition, partitionTable] of state.cached) {
    if (partitionTable !== table) continue;
    state.cached.delete(partition);
    // Drop the partition's leader hint too.
    state.leaderHints.delete(partition);
  }
}
