/** The rates at which requests to tables were offered, admitted and throttled. */

import { isWrite, type Operation } from "../../sim/client/history.ts";
import type { Measure } from "../result.ts";
import { quantile } from "./quantile.ts";

/**
 * Reports attempts per second up to the last new request, ignoring later retries, and the latency
 * of throttled responses. Returns no metrics if requests specify no table, because such systems
 * have no throughput limits.
 */
export function computeRateMetrics(attempts: readonly Operation[]): Record<string, Measure> {
  const end = attempts.findLastIndex(({ attempt }) => attempt === 0);
  const activeAttempts = attempts.filter((_, index) => index <= end);
  const [first] = activeAttempts;
  const last = activeAttempts.at(-1);
  if (first?.item?.table === undefined || last === undefined) return {};
  const length = last.invoked - first.invoked;
  if (length === 0) return {};
  const writes = activeAttempts.filter(isWrite);
  const reads = activeAttempts.filter(({ kind }) => kind === "get");
  return {
    ...measureRates("write", writes, length),
    ...measureRates("read", reads, length),
    ...measureThrottling(activeAttempts),
  };
}

function measureRates(
  prefix: string,
  list: readonly Operation[],
  length: number,
): Record<string, Measure> {
  if (list.length === 0) return {};
  const perSecond = (subset: readonly Operation[]): Measure => ({
    value: (subset.length * 1_000_000) / length,
    unit: "1/s",
  });
  return {
    [`${prefix}sOffered`]: perSecond(list),
    [`${prefix}sAdmitted`]: perSecond(list.filter(({ outcome }) => outcome === "ok")),
    [`${prefix}sThrottled`]: perSecond(list.filter(isThrottled)),
  };
}

/**
 * Reports the p99 latency of throttled responses and the time until the first throttled request.
 */
function measureThrottling(activeAttempts: readonly Operation[]): Record<string, Measure> {
  const waits = activeAttempts
    .filter(isThrottled)
    .map(({ invoked, completed }) => (completed ?? invoked) - invoked)
    .sort((left, right) => left - right);
  if (waits.length === 0) return {};
  const from = activeAttempts[0]?.invoked ?? 0;
  const first = activeAttempts.find(isThrottled)?.invoked ?? from;
  return {
    refusalP99: { value: quantile(waits, 0.99) / 1_000, unit: "ms" },
    firstThrottledAfter: { value: (first - from) / 1_000_000, unit: "s" },
  };
}

const isThrottled = ({ error }: Operation): boolean => error === "throttled";
