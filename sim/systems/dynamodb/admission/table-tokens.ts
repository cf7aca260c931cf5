/**
 * The read or write tokens of one table at its global admission control server (ATC '22, §4.2): how
 * many remain and how many each router holds. The paper says that routers are vended (granted) a
 * share of the available tokens based on estimated global consumption. The algorithm is our own.
 *
 * Tokens leave the table's bucket when they are vended. Each router's report gives its total
 * spending, so unspent tokens are returned and overspending is charged. Until then, tokens held by
 * a router count against the table, so the bucket and all holdings together never exceed its
 * capacity. The tokens of a router that stops reporting count as spent until it reports again.
 *
 * Idle routers share a quarter of an interval's tokens. If each had a quarter, many idle routers
 * would hold all of the table's tokens and busy routers would throttle.
 */

import {
  between,
  type Duration,
  type LocalTime,
  seconds,
  toSeconds,
} from "../../../kernel/time.ts";
import type { TokenReport } from "./messages.ts";
import { type AdmissionConfig, hasBug } from "./settings.ts";
import {
  available,
  changeRate,
  charge,
  emptyBucket,
  refundTokens,
  type TokenBucket,
} from "./token-bucket.ts";

export interface TableTokens {
  /** The table's rate in units per second. */
  rate: number;
  /** The maximum total of the bucket and all holdings. */
  capacity: number;
  readonly bucket: TokenBucket;
  readonly holders: Map<string, TokenHolder>;
  /** The routers whose tokens have expired without a report. They have no share. */
  readonly silent: Map<string, TokenHolder>;
}

/** The server's record of one router. */
interface TokenHolder {
  /** The total units that the router has admitted since it started. */
  spent: number;
  /** The total units that the router has throttled since it started. */
  refused: number;
  /** The tokens vended to the router that are not known to be spent. */
  held: number;
  /**
   * The router's recent demand in units per second, including throttled requests. Undefined until
   * it is known.
   */
  demand: number | undefined;
  /** When the router's last report arrived. */
  lastReportAt: LocalTime;
  /** The report from which the demand was last computed. If omitted, it is the latest report. */
  gauged?: DemandBaseline;
}

type DemandBaseline = Pick<TokenHolder, "spent" | "refused" | "lastReportAt">;

export interface VendResult {
  readonly granted: number;
  /** The router's share in units per second. */
  readonly share: number;
  /** The units that the router has spent since its previous report. */
  readonly consumed: number;
  /** Whether the table has burst capacity left. False only if requests are waiting. */
  readonly saved?: boolean;
  /** The time until the debt is repaid. Set only if it exceeds one interval's tokens. */
  readonly debtFor?: Duration;
}

/**
 * The fraction of an interval's tokens that the routers share regardless of demand, so that an idle
 * router does not throttle its first request.
 */
const idleRouterFraction = 0.25;

const getMinShare = ({ holders }: TableTokens): number => idleRouterFraction / holders.size;

/** `initialTokens` is the number of tokens available at `at`, when the server started. */
export function tableTokens(
  rate: number,
  capacity: number,
  initialTokens: number,
  at: LocalTime,
): TableTokens {
  const bucket = emptyBucket(rate, capacity, at);
  refundTokens(bucket, initialTokens, at);
  return { rate, capacity, bucket, holders: new Map(), silent: new Map() };
}

export function changeTableRate(
  tokens: TableTokens,
  rate: number,
  capacity: number,
  at: LocalTime,
): void {
  tokens.rate = rate;
  tokens.capacity = capacity;
  resizeBucket(tokens, at);
}

/** Applies a router's report and vends it tokens for the next interval. */
export function vend(
  tokens: TableTokens,
  router: string,
  report: TokenReport,
  at: LocalTime,
  config: AdmissionConfig,
): VendResult {
  const { consumed, holder } = applyReport(tokens, router, report, at, config);
  dropSilentRouters(tokens, at, config);
  const share = computeDemandShare(tokens, holder);
  if (hasBug(config, "gac-ignores-other-routers")) {
    return {
      granted: tokens.rate * toSeconds(config.tokenRequestInterval),
      share: tokens.rate,
      consumed,
    };
  }
  // Requests that wait at the router may use burst capacity.
  const { wanted: waitingUnits } = report;
  const burstGrant =
    waitingUnits === undefined ? 0 : Math.min(waitingUnits, getBurstTokens(tokens, at, config));
  const granted = Math.max(burstGrant, computeGrant(tokens, holder, share, at, config));
  holder.held = granted;
  charge(tokens.bucket, granted, at);
  resizeBucket(tokens, at);
  const debt = -available(tokens.bucket, at);
  const isDeepInDebt =
    tokens.rate > 0 && debt > tokens.rate * toSeconds(config.tokenRequestInterval) + 1;
  const result = {
    granted,
    share: tokens.rate * Math.max(share, getMinShare(tokens)),
    consumed,
    ...(isDeepInDebt && { debtFor: Math.ceil((debt / tokens.rate) * seconds(1)) as Duration }),
  };
  const hasBurstCapacity = getBurstTokens(tokens, at, config) > 0;
  return hasBurstCapacity || waitingUnits !== undefined
    ? { saved: hasBurstCapacity, ...result }
    : result;
}

/** Returns the burst capacity: the tokens beyond one interval's worth, which all routers share. */
const getBurstTokens = (
  { bucket, rate }: TableTokens,
  at: LocalTime,
  { tokenRequestInterval }: AdmissionConfig,
): number => Math.max(0, available(bucket, at) - rate * toSeconds(tokenRequestInterval));

