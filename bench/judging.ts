/** What comes after a run: judging its history, drawing its report. */

import { linearizable } from "../properties/histories/linearizable.ts";
import { linearizableInTheLog } from "../properties/histories/linearizable-in-the-log.ts";
import { renderReport } from "../reports/page.ts";
import { runScenario } from "../scenarios/engine/run.ts";
import { seconds } from "../sim/kernel/time.ts";
import { type Benchmark, scaled } from "./benchmark.ts";
import { healthyDayFor } from "./healthy-run.ts";
import { cpuSecondsOf, inTurns, median } from "./measure.ts";

/** As long as the scenario itself. */
const virtualSeconds = 60;

/** One pass over the log's order takes a few ms: too short to be measured by itself. */
const passes = 10;

export const judging: Benchmark = {
  name: "judging",
  about: "both linearizability checks of one healthy-day, and the drawing of its report",
  run(effort) {
    const { repetitions } = effort;
    const scenario = healthyDayFor(seconds(scaled(virtualSeconds, effort)));
    const { recording } = runScenario(scenario, {
      seed: 1,
      changes: {},
      mode: "fast",
      record: true,
    });
    const { operations } = recording.cases[0]!;
    const judged = linearizable.judge({ operations });
    if (judged.verdict !== "holds") throw new Error(`healthy-day is judged: ${judged.reason}`);
    const inTheLog = linearizableInTheLog.judge({ operations });
    if (inTheLog.verdict !== "holds") throw new Error(`the log is judged: ${inTheLog.reason}`);
    const rates = inTurns(effort, {
      judge: () => judged.checked / cpuSecondsOf(() => linearizable.judge({ operations })),
      log: () =>
        (passes * inTheLog.checked) /
        cpuSecondsOf(() => {
          for (let pass = 0; pass < passes; pass += 1) linearizableInTheLog.judge({ operations });
        }),
      report: () => 1 / cpuSecondsOf(() => renderReport(recording)),
    });
    return [
      {
        name: `linearizability of ${judged.checked} operations`,
        value: median(rates.judge),
        unit: "operations per CPU second",
        repetitions,
      },
      {
        name: `the same in the log's own order`,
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
