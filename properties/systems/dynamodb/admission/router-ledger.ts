/**
 * The checker's own record (ledger) of the tokens that one router has for one table, on the
 * router's clock. A token is one capacity unit. The router reports its totals to an admission
 * server in a token request, and the server responds with a grant of further tokens.
 */

import type {
  TokenRequest,
  TokenResponse,
} from "../../../../sim/systems/dynamodb/admission/messages.ts";
import type { AdmissionConfig } from "../../../../sim/systems/dynamodb/admission/settings.ts";
import { differs, directions } from "./reference-bucket.ts";
import type { PricedRequest, RouterDecision } from "./router-requests.ts";

export interface RouterLedger {
  readonly read: Balance;
  readonly write: Balance;
  request: TokenRequest | undefined;
  requestedAt: number;
  /** When the oldest unanswered token request was sent. */
  unansweredSince: number | undefined;
  grantedAt: number;
  /** Undefined if the router has no valid tokens. */
  expiresAt: number | undefined;
  /** False after a request of unknown cost, until the next token request supplies the totals. */
  isExact: boolean;
}

interface Balance {
  /** The total units admitted, and the total units throttled. */
  spent: number;
  throttled: number;
  /** The value that `spent` may reach with the tokens granted so far. */
  spendingLimit: number;
  /** The router's part of the table's capacity in units per second, as of the last grant. */
  share: number | undefined;
  hasBurst: boolean;
  /** Until this time, the table is in debt and the router may admit nothing without tokens. */
  inDebtUntil: number;
}

const createBalance = (): Balance => ({
  spent: 0,
  throttled: 0,
  spendingLimit: 0,
  share: undefined,
  hasBurst: true,
  inDebtUntil: -Infinity,
});

export const createRouterLedger = (): RouterLedger => ({
  read: createBalance(),
  write: createBalance(),
  request: undefined,
  requestedAt: -Infinity,
  unansweredSince: undefined,
  grantedAt: -Infinity,
  expiresAt: undefined,
  isExact: true,
});

/** Records the first response to the latest token request. Returns false for any other response. */
export function recordGrant(
  ledger: RouterLedger,
  response: TokenResponse,
  at: number,
  { admissionTokenTtl }: AdmissionConfig,
): boolean {
  const { request } = ledger;
  if (ledger.unansweredSince === undefined || response.ask !== request?.ask) return false;
  ledger.unansweredSince = undefined;
  ledger.grantedAt = at;
  ledger.expiresAt = ledger.requestedAt + admissionTokenTtl;
  for (const direction of directions) {
    const balance = ledger[direction];
    const { spent, granted, share, saved: hasBurst, debtFor: debtDuration } = response[direction];
    balance.spendingLimit = spent + granted;
    balance.share = share;
    balance.hasBurst = hasBurst ?? balance.hasBurst;
    if (debtDuration !== undefined || balance.inDebtUntil > -Infinity)
      balance.inDebtUntil = at + (debtDuration ?? 0);
  }
  return true;
}

/** `tokenRequestTimeout` is the timeout of a token request. */
const isServerUnresponsive = (
  { unansweredSince }: RouterLedger,
  at: number,
  config: AdmissionConfig,
): boolean => unansweredSince !== undefined && at - unansweredSince >= config.tokenRequestTimeout;

