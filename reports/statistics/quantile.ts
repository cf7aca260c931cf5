import { quantile } from "../../properties/metrics/quantile.ts";

/**
 * The quantiles that a report prints, in µs. They use the nearest-rank method, so each is an
 * observed latency.
 */
export interface Quantiles {
  readonly count: number;
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

/** Returns undefined if there are no values. */
export function computeQuantiles(values: readonly number[]): Quantiles | undefined {
  if (values.length === 0) return undefined;
  const sorted = new Float64Array(values).sort();
  return {
    count: sorted.length,
    p50: quantile(sorted, 0.5),
    p95: quantile(sorted, 0.95),
    p99: quantile(sorted, 0.99),
    max: quantile(sorted, 1),
  };
}
