/**
 * Retry logic based on the client settings and the system's `RetryPolicy`: which errors are
 * retried, the backoff, and a retry quota that keeps clients from worsening an overload.
 */

import type { Duration } from "../kernel/time.ts";
import type { Rejected } from "../parts/requests/operation.ts";
import { type Call, isPageCall } from "./call.ts";
import type { ClientState, LogicalRequest } from "./client-state.ts";
import { type ErrorClass, type ErrorName, plainRetries, type RetryPolicy } from "./retry-policy.ts";
import type { ClientSettings } from "./settings.ts";

export type { ErrorClass };

interface RetryBudget {
  quota: number;
  readonly setup: { readonly settings: ClientSettings };
}

const isSocketError = (error: ErrorName): boolean =>
  error === "connection-reset" || error === "connection-refused" || error === "connection-timeout";

/** "final" means that the error is not retried. An unlisted socket error is treated as a timeout. */
export const classifyError = (
  error: ErrorName,
  { retried }: RetryPolicy = plainRetries,
): ErrorClass | "final" =>
  retried[error] ?? (isSocketError(error) ? retried["time-out"] : undefined) ?? "final";

/** Whether the driver may send a request again when its last attempt may have taken effect. */
export function mayRepeat(call: Call, { retryOnUnknownOutcome = "all" }: ClientSettings): boolean {
  if (retryOnUnknownOutcome === "all" || retryOnUnknownOutcome === "none")
    return retryOnUnknownOutcome === "all";
  if (call.kind === "get" || call.kind === "transact-get" || isPageCall(call)) return true;
  if (retryOnUnknownOutcome === "reads") return false;
  if (call.kind === "transact-write") return call.actions.every(isPlainOverwrite);
  // A read-modify-write computes its value anew for each attempt.
  const adds = call.kind === "put" && call.adds !== undefined;
  return isPlainOverwrite(call) && call.requires === undefined && !adds;
}

const isPlainOverwrite = (write: { readonly kind: string; readonly condition: unknown }): boolean =>
  (write.kind === "put" || write.kind === "delete") && write.condition === undefined;

/** Returns the range from which the delay before retry number `retry` (zero-based) is drawn. */
export function computeBackoffRange(
  settings: ClientSettings,
  kind: ErrorClass,
  retry: number,
): readonly [Duration, Duration] {
  const maxBackoff = computeMaxBackoff(settings, kind, retry);
  const jitter = kind === "throttling" ? settings.throttlingJitter : settings.retryJitter;
  const minBackoff = { full: 0, half: Math.floor(maxBackoff / 2), none: maxBackoff }[jitter];
  return [minBackoff as Duration, maxBackoff];
}

/** Returns the maximum delay before retry number `retry` (zero-based). */
export function computeMaxBackoff(
  settings: ClientSettings,
  kind: ErrorClass,
  retry: number,
): Duration {
  const base = kind === "throttling" ? settings.throttlingBaseDelay : settings.retryBaseDelay;
  let bound: number = base;
  for (let doubled = 0; doubled < retry && bound < settings.maxBackoff; doubled += 1) bound *= 2;
  return Math.min(bound, settings.maxBackoff) as Duration;
}

/**
 * Spends the tokens for one retry and returns their number. If there are too few, spends none and
 * returns undefined.
 */
export function spendQuota(budget: RetryBudget, kind: ErrorClass): number | undefined {
  const { transientRetryCost, throttlingRetryCost } = budget.setup.settings;
  const cost = kind === "throttling" ? throttlingRetryCost : transientRetryCost;
  if (budget.quota < cost) return undefined;
  budget.quota -= cost;
  return cost;
}

/**
 * A successful first attempt earns one token. A successful retry refunds the tokens that it cost.
 */
export function earnQuota(budget: RetryBudget, quotaSpent: number | undefined): void {
  const { retryQuota } = budget.setup.settings;
  budget.quota = Math.min(retryQuota, budget.quota + (quotaSpent ?? 1));
}

/** Returns the application's retry of a transaction that a conflict canceled, if it gets one. */
export function retryCanceledTransaction(
  { setup }: ClientState,
  request: LogicalRequest,
  { reason, reasons = [] }: Rejected,
): LogicalRequest | undefined {
  const { cancelled } = setup.driver.retries ?? {};
  const { transactionAttempts = 1 } = setup.settings;
  const { round = { number: 1, before: 0 }, attempt } = request;
  if (reason !== cancelled?.error || !reasons.includes(cancelled.reason)) return undefined;
  if (round.number >= transactionAttempts) return undefined;
  const earlierAttempts = round.before + attempt + 1;
  const nextRound = { number: round.number + 1, before: earlierAttempts, first: undefined };
  return { ...request, attempt: 0, redirects: 0, round: nextRound };
}
