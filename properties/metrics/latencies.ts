import type { Operation } from "../../sim/client/history.ts";
import { forEachCallerLatency } from "../../sim/client/request-latency.ts";
import { CountedValues } from "../../sim/parts/counted-values.ts";
import type { Measure } from "../result.ts";

type Measures = Record<string, Measure>;

/**
 * Computes latency percentiles, omitting any without samples:
 * - `<prefix>Latency…`: successful requests, from the first attempt to the last response.
 * - `<prefix>WaitServedOrNot…`: the same, including requests that were rejected or abandoned.
 * - `<prefix>AttemptLatency…`: individual successful attempts.
 *
 * @param attempts all attempts, in order of invocation
 */
export function computeLatencyMetrics(prefix: string, attempts: readonly Operation[]): Measures {
  const [servedLatencies, allLatencies, attemptLatencies] = [
    new CountedValues(),
    new CountedValues(),
    new CountedValues(),
  ];
  const onAnswered = (wait: number): void => {
    servedLatencies.add(wait);
    allLatencies.add(wait);
  };
  forEachCallerLatency(attempts, onAnswered, (wait) => allLatencies.add(wait));
  for (const { outcome, invoked, completed } of attempts) {
    if (outcome === "ok") attemptLatencies.add((completed ?? invoked) - invoked);
  }
  return {
    ...computeQuantileMetrics(`${prefix}Latency`, servedLatencies, {
      P50: 0.5,
      P95: 0.95,
      P99: 0.99,
      Max: 1,
    }),
    ...computeQuantileMetrics(`${prefix}WaitServedOrNot`, allLatencies, summaryQuantiles),
    ...computeQuantileMetrics(`${prefix}AttemptLatency`, attemptLatencies, summaryQuantiles),
  };
}

const summaryQuantiles = { P50: 0.5, P99: 0.99, Max: 1 };

export function computeQuantileMetrics(
  name: string,
  values: CountedValues,
  shares: Readonly<Record<string, number>>,
): Measures {
  if (values.size === 0) return {};
  return Object.fromEntries(
    Object.entries(shares).map(([suffix, share]) => [
      `${name}${suffix}`,
      { value: values.quantile(share) / 1_000, unit: "ms" },
    ]),
  );
}
