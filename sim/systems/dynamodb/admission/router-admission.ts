/**
 * The router's side of global admission control (ATC '22, §4.2). For each table, the router pays
 * for requests from a local bucket of time-limited tokens and requests more before they run out.
 *
 * The following details are our own design. A request that finds no tokens waits one round trip for
 * the next grant, because the table's burst capacity is at the server, and is throttled if that
 * grant is too small. A router whose tokens have expired, or that never had any, admits a few units
 * on credit until the server responds. A bucket can go into debt by one request, and a router
 * gives no credit while the table repays a large debt. Token requests are
 * coalesced: one is in flight per table and, once the burst capacity is gone, they are at least
 * `minTokenRequestInterval` apart. In between, requests are throttled immediately. Token requests are
 * triggered by client requests, so an idle table costs nothing.
 *
 * If the server does not respond, the router grants itself its last share once per interval, or its
 * credit if it never had a share. That usage is charged when a server responds again, and partition
 * limits still apply.
 */

import type { Address, Effects } from "../../../kernel/role.ts";
import { between, type LocalTime } from "../../../kernel/time.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { ConsumedCapacityReport, ConsumedCapacityRequest } from "../auto-scaling/messages.ts";
import type { Throttle } from "../errors.ts";
import { hasRegionalReads } from "../global-tables/strong-tables.ts";
import type { TableSpec } from "../tables.ts";
import { type Demand, estimateUnits, getDemandDirection } from "./demand.ts";
import {
  applyTokenResponse,
  createRouterTable,
  createTokenReport,
  expireTokens,
  grantFallbackTokens,
  type LocalTokens,
  type RouterTable,
} from "./local-tokens.ts";
import type { AdmissionMessage, TokenResponse } from "./messages.ts";
import type { AdmissionConfig } from "./settings.ts";
import { findTokenServer } from "./token-server.ts";
import {
  type AdmissionDecision,
  canWaitForTokens,
  chargeOrThrottle,
  decideWaitingRequests,
} from "./token-wait-queue.ts";

export interface RouterAdmission {
  readonly config: AdmissionConfig;
  /** The global admission control servers. If there are none, the router admits everything. */
  readonly servers: readonly Address[];
  /** The table definitions, which supply each table's capacity mode. */
  modes: ReadonlyMap<string, TableSpec>;
  /** Identifies the router's incarnation across restarts. */
  readonly incarnation: number;
  readonly tables: Map<string, RouterTable>;
  /** Set if the deployment spans Regions. */
  readonly region?: string;
}

export type RouterAdmissionEffects = Pick<Effects<AdmissionMessage, never>, "send" | "mark">;

export const routerAdmission = (
  config: AdmissionConfig,
  servers: readonly Address[],
  tables: ReadonlyMap<string, TableSpec>,
  at: LocalTime,
  region?: string,
): RouterAdmission => ({
  config,
  servers,
  modes: tables,
  incarnation: at,
  tables: new Map(),
  ...(region && { region }),
});

const getReadRegion = ({ modes, region }: RouterAdmission, table: string) =>
  region !== undefined && hasRegionalReads(modes, table) && { region };

/**
 * Admits a request, charges its minimum cost and returns undefined, or returns the throttling error.
 * It may send a token request. If a `request` ID is given, it may return "waits" instead, and
 * `onTokens` or `stopWaiting` later returns the decision.
 */
export function admitAtRouter(
  state: RouterAdmission,
  demand: Demand,
  at: LocalTime,
  effects: RouterAdmissionEffects,
  request?: RequestId,
): Throttle | "waits" | undefined {
  const { config, servers } = state;
  if (config.admission !== "gac" || servers.length === 0) return undefined;
  const table = getRouterTable(state, demand.table);
  expireTokens(table, at);
  if (grantFallbackTokens(table, at, config)) effects.mark("tokens-self-vended");
  const tokens = table[getDemandDirection(demand)];
  const { spent, upTo: grantedLimit, noCreditUntil = at } = tokens;
  const hasValidTokens = table.expires !== undefined;
  const credit = !hasValidTokens && at >= noCreditUntil ? config.admissionCreditUnits : 0;
  const isAdmitted = spent < grantedLimit + credit;
  if (!isAdmitted && request !== undefined && canWaitForTokens(table, tokens, at, config)) {
    table.waiting ??= [];
    table.waiting.push({ request, demand, isReported: false });
    effects.mark("waits-for-tokens");
    if (table.unanswered === undefined) requestTokens(state, demand.table, table, at, effects);
    return "waits";
  }
  const throttleError = chargeOrThrottle(tokens, demand, isAdmitted, effects);
  if (shouldRequestTokens(state, table, tokens, at))
    requestTokens(state, demand.table, table, at, effects);
  return throttleError;
}

