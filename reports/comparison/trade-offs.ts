/**
 * Classifies what a database gives up (its PACELC trade-off), based on its metrics. `inCut` is the
 * run with a network partition, and `otherwise` is the run without one.
 */

import type { Measure, Measures } from "../../properties/property.ts";
import type { TradeOff } from "../../properties/results/comparison-result.ts";

/** A database that is 50% slower than a single server is assumed to wait for another zone. */
const slowFactor = 1.5;

export interface TradeOffSummary {
  readonly inCut: string;
  readonly otherwise: string;
}

/**
 * Returns what the database gives up in each of the two runs.
 *
 * @param baseline the latencies of one unreplicated server
 */
export function summarizeTradeOff(
  { inCut, otherwise }: TradeOff,
  baseline: Measures = {},
): TradeOffSummary {
  if (otherwise.notComparable !== undefined) return { inCut: "–", otherwise: "–" };
  const served = availabilityMetrics.map((name) => inCut.figures[name]?.value ?? 1);
  return {
    inCut: listTrueFlags({
      availability: Math.min(...served) < 0.5,
      consistency: inCut.linearizable.verdict === "broken",
    }),
    otherwise: listTrueFlags({
      latency: latencyMetrics.some((name) => isSlow(otherwise.figures[name], baseline[name])),
      consistency: otherwise.linearizable.verdict === "broken",
    }),
  };
}

/** A database that rejects most reads or most writes on either side has given up availability. */
const availabilityMetrics = [
  "writeAvailabilityMinority",
  "readAvailabilityMinority",
  "writeAvailabilityMajority",
  "readAvailabilityMajority",
];

const latencyMetrics = ["writeLatencyP50", "readLatencyP50"];

const isSlow = (latency: Measure | undefined, baseline: Measure | undefined): boolean =>
  latency !== undefined && baseline !== undefined && latency.value > slowFactor * baseline.value;

function listTrueFlags(flags: Readonly<Record<string, boolean>>): string {
  const names = Object.keys(flags).filter((name) => flags[name]);
  return names.length === 0 ? "nothing" : names.join(", ");
}
