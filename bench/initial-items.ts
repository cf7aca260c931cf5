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

interface Variant {
  readonly cli: string;
  readonly workload: object;
}

/**
 * Returns each variant's best CPU time for a warm run of 50 requests, in ms. They take turns in one
 * process, because the speed of a shared machine changes within seconds.
 */
function measureWarmRuns(system: string, variants: readonly Variant[], runs: number): number[] {
  const inputs = variants.map(({ cli, workload }) => ({
    library: new URL("../api/index.js", pathToFileURL(cli)),
    description: { systems: system, table: {}, workload, duration: "2s" },
  }));
  const source = `const inputs = ${JSON.stringify(inputs)};
const best = inputs.map(() => Infinity);
for (let seed = 0; seed < ${runs}; seed += 1)
  for (const [index, { library, description }] of inputs.entries()) {
    const { buildScenario, simulate } = await import(library);
    const before = process.threadCpuUsage();
    simulate(buildScenario({ ...description, seed }));
    const { user, system } = process.threadCpuUsage(before);
    best[index] = Math.min(best[index], (user + system) / 1_000);
  }
console.log(JSON.stringify(best));`;
  return JSON.parse(measureInEmptyFolder(["--input-type=module", "--eval", source]).stdout);
}

export function measureInitialItems(effort: Effort): readonly BenchmarkResult[] {
  const { repetitions, baseline } = effort;
  const workload = { rate: 25, keys: scaled(10_000, effort) };
  const variants = [
    { cli: program, workload },
    baseline ? { cli: baseline, workload } : { cli: program, workload: { ...workload, items: 0 } },
  ];
  return systems.map((system) => {
    const pairs = Array.from({ length: repetitions }, () =>
      measureWarmRuns(system, variants, scaled(20, effort)),
    );
    return {
      name: `50 requests and 10,000 items on ${system}`,
      value: median(pairs.map(([own]) => own!)),
      unit: "ms of CPU time, warm",
      ratio: median(pairs.map(([own, other]) => own! / other!)),
      ratioTo: baseline ? "the baseline" : "an empty table",
      ...(baseline && { goal: { of: "ratio" as const, atMost: 0.75 } }),
      repetitions,
    };
  });
}