/** Adjusts the charge to the request's actual cost, `units`, which is 0 if it never ran. */
export function settleAtRouter(state: RouterAdmission, demand: Demand, units: number): void {
  const tokens = state.tables.get(demand.table)?.[getDemandDirection(demand)];
  if (tokens !== undefined) tokens.spent += units - estimateUnits(demand);
}

/** Applies the response to the outstanding token request, and ignores stale or duplicate ones. */
export function onTokens(
  state: RouterAdmission,
  message: TokenResponse,
  at: LocalTime,
  effects: RouterAdmissionEffects,
): readonly AdmissionDecision[] {
  const table = state.tables.get(message.table);
  if (table?.lastRequestAt === undefined) return [];
  if (table.unanswered === undefined || message.ask !== table.ask) {
    effects.mark("tokens-copy-ignored");
    return [];
  }
  applyTokenResponse(table, message, table.lastRequestAt, at, state.config);
  if (table.waiting === undefined) return [];
  const decisions = decideWaitingRequests(table, true, effects);
  if (table.waiting.length > 0) requestTokens(state, message.table, table, at, effects);
  return decisions;
}

/** Decides on the requests that have been waiting for an unresponsive server. */
export function stopWaiting(
  state: RouterAdmission,
  at: LocalTime,
  effects: RouterAdmissionEffects,
): readonly AdmissionDecision[] {
  const { config, tables } = state;
  return [...tables.values()].flatMap((table) => {
    const { waiting = [], unanswered: oldestRequestAt } = table;
    if (waiting.length === 0) return [];
    if (oldestRequestAt !== undefined && between(oldestRequestAt, at) < config.tokenRequestTimeout)
      return [];
    expireTokens(table, at);
    if (grantFallbackTokens(table, at, config)) effects.mark("tokens-self-vended");
    return decideWaitingRequests(table, false, effects);
  });
}

/** Reports the units admitted since the router started, for auto scaling. */
export const reportConsumed = (
  state: RouterAdmission,
  { minute, tables: tableNames }: ConsumedCapacityRequest,
): ConsumedCapacityReport => ({
  kind: "consumed",
  minute,
  life: state.incarnation,
  totals: tableNames.flatMap((table) => {
    const routerTable = state.tables.get(table);
    return routerTable === undefined
      ? []
      : [
          {
            table,
            read: routerTable.read.spent,
            write: routerTable.write.spent,
            ...getReadRegion(state, table),
          },
        ];
  }),
});

function getRouterTable(state: RouterAdmission, name: string): RouterTable {
  let table = state.tables.get(name);
  if (table === undefined) {
    table = createRouterTable(state.modes.get(name)?.capacity.mode ?? "provisioned");
    state.tables.set(name, table);
  }
  return table;
}

/** The router requests more tokens when this fraction of a grant remains. */
const refillThreshold = 0.25;

function shouldRequestTokens(
  { config }: RouterAdmission,
  table: RouterTable,
  { spent, upTo, granted }: LocalTokens,
  at: LocalTime,
): boolean {
  const { lastRequestAt, unanswered: oldestRequestAt, expires } = table;
  if (lastRequestAt === undefined) return true;
  const elapsed = between(lastRequestAt, at);
  if (oldestRequestAt !== undefined) return elapsed >= config.tokenRequestTimeout;
  if (elapsed < config.minTokenRequestInterval) return false;
  return (
    expires === undefined ||
    elapsed >= config.tokenRequestInterval ||
    upTo - spent <= refillThreshold * granted
  );
}

function requestTokens(
  state: RouterAdmission,
  name: string,
  table: RouterTable,
  at: LocalTime,
  effects: RouterAdmissionEffects,
): void {
  const server = findTokenServer(name, state.servers);
  if (server === undefined) return;
  table.ask += 1;
  table.lastRequestAt = at;
  const isRetry = table.unanswered !== undefined;
  table.unanswered ??= at;
  const { ask: requestNumber } = table;
  const { incarnation } = state;
  effects.send(server, {
    kind: "ask-tokens",
    table: name,
    ask: requestNumber,
    life: incarnation,
    read: createTokenReport(table, "read", isRetry),
    write: createTokenReport(table, "write", isRetry),
    ...getReadRegion(state, name),
  });
}
