import type { Operation } from "../../sim/client/history.ts";
import { tellWaits } from "../../sim/client/waits.ts";
import { CountedValues } from "../../sim/parts/counted-values.ts";
import type { Measure } from "../result.ts";
import { quantiles } from "./latencies.ts";

/** When a fault was in force, µs. */
export interface Span {
  readonly from: number;
  readonly until: number;
}

/**
 * What callers waited before, during and after the faults, retries included: of requests answered ok.
 * Whoever waited while a fault was in force is counted under "during", though he asked before it;
 * "after" is every later time without one. What there was none of is left out.
 */
export function latencyAroundFaults(
  what: string,
  attempts: readonly Operation[],
  faults: readonly Span[],
): Record<string, Measure> {
  if (faults.length === 0) return {};
  const first = Math.min(...faults.map(({ from }) => from));
  const [before, during, after] = [new CountedValues(), new CountedValues(), new CountedValues()];
  const onAnswered = (wait: number, since: number): void => {
    const answered = since + wait;
    if (answered < first) before.add(wait);
    else if (faults.some(({ from, until }) => since <= until && answered >= from)) during.add(wait);
    else after.add(wait);
  };
  tellWaits(attempts, onAnswered, () => {});
  return {
    ...quantiles(`${what}LatencyBeforeFaults`, before, shares),
    ...quantiles(`${what}LatencyDuringFaults`, during, shares),
    ...quantiles(`${what}LatencyAfterFaults`, after, shares),
  };
}

const shares = { P50: 0.5, P99: 0.99 };
