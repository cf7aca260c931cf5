import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { ExecutionContext } from "ava";
import * as q from "../../api/index.ts";
import { traceScenario } from "../../scenarios/engine/runner/record/trace-printer.ts";

type Files = Readonly<Record<string, string>>;

/** Writes the files to a temporary folder, and returns the role that runs the first. */
export function writeProgram(
  t: ExecutionContext,
  files: Files | string,
  getOptions?: (folder: string) => q.ProgramOptions,
): q.ProgramRole<never> {
  const directory = mkdtempSync(join(tmpdir(), "quorate-program-"));
  t.teardown(() => rmSync(directory, { recursive: true }));
  const entries = Object.entries(typeof files === "string" ? { "node.mjs": files } : files);
  for (const [name, text] of entries) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return q.program(join(directory, entries[0]![0]), getOptions?.(directory));
}

/** Runs one node in each of `zones`, whose disks take 1 ms to flush. */
export function createScenario(
  node: q.ProgramRole<never>,
  { zones = "a", ...input }: Partial<q.ScenarioInput> & { readonly zones?: string } = {},
  spec: Partial<q.Protocol<Record<never, never>>> = {},
  expect: readonly q.Expectation[] = [],
): q.Scenario {
  const flush = { kind: "constant", value: q.ms(1) } as const;
  const system = q.protocol({
    name: "program",
    deploy(plan) {
      const deployment = node.deploy(plan);
      return { ...deployment, machines: deployment.machines.map((each) => ({ ...each, flush })) };
    },
    ...spec,
  });
  return q.scenario({
    name: "program",
    question: "What does the program do?",
    topology: { zones: [...zones].map((name) => ({ name, machines: 1, clients: 1 })), ...q.region },
    workload: q.openLoop({
      arrivals: q.poisson({ perSecond: 20 }),
      writes: 0.5,
      reads: "strong",
      keys: q.uniformKeys({ keys: 2 }),
    }),
    faults: [],
    duration: q.seconds(1),
    cases: [{ system, expect }],
    ...input,
  });
}

/** Returns what the nodes print, as the trace shows it. */
export function readConsole(scenario: q.Scenario, seed = 1): string[] {
  const lines: string[] = [];
  traceScenario(scenario, { seed, changes: {}, until: scenario.duration }, (line) => {
    lines.push(...(/^\s+console: (.*)$/.exec(line)?.slice(1) ?? []));
  });
  return lines;
}

export const findFailure = (scenario: q.Scenario, options: q.SimulateOptions = {}) =>
  q.simulate(scenario, options).cases[0]!.properties.find(({ verdict }) => verdict === "broken");
