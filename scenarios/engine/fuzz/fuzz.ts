import {
  EvidenceTotals,
  explainEmptySearch,
  type SearchEvidence,
  seedEvidence,
} from "../../../properties/evidence.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { BrokenPromise } from "../testing/broken-promise.ts";
import { checkSeed, listSeeds, type SeedOptions } from "../testing/every-seed-holds.ts";
import { type CustomTarget, customGenerator } from "./custom-target.ts";
import { fuzzGenerators } from "./databases.ts";
import { type FuzzGenerator, fuzzScenario } from "./fuzz-scenario.ts";

export interface FuzzOptions extends SeedOptions {
  /** The number of runs, starting at seed 1, or a list of seeds. Default 100. */
  readonly seeds?: number | readonly number[];
  /** A bug to inject. Shorthand for `changes: { bug }`. */
  readonly bug?: string;
}

const optionNames: readonly (keyof FuzzOptions)[] = [
  "seeds",
  "bug",
  "changes",
  "weather",
  "check",
  "maxEvents",
  "shrinkBudget",
];

/**
 * `quorate fuzz` for test suites: the same seed gives the same run. It counts runs instead of time, so
 * a test has the same result on every machine. Returns what was injected and checked.
 *
 * @param target the name of a database, a protocol, a scenario, or a function that draws runs
 * @throws BrokenPromise with the shrunk run if a check fails, and Error if the result is unknown
 */
export function fuzz(target: string | CustomTarget, options: FuzzOptions = {}): SearchEvidence {
  const unknown = Object.keys(options).find((name) => !optionNames.some((each) => each === name));
  if (unknown !== undefined)
    throw new RangeError(`unknown option "${unknown}": expected one of ${optionNames.join(", ")}`);
  const { seeds = 100, bug, ...rest } = options;
  const changes = { ...rest.changes, ...(bug !== undefined && { bug }) };
  const isNamed = typeof target === "string";
  const scenario = isNamed
    ? fuzzScenario(target, findGenerator(target))
    : fuzzScenario(target.name || "custom", customGenerator(target));
  const totals = new EvidenceTotals();
  let undecided: string | undefined;
  for (const seed of listSeeds(scenario, { seeds })) {
    const replay = `fuzz(${isNamed ? `"${target}"` : "target"}, ${JSON.stringify({ ...options, seeds: [seed] })})`;
    try {
      const { cases, verdict, sentence } = checkSeed(scenario, seed, { ...rest, changes }, [
        replay,
      ]);
      if (verdict === "unknown") undecided ??= `on seed ${seed}, ${sentence}`;
      totals.add(seedEvidence(cases));
    } catch (error) {
      if (error instanceof BrokenPromise) throw error;
      throw new Error(
        `Seed ${seed} of ${scenario.name} threw ${String(error)}\nreplay: ${replay}`,
        { cause: error },
      );
    }
  }
  const evidence = totals.summarize();
  undecided ??= explainEmptySearch(evidence);
  if (undecided !== undefined)
    throw new Error(`The result of ${scenario.name} is unknown: ${undecided}`);
  return evidence;
}

function findGenerator(name: string): FuzzGenerator {
  const generator = fuzzGenerators.get(name);
  if (generator !== undefined) return generator;
  throw new RangeError(`unknown system "${name}"${didYouMean(name, [...fuzzGenerators.keys()])}`);
}
