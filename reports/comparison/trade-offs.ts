/**
 * Classifies what each database gives up (its PACELC trade-off), based on its metrics (`figures`)
 * relative to the others. `inCut` is the run with a network partition, and `otherwise` is the run
 * without one.
 */

import type { TradeOff } from "../../properties/comparison-result.ts";

/** A database that is 50% slower than the fastest is assumed to wait for another zone. */
const slowFactor = 1.5;

export interface TradeOffSummary {
  readonly inCut: string;
  readonly otherwise: string;
}

/**
 * Returns what the database gives up in each of the two runs.
 *
 * @param all the results of all compared databases; the fastest is the latency baseline
 */
export function summarizeTradeOff(
  { inCut, otherwise }: TradeOff,
  all: readonly TradeOff[],
): TradeOffSummary {
  const served = availabilityMetrics.map((name) => inCut.figures[name]?.value ?? 1);
  return {
    inCut: listTrueFlags({
      availability: Math.min(...served) < 0.5,
      consistency: inCut.linearizable.verdict === "broken",
    }),
    otherwise: listTrueFlags({
      latency: latencyMetrics.some((name) => isSlow(otherwise.figures[name]?.value, name, all)),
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

function isSlow(value: number | undefined, name: string, all: readonly TradeOff[]): boolean {
  const others = all.flatMap(({ otherwise }) => otherwise.figures[name]?.value ?? []);
  return value !== undefined && value > slowFactor * Math.min(...others);
}

function listTrueFlags(flags: Readonly<Record<string, boolean>>): string {
  const names = Object.keys(flags).filter((name) => flags[name]);
  return names.length === 0 ? "nothing" : names.join(", ");
}
