/**
 * A request router: takes requests from clients and brings them to the replica that may answer
 * (ATC '22, §3), by its copy of the partition map (§6.6). Which code answers which event: read
 * this first.
 *
 * In a system of one replication group the map has one route, nobody to ask for another, and keys
 * go as they are.
 */

import type { Batch } from "../../../client/operation.ts";
import type { Address, Role } from "../../../kernel/role.ts";
import type { Duration, LocalTime } from "../../../kernel/time.ts";
import type { Decided } from "../admission/awaiting-tokens.ts";
import { demandOf, isPaid } from "../admission/demand.ts";
import {
  admitAtRouter,
  onTokens,
  reportConsumed,
  routerAdmission,
  stopWaiting,
} from "../admission/router-admission.ts";
import { describe } from "../describe.ts";
import type { Throttle } from "../errors.ts";
import type { AnyRequest } from "../messages/own.ts";
import type { DynamoMessage } from "../messages.ts";
import { askForTables } from "../table-life/following.ts";
import { holdsAll, indexTable, isGlobal, type TableSpec } from "../tables.ts";
import { onNotLeader, onResponse } from "./answers.ts";
import { awaitTokens, noLongerWaiting, watchTokens } from "./awaiting-tokens.ts";
import { batchOf, openBatch } from "./batches.ts";
import { answerClient } from "./conclude.ts";
import { isDuplicateWrite } from "./duplicate-writes.ts";
import { noteLastHeard } from "./leader-hints.ts";
import { hedge } from "./looking-up.ts";
import { cursorOf, walkOf } from "./paging.ts";
import { emptyPartitionMap } from "./partition-map.ts";
import { onTransaction, onTransactionAnswer, sweepTransactions } from "./passing-transactions.ts";
import { retry, sweep } from "./patience.ts";
import {
  isBatch,
  isPageRequest,
  isPart,
  isRequest,
  isResponse,
  isTransaction,
  storedKey,
} from "./requests.ts";
import { filledCache } from "./route-cache.ts";
import { onRoutesFound, onWrongPartition, route } from "./routing.ts";
import {
  type Pending,
  type RouterEffects,
  type RouterSetup,
  type RouterState,
  tablesOf,
  withTables,
} from "./state.ts";
import { onTableSteps } from "./tables.ts";
import { faultOf, refuseFaulty } from "./validation.ts";

export const requestRouter: Role<RouterState, DynamoMessage, never, RouterSetup> = {
  name: "request-router",
  describe,
  serviceTime(message, { config }) {
    if (isTransaction(message)) return config.routerService;
    // Authorised once, and routed one by one.
    if (isBatch(message)) {
      const { routerService, coordinatorService } = config;
      return (routerService + (message.requests.length - 1) * coordinatorService) as Duration;
    }
    if (!isRequest(message)) return 0 as Duration;
    return isPart(message) ? config.coordinatorService : config.routerService;
  },

  start(_self, setup, { restarted }, at, effects) {
    askForTables(setup.control, restarted, effects);
    const isCold = setup.metadata.length > 0 && (setup.cold === true || restarted);
    return {
      setup,
      started: at,
      ...filledCache(isCold ? emptyPartitionMap : setup.routes, setup.config.routesCached),
      beliefs: new Map(),
      heard: new Map(),
      voices: 0,
      admission: routerAdmission(setup.config, setup.admission ?? [], setup.tables ?? noTables, at),
      pending: new Map(),
      steps: new Map(),
      // A router that comes back must not use a number twice; nobody forwards once a microsecond.
      turn: Math.max(0, at),
      sweeping: false,
      retrying: false,
      hedging: false,
    };
  },

  handle(state, event, effects) {
    if (event.kind === "timer") onTimer(state, event.timer, event.at, effects);
    else if (event.kind === "message") {
      onMessage(state, event.from, event.message, event.at, effects);
    }
  },
};

