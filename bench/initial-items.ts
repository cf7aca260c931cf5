/** Measures what a table's initial items add to a short run, which a property pays for every draw. */

import { pathToFileURL } from "node:url";
import { type BenchmarkResult, type Effort, scaled } from "./benchmark.ts";
import { median } from "./measure.ts";
import { measureInEmptyFolder, program } from "./process-usage.ts";

const systems = [
  "dynamodb:eventual",
  "dynamo",
  "cassandra:QUORUM",
  "mongodb:majority+local",
  "postgres:on",
];

/** Returns the main thread's best CPU time for a warm run of 50 requests, in ms. */
function measureWarmRun(cli: string, system: string, workload: object, runs: number): number {
  const description = { systems: system, table: {}, workload, duration: "2s" };
  const source = `import { buildScenario, simulate } from "${new URL("../api/index.js", pathToFileURL(cli))}";
let best = Infinity;
for (let seed = 0; seed < ${runs}; seed += 1) {
  const before = process.threadCpuUsage();
  simulate(buildScenario({ ...${JSON.stringify(description)}, seed }));
  const { user, system } = process.threadCpuUsage(before);
  best = Math.min(best, (user + system) / 1_000);
}
console.log(String(best));`;
  return Number(measureInEmptyFolder(["--input-type=module", "--eval", source]).stdout);
}

export function measureInitialItems(effort: Effort): readonly BenchmarkResult[] {
  const { repetitions, baseline } = effort;
  const workload = { rate: 25, keys: scaled(10_000, effort) };
  const runs = scaled(20, effort);
  return systems.map((system) => {
    const pairs = Array.from({ length: repetitions }, () => ({
      own: measureWarmRun(program, system, workload, runs),
      other: baseline
        ? measureWarmRun(baseline, system, workload, runs)
        : measureWarmRun(program, system, { ...workload, items: 0 }, runs),
    }));
    return {
      name: `50 requests and 10,000 items on ${system}`,
      value: median(pairs.map(({ own }) => own)),
      unit: "ms of CPU time, warm",
      ratio: median(pairs.map(({ own, other }) => own / other)),
      ratioTo: baseline ? "the baseline" : "an empty table",
      ...(baseline && { goal: { of: "ratio" as const, atMost: 0.75 } }),
      repetitions,
    };
  });
}
