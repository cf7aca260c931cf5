import type { SearchEvidence } from "../../properties/outcome/evidence.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { didYouMean } from "../../sim/parts/text/nearest.ts";
import { type CustomTarget, customGenerator } from "../engine/fuzz/custom-target.ts";
import { type FuzzGenerator, fuzzScenario } from "../engine/fuzz/fuzz-scenario.ts";
import { acceptScenario } from "../engine/scenario.ts";
import { CheckFailure } from "../engine/testing/check-failure.ts";
import { checkSeed, type SeedOptions, seedKeys } from "../engine/testing/every-seed-holds.ts";
import { SeedSearch } from "../engine/testing/seed-search.ts";
import { rejectFileVariation } from "../engine/testing/unused-input.ts";
import { fuzzGenerators } from "../systems/registry/fuzz-generators.ts";

export interface FuzzOptions extends Omit<SeedOptions, "page" | "title"> {
  /** The number of runs, starting at seed 1, or a list of seeds. Default 100. */
  readonly seeds?: number | readonly number[];
}

/**
 * `quorate fuzz` for test suites: the same seed gives the same run. It counts runs instead of time, so
 * a test has the same result on every machine. Returns what was injected and checked.
 *
 * @param target the name of a database, a protocol, a scenario, or a function that draws runs
 * @throws CheckFailure with the shrunk run if a check fails, and Error if the result is unknown
 */
export function fuzz(target: string | CustomTarget, options: FuzzOptions = {}): SearchEvidence {
  validateOptions("fuzz", options, seedKeys);
  const { seeds = 100 } = options;
  const isNamed = typeof target === "string";
  const scenario = isNamed
    ? fuzzScenario(target, findGenerator(target))
    : fuzzScenario(
        target.name || "custom",
        customGenerator("cases" in target ? acceptScenario(target) : target),
      );
  const search = new SeedSearch(scenario, seeds);
  if (!isNamed && "cases" in target) {
    rejectFileVariation("fuzz", target, options.settings ?? {});
    search.unused.addScenario(target);
  }
  const runs = search.run((seed) => {
    const replay = `fuzz(${isNamed ? `"${target}"` : "target"}, ${JSON.stringify({ ...options, seeds: [seed] })})`;
    try {
      return checkSeed(scenario, seed, options, [replay]);
    } catch (error) {
      if (error instanceof CheckFailure) throw error;
      throw new Error(
        `Seed ${seed} of ${scenario.name} threw ${String(error)}\nreplay: ${replay}`,
        { cause: error },
      );
    }
  });
  for (const _ of runs);
  return search.requireConclusive();
}

function findGenerator(name: string): FuzzGenerator {
  const generator = fuzzGenerators.get(name);
  if (generator !== undefined) return generator;
  throw new RangeError(`unknown system "${name}"${didYouMean(name, [...fuzzGenerators.keys()])}`);
}
