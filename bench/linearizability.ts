/** Measures the work that follows a run: checking its history and rendering its report. */

import { linearizable } from "../properties/checks/histories/linearizable.ts";
import { logOrderIsLinearizable } from "../properties/checks/histories/log-order-is-linearizable.ts";
import { renderReport } from "../reports/page.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import { seconds } from "../sim/kernel/time.ts";
import { type Benchmark, scaled } from "./benchmark.ts";
import { healthyDayFor } from "./healthy-run.ts";
import { measureCpuSeconds, measureInterleaved, median } from "./measure.ts";

/** The duration of the healthy-day scenario. */
const virtualSeconds = 60;

/**
 * The log-order check is repeated this many times, because one check takes only a few milliseconds,
 * which is too short to measure.
 */
const passes = 10;

export const linearizability: Benchmark = {
  name: "linearizability",
  about: "both linearizability checks of one healthy-day run, and rendering its report",
  run(effort) {
    const { repetitions } = effort;
    const scenario = healthyDayFor(seconds(scaled(virtualSeconds, effort)));
    const { recording } = runScenario(scenario, {
      seed: 1,
      mode: "fast",
      record: true,
    });
    const { operations } = recording.cases[0]!;
    const result = linearizable.check({ operations });
    if (result.verdict !== "holds")
      throw new Error(`healthy-day did not pass the linearizability check: ${result.reason}`);
    const logOrderResult = logOrderIsLinearizable.check({ operations });
    if (logOrderResult.verdict !== "holds")
      throw new Error(`healthy-day did not pass the log-order check: ${logOrderResult.reason}`);
    const rates = measureInterleaved(effort, {
      check: () => result.checked / measureCpuSeconds(() => linearizable.check({ operations })),
      log: () =>
        (passes * logOrderResult.checked) /
        measureCpuSeconds(() => {
          for (let pass = 0; pass < passes; pass += 1) logOrderIsLinearizable.check({ operations });
        }),
      report: () => 1 / measureCpuSeconds(() => renderReport(recording)),
    });
    return [
      {
        name: `linearizability of ${result.checked} operations`,
        value: median(rates.check),
        unit: "operations per CPU second",
        repetitions,
      },
      {
        name: "linearizability in log order",
        value: 1_000_000 / median(rates.log),
        unit: "CPU µs an operation",
        goal: { of: "value", atMost: 0.3 },
        repetitions,
      },
      {
        name: `report of ${operations.length} operations`,
        value: 1_000 / median(rates.report),
        unit: "CPU ms",
        repetitions,
      },
    ];
  },
};
