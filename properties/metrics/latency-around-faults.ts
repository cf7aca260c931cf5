import type { Operation } from "../../sim/client/history.ts";
import { forEachCallerLatency } from "../../sim/client/request-latency.ts";
import { CountedValues } from "../../sim/parts/counted-values.ts";
import type { Measure } from "../result.ts";
import { computeQuantileMetrics } from "./latencies.ts";

/** The interval in which a fault was active, in µs. */
export interface Span {
  readonly from: number;
  readonly until: number;
}

/**
 * Computes the latency of successful requests, including retries, before, during and after faults.
 * A request counts as "during" if it overlaps any fault, and as "after" if it falls in a later
 * fault-free period. Periods without samples are omitted.
 */
export function computeLatencyAroundFaults(
  prefix: string,
  attempts: readonly Operation[],
  faults: readonly Span[],
): Record<string, Measure> {
  if (faults.length === 0) return {};
  const firstFaultStart = Math.min(...faults.map(({ from }) => from));
  const [before, during, after] = [new CountedValues(), new CountedValues(), new CountedValues()];
  const onAnswered = (wait: number, startedAt: number): void => {
    const completedAt = startedAt + wait;
    if (completedAt < firstFaultStart) before.add(wait);
    else if (faults.some(({ from, until }) => startedAt <= until && completedAt >= from))
      during.add(wait);
    else after.add(wait);
  };
  forEachCallerLatency(attempts, onAnswered, () => {});
  return {
    ...computeQuantileMetrics(`${prefix}LatencyBeforeFaults`, before, shares),
    ...computeQuantileMetrics(`${prefix}LatencyDuringFaults`, during, shares),
    ...computeQuantileMetrics(`${prefix}LatencyAfterFaults`, after, shares),
  };
}

const shares = { P50: 0.5, P99: 0.99 };
