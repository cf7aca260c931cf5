/** Metrics of throttling, pagination and individual tenants. */

import {
  consumesWriteUnits,
  countsUnits,
  isPaged,
  isWrite,
  type Operation,
} from "../../sim/client/history.ts";
import {
  classifyFailure,
  getClientOutcome,
  isThrottled,
} from "../../sim/client/request-classes.ts";
import { groupBy } from "../../sim/parts/collections/group-by.ts";
import type { Measure } from "../results/measure.ts";
import { computeLatencyMetrics } from "./latencies.ts";
import { computeRateMetrics } from "./request-rates.ts";

const toCount = (value: number): Measure => ({ value, unit: "count" });

const isOk = (attempt: Operation): boolean => getClientOutcome(attempt) === "ok";

/** Counts throttled attempts, in total and by reason. Returns no metrics if there were none. */
export function computeThrottlingMetrics(
  operations: readonly Operation[],
): Record<string, Measure> {
  const throttled = operations.filter(isThrottled);
  if (throttled.length === 0) return {};
  const byReason = new Map<string, number>();
  for (const attempt of throttled) {
    const isNamed = (attempt.throttle ?? attempt.reasons) !== undefined;
    const reason = isNamed ? classifyFailure(attempt)!.reason : "unsaid";
    byReason.set(reason, (byReason.get(reason) ?? 0) + 1);
  }
  const reasons = [...byReason].sort(([one], [other]) => (one < other ? -1 : 1));
  return {
    throttled: toCount(throttled.length),
    throttledShare: { value: throttled.length / operations.length, unit: "share" },
    ...Object.fromEntries(
      reasons.map(([reason, count]) => [`throttled${reason}`, toCount(count)] as const),
    ),
  };
}

/** Metrics of query and scan pages. Returns no metrics if there were none. */
export function computePagingMetrics(operations: readonly Operation[]): Record<string, Measure> {
  const paged = operations.filter(isPaged);
  if (!paged.some(isOk)) return {};
  const queries = paged.filter(({ kind }) => kind === "query");
  const scans = paged.filter(({ kind }) => kind === "scan");
  return {
    ...computeLatencyMetrics("query", queries),
    ...computePageAverages("query", queries.filter(isOk)),
    ...computeLatencyMetrics("scan", scans),
    ...computePageAverages("scan", scans.filter(isOk)),
  };
}

/**
 * Computes the average pages, items and capacity units per request, over the requests whose first
 * page succeeded.
 */
function computePageAverages(prefix: string, pages: readonly Operation[]): Record<string, Measure> {
  // Only continuation pages have `pageOf`, so this counts first pages.
  const requestCount = pages.filter(({ range }) => range?.pageOf === undefined).length;
  if (requestCount === 0) return {};
  const per = prefix === "query" ? "PerQuery" : "PerScan";
  const sum = (measure: (page: Operation) => number): number =>
    pages.reduce((total, page) => total + measure(page), 0);
  return {
    [`${prefix}Pages`]: toCount(pages.length),
    [`pages${per}`]: { value: pages.length / requestCount, unit: "pages" },
    [`items${per}`]: {
      value: sum(({ page }) => page?.items.length ?? 0) / requestCount,
      unit: "items",
    },
    ...(countsUnits(pages) && {
      [`rcu${per}`]: {
        value: sum(({ units = 0 }) => units) / requestCount,
        unit: "units",
      },
    }),
  };
}

/**
 * Computes the same metrics for each tenant, prefixed with "<tenant>.". Returns no metrics if there
 * are no tenants.
 *
 * @param getActiveTime how long a tenant sent requests, in µs; per-second rates are relative to it
 */
export function computeTenantMetrics(
  operations: readonly Operation[],
  getActiveTime: (tenant: string) => number,
): Record<string, Measure> {
  const byTenant = groupBy(operations, ({ tenant }) => tenant);
  const canThrottle = countsUnits(operations) || operations.some(isThrottled);
  const metrics: Record<string, Measure> = {};
  for (const tenant of [...byTenant.keys()].sort((one, other) => (one < other ? -1 : 1))) {
    const own = measureTenant(byTenant.get(tenant)!, getActiveTime(tenant), canThrottle);
    for (const [name, measure] of Object.entries(own)) metrics[`${tenant}.${name}`] = measure;
  }
  return metrics;
}

function measureTenant(
  tenantOperations: readonly Operation[],
  activeTime: number,
  canThrottle: boolean,
): Record<string, Measure> {
  const admitted = tenantOperations.filter(isOk);
  const units = (matches: (operation: Operation) => boolean): Measure => ({
    value: admitted.filter(matches).reduce((sum, { units = 0 }) => sum + units, 0),
    unit: "units",
  });
  const perSecond = (count: number): Measure => ({
    value: activeTime === 0 ? 0 : (count * 1_000_000) / activeTime,
    unit: "1/s",
  });
  const throttled = tenantOperations.filter(isThrottled).length;
  return {
    attempts: toCount(tenantOperations.length),
    served: { value: admitted.length / tenantOperations.length, unit: "share" },
    ...computeRateMetrics(tenantOperations),
    admittedPerSecond: perSecond(admitted.length),
    ...(canThrottle && {
      throttled: toCount(throttled),
      throttledPerSecond: perSecond(throttled),
    }),
    ...(countsUnits(tenantOperations) && {
      readUnits: units((operation) => !consumesWriteUnits(operation)),
      writeUnits: units(consumesWriteUnits),
      writeUnitsPerSecond: perSecond(units(consumesWriteUnits).value),
    }),
    ...computeLatencyMetrics("write", tenantOperations.filter(isWrite)),
    ...computeLatencyMetrics(
      "read",
      tenantOperations.filter(({ kind }) => kind === "get"),
    ),
  };
}
