import type { Operation } from "../../sim/client/history.ts";
import { isServed } from "../../sim/client/request-classes.ts";
import { CallerLatencyTracker } from "../../sim/client/request-latency.ts";
import { CountedValues } from "../../sim/parts/collections/counted-values.ts";
import type { Measure } from "../results/measure.ts";
import { toTimeMetric } from "./bounds.ts";

type Measures = Record<string, Measure>;

/**
 * Computes latency percentiles, omitting any without samples:
 * - `<prefix>Latency…`: served requests, from the first attempt to the last response. Its
 *   bounds include the failed ones.
 * - `<prefix>LatencyWithFailures…`: the same, including requests that were rejected or abandoned.
 * - `<prefix>AttemptLatency…`: individual served attempts.
 *
 * @param attempts all attempts, in order of invocation
 */
export function computeLatencyMetrics(prefix: string, attempts: readonly Operation[]): Measures {
  const tally = new LatencyTally();
  for (const attempt of attempts) tally.add(attempt);
  return tally.metrics(prefix);
}

/** Accumulates the metrics of `computeLatencyMetrics`, one attempt at a time. */
export class LatencyTally {
  readonly tracker = new CallerLatencyTracker();
  private readonly served = new CountedValues();
  /** The latencies of successful attempts. Undefined while they are the same as `served`. */
  private attempts: CountedValues | undefined;

  /** If the attempt succeeded, returns the time of its request's first attempt. */
  add(attempt: Operation): number | undefined {
    const since = this.tracker.add(attempt);
    const { invoked, completed = invoked } = attempt;
    if (!isServed(attempt)) return undefined;
    if (since !== invoked) this.attempts ??= this.served.copy();
    this.attempts?.add(completed - invoked);
    if (since !== undefined) this.served.add(completed - since);
    return since;
  }

  metrics(prefix: string): Measures {
    const { served, attempts = served } = this;
    const unserved = this.tracker.listUnserved();
    const all = unserved.length === 0 ? served : served.copy();
    const [waits, cutOff]: [number[], number[]] = [[], []];
    for (const { latency, hasFailed, isWaiting } of unserved) {
      if (latency !== undefined) all.add(latency);
      if (hasFailed) waits.push(latency ?? 0);
      if (isWaiting) cutOff.push(latency!);
    }
    return {
      ...computeQuantileMetrics(`${prefix}Latency`, served, allQuantiles, waits),
      ...computeQuantileMetrics(`${prefix}LatencyWithFailures`, all, summaryQuantiles, [], cutOff),
      ...computeQuantileMetrics(`${prefix}AttemptLatency`, attempts, summaryQuantiles),
    };
  }
}

const summaryQuantiles = { P50: 0.5, P99: 0.99, Max: 1 };
const allQuantiles = { P50: 0.5, P95: 0.95, P99: 0.99, Max: 1 };

/**
 * A wait that did not end by itself counts as its length in the lower bound, and as infinite in the
 * upper one. A quick failure does not make the other requests faster, so it never lowers a bound.
 *
 * @param omitted such waits that are not among the values
 * @param open such waits that are
 */
export function computeQuantileMetrics(
  name: string,
  values: CountedValues,
  shares: Readonly<Record<string, number>>,
  omitted: readonly number[] = [],
  open: readonly number[] = [],
): Measures {
  if (values.size === 0) return {};
  const count = omitted.length + open.length;
  const [lowest, highest] = count === 0 ? [values, values] : [values.copy(), values.copy()];
  for (const wait of omitted) lowest.add(wait);
  for (const wait of open) highest.add(wait, -1);
  if (count > 0) highest.add(Number.POSITIVE_INFINITY, count);
  return Object.fromEntries(
    Object.entries(shares).map(([suffix, share]) => {
      const [value, upper] = [values.quantile(share), highest.quantile(share)];
      const lower = Math.max(value, lowest.quantile(share));
      return [`${name}${suffix}`, toTimeMetric({ lower, upper }, value)];
    }),
  );
}