function onTimer(state: RouterState, timer: string, at: LocalTime, effects: RouterEffects): void {
  switch (timer) {
    case "sweep":
      return sweep(state, at, effects);
    case "retry":
      return retry(state, at, effects);
    case "transactions":
      return sweepTransactions(state, at, effects);
    case "hedge":
      return hedge(state, at, effects);
    case "tokens":
      return onNoTokens(state, at, effects);
    default:
      throw new RangeError(`a request router has no timer called ${timer}`);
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
    return onTransactionAnswer(state, from, message, effects);
  }
  if (message.kind === "tokens") {
    return goOn(state, onTokens(state.admission, message, at, effects), at, effects);
  }
  if (message.kind === "ask-consumed") {
    return effects.send(from, reportConsumed(state.admission, message));
  }
  if (message.kind === "table-steps") return onTableSteps(state, from, message, effects);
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
  const fault = faultOf(batch, tablesOf(state), at);
  if (fault !== undefined) return refuseFaulty(client, batch, fault, effects);
  if (!openBatch(state, client, batch)) return;
  for (const request of batch.requests) onRequest(state, client, request, at, effects);
}

/** Admission may answer in place of the replicas (ATC '22, §4.2). */
function onRequest(
  state: RouterState,
  client: Address,
  asked: AnyRequest,
  at: LocalTime,
  effects: RouterEffects,
): void {
  // A copy that the network made of a request already under way.
  if (state.pending.has(asked.request) || state.waiting?.has(asked.request)) return;
  // Those of a batch have been looked at with it.
  const fault = batchOf(asked) === undefined ? faultOf(asked, tablesOf(state), at) : undefined;
  if (fault !== undefined) return refuseFaulty(client, asked, fault, effects);
  const request = byIndex(withTables(state), asked, at);
  if (request === undefined) {
    const answer = { kind: "rejected", request: asked.request, reason: "unsupported" } as const;
    return answerClient(state, client, asked, answer, effects);
  }
  const demand = demandOf(request);
  const { admission } = state;
  const throttle = isPaid(demand)
    ? undefined
    : admitAtRouter(admission, demand, at, effects, request.request);
  if (throttle === "waits") awaitTokens(state, client, request, effects);
  else onDecided(state, client, request, throttle, at, effects);
}

function onNoTokens(state: RouterState, at: LocalTime, effects: RouterEffects): void {
  goOn(state, stopWaiting(state.admission, at, effects), at, effects);
  watchTokens(state, effects);
}

function goOn(
  state: RouterState,
  decided: readonly Decided[],
  at: LocalTime,
  effects: RouterEffects,
): void {
  for (const { client, request, throttle } of noLongerWaiting(state, decided)) {
    onDecided(state, client, request, throttle, at, effects);
  }
}

function onDecided(
  state: RouterState,
  client: Address,
  request: AnyRequest,
  throttle: Throttle | undefined,
  at: LocalTime,
  effects: RouterEffects,
): void {
  if (throttle !== undefined) {
    effects.mark("throttled-by-table");
    const answer = { kind: "rejected", request: request.request, reason: "throttled" } as const;
    return answerClient(state, client, request, { throttle, ...answer }, effects);
  }
  const pending = pendingOf(client, request, at);
  state.pending.set(request.request, pending);
  route(state, pending, at, effects);
}

function pendingOf(client: Address, request: AnyRequest, at: LocalTime): Pending {
  const key = storedKey(request);
  const walk = walkOf(request);
  return {
    client,
    request,
    key,
    cursor: walk !== undefined && isPageRequest(request) ? cursorOf(request, walk.rest) : key,
    walk,
    arrived: at,
    stage: "looking",
    route: undefined,
    target: undefined,
    sent: at,
    step: undefined,
    steps: 0,
    hops: 0,
    hints: 0,
    refused: undefined,
    asks: 0,
    asked: 0,
    askedAt: at,
  };
}

/** Queries and scans by an index: a global one is a table of its own, a local one is in the table. */

/**
 * The request as the routers' map knows where to bring it. Undefined: there is no such index, or it
 * is a global one, which gives no strong reads and nothing but what it holds (developer guide, GSI).
 */
export function byIndex(
  { tables }: Pick<RouterSetup, "tables">,
  request: AnyRequest,
  at: LocalTime,
): AnyRequest | undefined {
  if (!isPageRequest(request) || request.index === undefined) return request;
  const { index, ...page } = request;
  const indexes = tables?.get(page.table ?? "")?.indexes ?? [];
  const spec = indexes.findLast(({ name, called = name }) => called === index);
  if (spec === undefined) return undefined;
  if (!isGlobal(spec)) return request;
  const isGone = spec.until !== undefined && at >= spec.until;
  const lacks = page.fetches === true && !holdsAll(spec);
  if (isGone || lacks || page.consistency === "strong") return undefined;
  return { ...page, table: indexTable(page.table ?? "", spec.name) };
}
