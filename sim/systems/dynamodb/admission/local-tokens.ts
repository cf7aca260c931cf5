/**
 * A router's local tokens for one table (ATC '22, §4.2), and how expiration and server responses
 * update them. Admission decisions are in `router-admission.ts`.
 */

import { after, between, type LocalTime, toSeconds } from "../../../kernel/time.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import {
  type Demand,
  type Direction,
  directions,
  estimateUnits,
  getDemandDirection,
} from "./demand.ts";
import type { TokenGrant, TokenReport, TokenResponse } from "./messages.ts";
import type { AdmissionConfig } from "./settings.ts";
import type { ExceededLimit } from "./throttles.ts";

/** The tokens for one table's reads or writes. Totals are in units since the router started. */
export interface LocalTokens {
  /** The units admitted. */
  spent: number;
  /** The units throttled for lack of tokens. */
  refused: number;
  /** The limit up to which `spent` may grow. */
  upTo: number;
  /** The size of the last grant. */
  granted: number;
  /** This router's share in units per second, or undefined if it has never been granted tokens. */
  share: number | undefined;
  /** The limit to report when a request is throttled. */
  limit: ExceededLimit;
  /** For an on-demand table, the highest peak throughput that the router knows of. */
  peak: number;
  /** Whether the table has burst capacity left, as the server last reported. */
  saved?: boolean;
  /** While the table repays a large debt, the router admits nothing on credit. */
  noCreditUntil?: LocalTime;
}

export interface WaitingRequest {
  readonly request: RequestId;
  readonly demand: Demand;
  /** True once the request has been included in a report to the server. */
  isReported: boolean;
}

export interface RouterTable {
  readonly read: LocalTokens;
  readonly write: LocalTokens;
  /** The sequence number of the last token request. */
  ask: number;
  /** The send time of the last token request. */
  lastRequestAt: LocalTime | undefined;
  /**
   * The send time of the oldest token request since the last response, or undefined if none is
   * outstanding.
   */
  unanswered: LocalTime | undefined;
  /** The time at which the router last received tokens or granted some to itself. */
  vended: LocalTime | undefined;
  /** The expiration time of the tokens, or undefined if there are none. */
  expires: LocalTime | undefined;
  /** The waiting requests in arrival order. Undefined if no request has had to wait. */
  waiting?: WaitingRequest[];
}

export const createRouterTable = (mode: ExceededLimit["mode"]): RouterTable => ({
  read: createEmptyTokens(mode),
  write: createEmptyTokens(mode),
  ask: 0,
  lastRequestAt: undefined,
  unanswered: undefined,
  vended: undefined,
  expires: undefined,
});

const createEmptyTokens = (mode: ExceededLimit["mode"]): LocalTokens => ({
  spent: 0,
  refused: 0,
  upTo: 0,
  granted: 0,
  share: undefined,
  limit: mode === "provisioned" ? { mode, limit: "provisioned" } : { mode, limit: "key-range" },
  peak: 0,
});

/**
 * Applies the response to the token request sent at `requestedAt`. The new tokens replace the old
 * ones.
 */
export function applyTokenResponse(
  table: RouterTable,
  message: TokenResponse,
  requestedAt: LocalTime,
  at: LocalTime,
  { admissionTokenTtl }: AdmissionConfig,
): void {
  table.unanswered = undefined;
  table.vended = at;
  // As with a lease, expiration is measured from the request, so tokens are never valid longer than
  // intended.
  table.expires = after(requestedAt, admissionTokenTtl);
  for (const direction of directions) applyGrant(table[direction], message[direction], at);
}

function applyGrant(tokens: LocalTokens, grant: TokenGrant, at: LocalTime): void {
  const { spent, granted, share, limit, peak, saved, debtFor } = grant;
  tokens.upTo = spent + granted;
  tokens.granted = granted;
  tokens.share = share;
  tokens.limit = limit;
  tokens.peak = Math.max(tokens.peak, peak);
  if (saved !== undefined) tokens.saved = saved;
  if (debtFor !== undefined) tokens.noCreditUntil = after(at, debtFor);
  else if (tokens.noCreditUntil !== undefined) tokens.noCreditUntil = at;
}

export function expireTokens(table: RouterTable, at: LocalTime): void {
  if (table.expires === undefined || at < table.expires) return;
  table.expires = undefined;
  for (const direction of directions) {
    const tokens = table[direction];
    tokens.upTo = Math.min(tokens.upTo, tokens.spent);
  }
}

/**
 * If the server does not respond, grants the router its last share for one interval. Returns true
 * if it did so.
 */
export function grantFallbackTokens(
  table: RouterTable,
  at: LocalTime,
  config: AdmissionConfig,
): boolean {
  const { unanswered: oldestRequestAt, vended } = table;
  if (oldestRequestAt === undefined || config.admissionFallback === "throttle") return false;
  const isDue = vended === undefined || between(vended, at) >= config.tokenRequestInterval;
  if (!isDue || between(oldestRequestAt, at) < config.tokenRequestTimeout) return false;
  // Later grants first repay the debt, or else each would admit one request of any size.
  const isFirst = vended === undefined || vended <= oldestRequestAt;
  table.vended = at;
  table.expires = after(at, config.tokenRequestInterval);
  for (const direction of directions) {
    const tokens = table[direction];
    const { share } = tokens;
    tokens.granted =
      share === undefined
        ? config.admissionCreditUnits
        : share * toSeconds(config.tokenRequestInterval);
    tokens.upTo = (isFirst ? tokens.spent : Math.min(tokens.spent, tokens.upTo)) + tokens.granted;
  }
  return true;
}

export function createTokenReport(
  table: RouterTable,
  direction: Direction,
  isRetry = false,
): TokenReport {
  const { spent, refused: throttled, upTo, peak } = table[direction];
  let waitingUnits = 0;
  for (const waiting of table.waiting ?? []) {
    if (getDemandDirection(waiting.demand) !== direction) continue;
    waiting.isReported = true;
    waitingUnits += estimateUnits(waiting.demand);
  }
  return {
    spent,
    refused: throttled,
    left: upTo - spent,
    peak,
    ...(waitingUnits > 0 ? { wanted: waitingUnits } : {}),
    ...(isRetry && { isRetry }),
  };
}
