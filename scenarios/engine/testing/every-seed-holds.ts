import { explainEmptySearch } from "../../../properties/evidence.ts";
import type { RunResult } from "../../../properties/result.ts";
import { counted } from "../../../sim/parts/counted.ts";
import { resolveScenario, type Scenario } from "../scenario.ts";
import { decideSearch, seedOutcome } from "../search-verdict.ts";
import { BrokenPromise, brokenIn } from "./broken-promise.ts";
import { inWeather, type SimulateOptions, simulate } from "./simulate.ts";

export interface SeedOptions extends Omit<SimulateOptions, "seed"> {
  /** How many, from the scenario's first on; or which ones. Default 10. */
  readonly seeds?: number | readonly number[];
  /** How many events shrinking may take; 0: none. Default 5 million, some ten seconds. */
  readonly shrinkBudget?: number;
}

export const usualShrinkBudget = 5_000_000;

/**
 * Every check of a scenario holds on every seed, and what it says must break does on one of them.
 * Throws a `BrokenPromise`, whose message has the least that breaks it and how to see it again; or an
 * Error that says what no seed could show. Gives what the runs came to.
 */
export function everySeedHolds(
  scenario: Scenario,
  options: SeedOptions = {},
): readonly RunResult[] {
  const results = listSeeds(scenario, options).map((seed) =>
    checkSeed(scenario, seed, options, replayOf(scenario, seed, options)),
  );
  refuseWhatShowsNothing(scenario, results);
  return results;
}

/** Runs one seed, and throws a `BrokenPromise` that ends with the `replay` lines if a check fails. */
export function checkSeed(
  source: Scenario,
  seed: number,
  options: SeedOptions,
  replay: readonly string[],
): RunResult {
  const { shrinkBudget: budget = usualShrinkBudget, changes = {} } = options;
  const resolved = resolveScenario(source, { seed, changes });
  const result = simulate(resolved, { ...options, seed });
  const scenario = inWeather(resolved, options);
  const broken = brokenIn(scenario, result);
  if (broken === undefined) return result;
  throw new BrokenPromise({ scenario, seed, changes, result, replay, budget }, broken);
}

export function listSeeds(
  { name, seeds: own }: Scenario,
  { seeds = 10 }: SeedOptions,
): readonly number[] {
  const chosen =
    typeof seeds === "number"
      ? Array.from({ length: seeds }, (_, index) => own.first + index)
      : seeds;
  if (chosen.length > 0) return chosen;
  throw new RangeError(`expected at least one seed for ${name}, got 0`);
}

/** In a test; and from a shell, if it is one of the scenarios that come with the package. */
function replayOf(
  { name }: Scenario,
  seed: number,
  { changes = {}, weather }: SeedOptions,
): readonly string[] {
  const given = [
    `seeds: [${seed}]`,
    ...(Object.keys(changes).length === 0 ? [] : [`changes: ${JSON.stringify(changes)}`]),
    ...(weather === undefined ? [] : [`weather: ${weather}`]),
  ];
  const sets = Object.entries(changes).map(([setting, text]) => ` --set ${setting}=${text}`);
  const faultFlag = weather === undefined ? "" : ` --faults random:${weather}`;
  return [
    `everySeedHolds(scenario, { ${given.join(", ")} })`,
    `npx quorate run ${name} --seed ${seed}${faultFlag}${sets.join("")} (a scenario of quorate's own)`,
  ];
}

/** A check that no run could judge, or a control run that never broke. */
function refuseWhatShowsNothing({ name }: Scenario, results: readonly RunResult[]): void {
  const { evidence, undecided, idle } = decideSearch(results.map(seedOutcome));
  const rows = results.flatMap(({ seed, cases }) =>
    cases.flatMap((each) => each.properties.map((row) => ({ seed, inCase: each.name, row }))),
  );
  const unknown = rows.find(({ row }) => row.expected === "holds" && row.verdict === "unknown");
  if (undecided > 0 && unknown !== undefined) {
    const { seed, inCase, row } = unknown;
    throw new Error(
      `${row.name} is unknown on seed ${seed} of ${name} (${inCase}): ${row.reason}.`,
    );
  }
  const empty = explainEmptySearch(evidence);
  if (empty !== undefined) throw new Error(`The result of ${name} is unknown: ${empty}`);
  const [calm] = idle;
  if (calm === undefined) return;
  throw new Error(
    `${calm.property} (${calm.case}) of ${name} was expected to fail on one of ${counted(results.length, "seed")}, and did not.`,
  );
}