/** Expires tokens. While the server does not respond, the router renews its last share itself. */
export function advanceLedger(ledger: RouterLedger, at: number, config: AdmissionConfig): void {
  const { admissionFallback, tokenRequestInterval, admissionCreditUnits } = config;
  const balances = [ledger.read, ledger.write];
  if (at >= (ledger.expiresAt ?? Infinity)) {
    ledger.expiresAt = undefined;
    for (const balance of balances)
      balance.spendingLimit = Math.min(balance.spendingLimit, balance.spent);
  }
  const isRenewalDue =
    admissionFallback === "last-share" && at - ledger.grantedAt >= tokenRequestInterval;
  if (!isRenewalDue || !isServerUnresponsive(ledger, at, config)) return;
  // Only the first renewal forgives a debt. Otherwise each would admit one request of any size.
  const hasRenewed = ledger.grantedAt > ledger.unansweredSince!;
  ledger.grantedAt = at;
  ledger.expiresAt = at + tokenRequestInterval;
  for (const balance of balances) {
    const { spent, spendingLimit, share } = balance;
    const debt = hasRenewed ? Math.max(0, spent - spendingLimit) : 0;
    balance.spendingLimit =
      spent -
      debt +
      (share === undefined ? admissionCreditUnits : (share * tokenRequestInterval) / 1_000_000);
  }
}

/** This covers only rounding errors, because even a tiny positive balance admits a request. */
const tolerance = 1e-6;

/** Records an admission decision. Returns a violation if the tokens do not justify it. */
export function recordDecision(
  ledger: RouterLedger,
  { request, outcome, hasWaited }: RouterDecision,
  at: number,
  config: AdmissionConfig,
): string | undefined {
  const balance = ledger[request.direction];
  const hasCredit = !hasWaited && ledger.expiresAt === undefined && at >= balance.inDebtUntil;
  const left =
    balance.spendingLimit + (hasCredit ? config.admissionCreditUnits : 0) - balance.spent;
  if (outcome === "admitted") balance.spent += request.estimate;
  if (outcome === "throttled") balance.throttled += request.estimate;
  const subject = `a ${request.direction} of ${request.table}`;
  const contradictsTokens = outcome === "admitted" ? left < -tolerance : left > tolerance;
  if (ledger.isExact && contradictsTokens)
    return `${outcome === "waits" ? "delayed" : outcome} ${subject} with ${left.toFixed(1)} tokens left`;
  if (outcome !== "throttled" || isServerUnresponsive(ledger, at, config)) return undefined;
  // A router may throttle only if there is no burst capacity, or the server knew of the request.
  const mayThrottle = hasWaited
    ? request.isReported || !balance.hasBurst
    : !balance.hasBurst && at - ledger.requestedAt < config.minTokenRequestInterval;
  return mayThrottle
    ? undefined
    : `throttled ${subject} without waiting for the table's unused capacity`;
}

/**
 * Records a token request. Returns a violation if its totals are wrong. A request that is sent partway
 * through a batch reports only a part of the step, so the next one is checked instead.
 */
export function recordTokenRequest(
  ledger: RouterLedger,
  request: TokenRequest,
  waiting: readonly PricedRequest[],
  at: number,
  isInBatch: boolean,
): string | undefined {
  const isRetry = ledger.unansweredSince !== undefined;
  ledger.request = request;
  ledger.requestedAt = at;
  ledger.unansweredSince ??= at;
  for (const each of waiting) each.isReported = true;
  if (isInBatch) return undefined;
  for (const direction of directions) {
    const balance = ledger[direction];
    const report = { wanted: 0, ...request[direction] };
    if (!ledger.isExact)
      Object.assign(balance, { spent: report.spent, spendingLimit: report.spent + report.left });
    const { spent, throttled, spendingLimit } = balance;
    const waitingUnits = waiting.reduce(
      (sum, each) => sum + (each.direction === direction ? each.estimate : 0),
      0,
    );
    const expected = {
      spent,
      refused: throttled,
      left: spendingLimit - spent,
      wanted: waitingUnits,
    };
    for (const field of ["spent", "refused", "left", "wanted"] as const) {
      if (differs(report[field], expected[field]))
        return `reported ${report[field].toFixed(1)} ${direction} units of ${request.table} as ${field}, expected ${expected[field].toFixed(1)}`;
    }
    if ((report.isRetry ?? false) !== isRetry)
      return `reported a ${isRetry ? "repeated" : "first"} token request for ${request.table} as the opposite`;
  }
  ledger.isExact = true;
  return undefined;
}
