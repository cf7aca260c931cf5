import type { Operation } from "../../sim/client/history.ts";
import { tellWaits } from "../../sim/client/waits.ts";
import { CountedValues } from "../../sim/parts/counted-values.ts";
import type { Measure } from "../result.ts";

type Measures = Record<string, Measure>;

/**
 * What callers waited, from a request's first attempt to its last answer: "<what>LatencyP50" and so on,
 * of requests answered ok. Then "<what>WaitServedOrNot…", of those refused or given up, too, and
 * "<what>AttemptLatency…", of single attempts answered ok. What there was none of is left out.
 *
 * @param attempts in the order of invocation, whatever became of them
 */
export function latencies(what: string, attempts: readonly Operation[]): Measures {
  const [answered, all, single] = [new CountedValues(), new CountedValues(), new CountedValues()];
  const onAnswered = (wait: number): void => {
    answered.add(wait);
    all.add(wait);
  };
  tellWaits(attempts, onAnswered, (wait) => all.add(wait));
  for (const { outcome, invoked, completed } of attempts) {
    if (outcome === "ok") single.add((completed ?? invoked) - invoked);
  }
  return {
    ...quantiles(`${what}Latency`, answered, { P50: 0.5, P95: 0.95, P99: 0.99, Max: 1 }),
    ...quantiles(`${what}WaitServedOrNot`, all, inShort),
    ...quantiles(`${what}AttemptLatency`, single, inShort),
  };
}

const inShort = { P50: 0.5, P99: 0.99, Max: 1 };

export function quantiles(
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