/** Charges spent tokens, returns unspent ones, and estimates the router's demand. */
function applyReport(
  tokens: TableTokens,
  router: string,
  report: TokenReport,
  at: LocalTime,
  config: AdmissionConfig,
): { readonly consumed: number; readonly holder: TokenHolder } {
  const { spent, refused: throttled } = report;
  const activeHolder = tokens.holders.get(router);
  const previous = activeHolder ?? tokens.silent.get(router);
  tokens.silent.delete(router);
  const consumed = previous === undefined ? 0 : spent - previous.spent;
  // For an unknown router, the server has to rely on the router's own count of remaining tokens.
  const spentOfHeld = hasBug(config, "spent-tokens-given-back") ? 0 : consumed;
  const unspent = previous === undefined ? report.left : previous.held - spentOfHeld;
  const holder = {
    spent,
    refused: throttled,
    held: 0,
    lastReportAt: at,
    ...estimateDemand(activeHolder, report, at, config),
  };
  tokens.holders.set(router, holder);
  resizeBucket(tokens, at);
  if (unspent >= 0) refundTokens(tokens.bucket, unspent, at);
  else if (report.isRetry) chargeWithDebtCap(tokens, -unspent, at, config);
  else charge(tokens.bucket, -unspent, at);
  return { consumed, holder };
}

/**
 * Averages the previous demand estimate with the demand since the baseline report (`gauged`), in
 * units per second. A router with waiting requests can report again so soon that one request would
 * look like a spike, so the estimate is not updated in that case.
 */
function estimateDemand(
  previous: TokenHolder | undefined,
  report: TokenReport,
  at: LocalTime,
  { minTokenRequestInterval }: AdmissionConfig,
): Pick<TokenHolder, "demand" | "gauged"> {
  if (previous === undefined) return { demand: undefined };
  const { demand } = previous;
  const { spent, refused: throttled, lastReportAt: reportedAt } = previous.gauged ?? previous;
  const elapsed = between(reportedAt, at);
  if (elapsed <= minTokenRequestInterval / 2)
    return { demand, gauged: { spent, refused: throttled, lastReportAt: reportedAt } };
  const requestedUnits = report.spent - spent + (report.refused - throttled);
  const currentDemand = Math.max(0, requestedUnits / toSeconds(elapsed));
  return { demand: demand === undefined ? currentDemand : (demand + currentDemand) / 2 };
}

/**
 * Charges units that a router spent while it could not reach the server. The debt is capped at one
 * interval's tokens, because a larger one would prolong the outage. All other debt is repaid in
 * full, or requests larger than the table's capacity would be served almost for free.
 */
function chargeWithDebtCap(
  { bucket, rate }: TableTokens,
  units: number,
  at: LocalTime,
  config: AdmissionConfig,
): void {
  const minLevel = -rate * toSeconds(config.tokenRequestInterval);
  charge(bucket, Math.max(0, Math.min(units, available(bucket, at) - minLevel)), at);
}

/**
 * Returns the router's fraction of the total demand. A router with unknown demand counts as
 * average.
 */
function computeDemandShare({ holders }: TableTokens, holder: TokenHolder): number {
  let sum = 0;
  let knownCount = 0;
  for (const { demand } of holders.values()) {
    if (demand === undefined) continue;
    sum += demand;
    knownCount += 1;
  }
  if (knownCount === 0 || sum === 0) return 1 / holders.size;
  const average = sum / knownCount;
  return (holder.demand ?? average) / (sum + average * (holders.size - knownCount));
}

function computeGrant(
  tokens: TableTokens,
  { demand }: TokenHolder,
  demandShare: number,
  at: LocalTime,
  { tokenRequestInterval }: AdmissionConfig,
): number {
  const level = available(tokens.bucket, at);
  if (level <= 0) return 0;
  const interval = toSeconds(tokenRequestInterval);
  const minShare = getMinShare(tokens);
  const share = Math.max(demandShare, minShare);
  const desiredTokens =
    interval *
    (demand === undefined
      ? tokens.rate * idleRouterFraction
      : Math.max(demand, tokens.rate * minShare));
  // Leave some tokens for routers that have not requested any yet.
  const maxGrant = demand === undefined ? level / 2 : level;
  return Math.min(maxGrant, (level + sumHeldTokens(tokens)) * share, desiredTokens);
}

/** Removes a router that has restarted. The tokens that it held count as spent. */
export function forgetHolder(tokens: TableTokens, router: string, at: LocalTime): void {
  tokens.silent.delete(router);
  if (tokens.holders.delete(router)) resizeBucket(tokens, at);
}

function dropSilentRouters(
  tokens: TableTokens,
  at: LocalTime,
  { admissionTokenTtl }: AdmissionConfig,
): void {
  const maxSilence = (2 * admissionTokenTtl) as Duration;
  for (const [router, holder] of tokens.holders) {
    if (between(holder.lastReportAt, at) <= maxSilence) continue;
    tokens.holders.delete(router);
    tokens.silent.set(router, holder);
  }
}

/**
 * Shrinks the bucket by the tokens that routers hold, so that they still fit when they are
 * returned.
 */
function resizeBucket(tokens: TableTokens, at: LocalTime): void {
  const freeCapacity = Math.max(0, tokens.capacity - sumHeldTokens(tokens));
  changeRate(tokens.bucket, tokens.rate, freeCapacity, at);
}

function sumHeldTokens({ holders }: TableTokens): number {
  let sum = 0;
  for (const holder of holders.values()) sum += holder.held;
  return sum;
}
