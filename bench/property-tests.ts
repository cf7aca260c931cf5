/** Measures the README's property test as a whole process. */

import { pathToFileURL } from "node:url";
import { type Benchmark, scaled } from "./benchmark.ts";
import { median } from "./measure.ts";
import { measureInEmptyFolder, program } from "./process-usage.ts";

const throughProperty = (runs: number, options = {}) =>
  `everyScenarioHolds(crashes, ${JSON.stringify({ runs, ...options })});`;

/** Draws the same values as `everyScenarioHolds`, and adds the same seeds and durations. */
const throughSimulate = (runs: number) => `
const seeds = fc.noShrink(fc.integer({ min: 1, max: 0x7fff_ffff }));
const holds = (keys, seed) => {
  const duration = Math.ceil(10 + parseInt(keys.faults[0].at) / 1_000) + "s";
  return simulate(buildScenario({ ...keys, duration, seed })).verdict === "holds";
};
await fc.assert(fc.property(crashes, seeds, holds), { numRuns: ${runs}, seed: 1 });`;

/** False: two faults in a row stop writes for longer. */
const throughShrinking = (runs: number) => `
const ms = (max) => fc.integer({ min: 0, max }).map((n) => n + "ms");
const role = fc.constantFrom("leader", "follower-1", "follower-2");
const kinds = ["crash", "pause", "isolate"];
const fault = fc.oneof(...kinds.map((kind) => fc.record({ at: ms(5_000), for: ms(4_000), [kind]: role })));
const scenarios = fc.array(fault, { minLength: 1, maxLength: 3 }).map((faults) => ({
  systems: "dynamodb", faults, workload: { rate: 20, writes: 1 }, expect: { maxOutage: "4s" },
}));
try {
  everyScenarioHolds(scenarios, { runs: ${runs} });
} catch (error) {
  if (error.name !== "CheckFailure") throw error;
}`;

const throughOneRun = `simulate(buildScenario({ systems: "dynamodb", duration: "1s", seed: 1 }));`;

const measure = (...input: Parameters<typeof runProperty>): number => runProperty(...input).cpuMs;

function runProperty(cli: string, body: string, table?: object) {
  const source = `import * as fc from "${import.meta.resolve("fast-check")}";
import { buildScenario, everyScenarioHolds, simulate } from "${new URL("../api/index.js", pathToFileURL(cli))}";
const crashes = fc.nat(5_000).map((at) => ({
  systems: "dynamodb",
  table: ${JSON.stringify(table)},
  faults: [{ at: at + "ms", crash: "leader" }],
  expect: { maxOutage: "4s" },
}));
${body}`;
  return measureInEmptyFolder(["--input-type=module", "--eval", source]);
}

export const propertyTests: Benchmark = {
  name: "property-tests",
  about: "the README's property through everyScenarioHolds",
  run(effort) {
    const { repetitions, baseline } = effort;
    const runs = scaled(100, effort);
    const rounds = Array.from({ length: repetitions }, () => ({
      property: measure(program, throughProperty(runs)),
      direct: measure(baseline ?? program, throughSimulate(runs)),
      // A description with a table has other defaults, such as four times the rate.
      unindexed: measure(program, throughProperty(runs), { partitionKey: "pk" }),
      indexed: measure(program, throughProperty(runs), { indexes: [{ partitionKey: "state" }] }),
    }));
    const compareWithBaseline = (name: string, body: string, atMost: number) => {
      // The first start writes the code cache.
      measure(program, throughOneRun);
      const pairs = Array.from({ length: repetitions }, () => ({
        own: measure(program, body),
        earlier: baseline === undefined ? undefined : measure(baseline, body),
      }));
      return {
        name,
        value: median(pairs.map(({ own }) => own)),
        unit: "ms of CPU time",
        ...(baseline && {
          ratio: median(pairs.map(({ own, earlier }) => own / earlier!)),
          ratioTo: "the baseline",
          goal: { of: "ratio" as const, atMost },
        }),
        repetitions,
      };
    };
    type Name = keyof (typeof rounds)[number];
    const compare = (own: Name, other: Name, atMost: number) => ({
      value: median(rounds.map((round) => round[own])),
      unit: "ms of CPU time",
      ratio: median(rounds.map((round) => round[own] / round[other])),
      goal: { of: "ratio" as const, atMost },
      repetitions,
    });
    return [
      {
        name: `${runs} runs`,
        ...compare("property", "direct", 1),
        ratioTo: `\`simulate\`${baseline ? " of the baseline" : ""}`,
      },
      {
        name: `${runs} runs with a GSI`,
        ...compare("indexed", "unindexed", 2),
        ratioTo: "the same table without it",
        notes: [`${compare("indexed", "property", 2).ratio.toFixed(2)} × no \`table\``],
      },
      compareWithBaseline(
        "a false property, with shrinking",
        throughShrinking(scaled(40, effort)),
        0.5,
      ),
      compareWithBaseline(`${runs} runs, against the baseline`, throughProperty(runs), 1.05),
      compareWithBaseline("the second start of one small run", throughOneRun, 0.85),
    ];
  },
};

export const longProperty: Benchmark = {
  name: "long-property",
  about: "400 draws of the README's property, with jobs and with page",
  slow: true,
  run(effort) {
    const { repetitions, baseline } = effort;
    const run = (cli: string, options?: object) =>
      runProperty(cli, throughProperty(scaled(400, effort), options));
    const rounds = Array.from({ length: repetitions }, () => ({
      plain: run(program),
      parallel: run(program, { jobs: 2 }),
      reported: run(program, { page: "page.html" }),
      earlier: baseline === undefined ? undefined : run(baseline),
    }));
    type Name = keyof (typeof rounds)[number];
    const compare = (own: Name, other: Name, time: "cpuMs" | "wallMs", atMost: number) => ({
      value: median(rounds.map((round) => round[own]![time])),
      unit: `ms of ${time === "cpuMs" ? "CPU" : "wall"} time`,
      ratio: median(rounds.map((round) => round[own]![time] / round[other]![time])),
      ratioTo: other === "plain" ? "no options" : "the baseline",
      goal: { of: "ratio" as const, atMost },
      repetitions,
    });
    return [
      { name: "jobs: 2", ...compare("parallel", "plain", "wallMs", 0.65) },
      { name: "page", ...compare("reported", "plain", "cpuMs", 1.1) },
      ...(baseline ? [{ name: "no options", ...compare("plain", "earlier", "cpuMs", 1.05) }] : []),
    ];
  },
};
