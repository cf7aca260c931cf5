import fc from "fast-check";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import type { Scenario } from "../scenario.ts";
import { CheckFailure, findFailedCheck } from "./check-failure.ts";
import { defaultShrinkBudget } from "./every-seed-holds.ts";
import { fileFormatter, formatAsFile } from "./printed-file.ts";
import { simulate } from "./simulate.ts";

export interface GeneratedOptions {
  /** Number of scenarios to generate. Default 50. */
  readonly runs?: number;
  /**
   * The fast-check seed. The default of 1 makes the test deterministic. Pass another seed to try
   * other scenarios.
   */
  readonly seed?: number;
  /** The fast-check path from a failure's replay line, which jumps to the failing scenario. */
  readonly path?: string;
  /** Event budget for shrinking, or 0 to disable it. Default 5 million. */
  readonly shrinkBudget?: number;
}

/**
 * Asserts that no generated scenario fails a check.
 *
 * @throws CheckFailure with the shrunk run and the seed and path that reproduce it
 * @throws Error if every run was inconclusive
 */
export function everyScenarioHolds(
  scenarios: fc.Arbitrary<Scenario>,
  options: GeneratedOptions = {},
): void {
  validateOptions("everyScenarioHolds", options, {
    runs: true,
    seed: true,
    path: true,
    shrinkBudget: true,
  });
  const { runs = 50, seed = 1, path, shrinkBudget: budget = defaultShrinkBudget } = options;
  let conclusiveRuns = 0;
  const property = fc.property(scenarios, runSeeds, (scenario, drawnSeed) => {
    const result = simulate(scenario, { seed: scenario.file?.seed ?? drawnSeed });
    if (result.verdict !== "unknown") conclusiveRuns += 1;
    return findFailedCheck(scenario, result) === undefined;
  });
  // Skip fast-check's shrinking. The failure is shrunk below instead, within an event budget.
  const search = { numRuns: runs, seed, endOnFailure: true, ...(path !== undefined && { path }) };
  let found = fc.check(property, search);
  if (found.counterexample === null) return requireConclusiveRun(conclusiveRuns, runs);
  // Only fast-check can make the printed file smaller.
  if (budget > 0 && fileFormatter in found.counterexample[0])
    found = fc.check(property, { ...search, endOnFailure: false, path: found.counterexamplePath! });
  const { counterexample, counterexamplePath, errorInstance } = found;
  const [scenario, drawnSeed] = counterexample!;
  const runSeed = scenario.file?.seed ?? drawnSeed;
  const result = simulate(scenario, { seed: runSeed });
  const broken = findFailedCheck(scenario, result);
  if (broken === undefined) throw errorInstance;
  const replay = [
    `everyScenarioHolds(scenarios, { seed: ${seed}, path: ${JSON.stringify(counterexamplePath)} })`,
    ...[formatAsFile(scenario, runSeed) ?? []].flat(),
  ];
  const failing = { scenario, seed: runSeed, changes: {}, result, replay, budget };
  throw new CheckFailure(failing, broken);
}

/** Seeds are not shrunk, because a small seed is no simpler than a large one. */
const runSeeds = fc.noShrink(fc.integer({ min: 1, max: 0x7fff_ffff }));

function requireConclusiveRun(conclusiveRuns: number, runs: number): void {
  if (conclusiveRuns > 0) return;
  throw new Error(
    `all ${runs} generated scenarios were inconclusive: expected at least one that exercises its checks`,
  );
}
