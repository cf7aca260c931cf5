/** Gives the property tests their files, threads and default seed. */

import type { Arbitrary } from "../../properties/generators/arbitrary.ts";
import type { SimulationResult } from "../../properties/results/run-result.ts";
import type { Scenario } from "../../scenarios/engine/scenario.ts";
import {
  type SeedOptions,
  everySeedHolds as testSeeds,
} from "../../scenarios/engine/testing/every-seed-holds.ts";
import { everyScenarioHolds as testDraws } from "../../scenarios/property-tests/every-scenario-holds.ts";
import type { GeneratedOptions } from "../../scenarios/property-tests/generated-options.ts";
import type { DrawnDescription } from "../../scenarios/scenario-file/schema/description-type.ts";
import { countCores, startThreads } from "./draw-threads.ts";
import { openPage } from "./page-files.ts";

/**
 * Asserts that every drawn scenario meets its `expect` and its systems' guarantees. A description has
 * the keys of a scenario file, and gets a `seed` and a `duration` if it has none. A pass that the
 * system does not guarantee is repeated with `readBack`, and prints a line if it still passes.
 *
 * @throws CheckFailure with the shrunk scenario file, and the seed and path that reproduce it
 * @throws InputError with the same details for an invalid description
 * @throws Error if a run may hide a failure or exceeds `maxEvents`, or if the runs tested nothing
 */
export function everyScenarioHolds(
  scenarios: Arbitrary<Scenario | DrawnDescription>,
  options: GeneratedOptions = {},
): void {
  testDraws(scenarios, options, { openPage, readSeed, countCores, startThreads });
}

/** A workflow sets a variable to the empty string if its value is missing. */
function readSeed(): number | undefined {
  const text = process.env.PROPERTY_SEED?.trim();
  if (!text) return undefined;
  if (Number.isFinite(Number(text))) return Number(text);
  throw new RangeError(`invalid PROPERTY_SEED ${JSON.stringify(text)}: expected a number`);
}

/**
 * Asserts that every check of a scenario passes on every seed, and that each expected failure
 * occurs on at least one. It runs every combination of a file's `vary`, and returns all results.
 *
 * @throws CheckFailure with the minimal failing run and replay instructions
 * @throws Error if the verdict is unknown or an expected failure never occurred
 */
export function everySeedHolds(
  scenario: Scenario,
  options: SeedOptions = {},
): readonly SimulationResult[] {
  return testSeeds(scenario, options, openPage);
}
