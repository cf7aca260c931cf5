/** Released functions that compute in one call what the runner tallies one attempt at a time. */

import { FaultLatencyTally, type Span } from "../../properties/metrics/latency-around-faults.ts";
import { ServedTally } from "../../properties/metrics/requests-served.ts";
import type { Measure } from "../../properties/results/measure.ts";
import { withReleasedNames } from "../../properties/results/metric-aliases.ts";
import type { Operation } from "../../sim/client/history.ts";
import { forEachCallerLatency } from "../../sim/client/request-latency.ts";

export function computeLatencyAroundFaults(
  prefix: string,
  attempts: readonly Operation[],
  faults: readonly Span[],
): Record<string, Measure> {
  if (faults.length === 0) return {};
  const tally = new FaultLatencyTally(faults);
  forEachCallerLatency(
    attempts,
    (wait, since) => tally.add(since, since + wait),
    () => {},
  );
  return tally.metrics(prefix);
}

export function computeServedMetrics(operations: readonly Operation[]): Record<string, Measure> {
  const tally = new ServedTally();
  for (const operation of operations) tally.add(operation);
  return withReleasedNames(tally.metrics());
}
