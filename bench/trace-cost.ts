/**
 * Measures the overhead of recording a trace, by alternating runs with and without one in the same
 * process.
 */

import { type Benchmark, scaled } from "./benchmark.ts";
import { measureEventRate } from "./healthy-run.ts";
import { measureInterleaved, median, medianRatio } from "./measure.ts";

const virtualSeconds = 100;

export const traceCost: Benchmark = {
  name: "trace",
  about: "event rate of healthy-day with a trace, and the overhead of the trace",
  run(effort) {
    const { repetitions } = effort;
    const duration = scaled(virtualSeconds, effort);
    const rates = measureInterleaved(effort, {
      bare: () => measureEventRate(duration, {}),
      trace: () => measureEventRate(duration, { trace: true }),
    });
    return [
      {
        name: "healthy-day, trace on, invariants off",
        value: median(rates.trace),
        unit: "events per CPU second",
        ratio: medianRatio(rates.trace, rates.bare),
        ratioTo: "trace off",
        repetitions,
      },
      {
        name: "trace overhead",
        value: 100 * (medianRatio(rates.bare, rates.trace) - 1),
        unit: "% more CPU time",
        goal: { of: "value", atMost: 35 },
        repetitions,
      },
    ];
  },
};
