import type {
  CaseResult,
  PropertyResult,
  RunResult,
} from "../../../properties/results/run-result.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import { type Load, openLoop, type Workload } from "../../../sim/client/workload/workload.ts";
import type { FaultInterval } from "../../../sim/faults/fault-interval.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { type RunOptions, runScenario } from "../run.ts";
import { scenario, type Topology } from "../scenario.ts";
import { type FuzzGenerator, type FuzzRun, fuzzScenario } from "./fuzz-scenario.ts";

/** Runs a system on three machines with exactly the given faults, and checks its guarantees. */
export function runExplicit(
  {
    system,
    expect = [],
    ...run
  }: Pick<FuzzRun, "system" | "workload"> & Partial<Omit<FuzzRun, "randomFaults">>,
  seed = 1,
): CaseResult {
  const explicit = scenario({
    name: "explicit-run",
    question: "Do the guarantees hold?",
    source: "regression test",
    claims: [],
    seeds: { first: 1, count: 1 },
    topology: createTopology(1, 1, 1),
    faults: [],
    duration: seconds(2),
    settle: seconds(4),
    finalReads: seconds(1),
    ...run,
    cases: [{ system, expect }],
  });
  return runScenario(explicit, {
    seed,
    mode: "fast",
    record: false,
    maxEvents: 100_000,
  }).recording.result.cases[0]!;
}

export const createTopology = (...sizes: readonly number[]): Topology => ({
  zones: sizes.map((machines, index) => ({ name: "abc"[index]!, machines, clients: 1 })),
  withinZone: lognormal({ median: ms(0.25), p99: ms(1) }),
  acrossZones: lognormal({ median: ms(1), p99: ms(8) }),
});

export const createWorkload = (
  mix: Partial<Mix>,
  load: Partial<Load> = {},
  perSecond = 100,
): Workload =>
  openLoop({
    arrivals: poisson({ perSecond }),
    mix,
    keys: uniformKeys({ keys: 4 }),
    reads: "strong",
    ...load,
  });

export const between = (from: number, until: number): FaultInterval => ({
  from: ms(from),
  until: ms(until),
});

/** The checks that are broken or unknown. */
export const listFailures = ({ properties }: CaseResult): readonly string[] =>
  properties.filter(({ verdict }) => verdict !== "holds").map(({ name }) => name);

export const findCheck = ({ properties }: CaseResult, name: string): PropertyResult | undefined =>
  properties.find((each) => each.name === name);

export function findFirstFailure(
  generator: FuzzGenerator,
  seeds: number,
  settings: RunOptions["settings"] = {},
): Pick<RunResult, "seed" | "verdict" | "sentence"> | undefined {
  const generated = fuzzScenario("test", generator);
  for (let seed = 1; seed <= seeds; seed += 1) {
    const { verdict, sentence } = runScenario(generated, {
      seed,
      settings,
      mode: "fast",
      record: false,
    }).recording.result;
    if (verdict !== "holds") return { seed, verdict, sentence };
  }
  return undefined;
}
