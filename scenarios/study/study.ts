import type { Study, Variant, Variation } from "../../properties/results/study-result.ts";
import type { Verdict } from "../../properties/results/verdict.ts";
import { type StudyResult, sampleInBaseUnits } from "../../properties/study/base-units.ts";
import { StudyCollector } from "../../properties/study/collector.ts";
import { sampleCases } from "../../properties/study/sample.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import { editScenario } from "../engine/overrides/edit-scenario.ts";
import { removeFaults } from "../engine/overrides/fault-replacement.ts";
import { mergeIdenticalCases } from "../engine/overrides/merge-cases.ts";
import {
  formatValues,
  getFileVariation,
  listVariants,
  validateValues,
} from "../engine/overrides/variants.ts";
import { acceptScenario, mapScenario, type Scenario } from "../engine/scenario.ts";
import { SeedSearch, warnOfUnchecked } from "../engine/testing/seed-search.ts";
import {
  applyRandomFaultOption,
  collectSettings,
  type SimulateOptions,
  simulateQuietly,
  simulationKeys,
} from "../engine/testing/simulate.ts";
import { InputError, isObject } from "../inputs/parsing.ts";
import { validatePoint } from "./validate-point.ts";

export interface StudyOptions extends Omit<SimulateOptions, "seed"> {
  /**
   * The values to try for each setting, or for each path in a scenario from `parseScenario` or
   * `buildScenario`, such as { "faults.0.for": ["5s", "20s"] }. It adds to the file's `vary`.
   */
  readonly vary?: Readonly<Record<string, readonly (string | number | boolean | object)[]>>;
  /** The number of seeds, or a list of seeds. Defaults to the file's `seeds`, or else 20. */
  readonly seeds?: number | readonly number[];
  /** Adds the same runs without faults. */
  readonly baseline?: boolean;
  /** Called after each run. The study waits for a promise that it returns. */
  readonly onProgress?: (done: number, total: number) => unknown;
}

/**
 * Runs every combination of values with the same seeds, and returns the distribution of each metric.
 * A failed check does not throw, but shows in `verdict`.
 *
 * @throws RangeError before the first run if any combination is invalid
 */
export async function study(
  scenario: Scenario,
  options: StudyOptions = {},
): Promise<StudyResult & { readonly verdict: Verdict }> {
  return await runStudy(scenario, options, sampleInBaseUnits);
}

/** By default, keeps each metric in its own unit, as the commands and their pages do. */
export async function runStudy(
  scenario: Scenario,
  options: StudyOptions,
  sample: typeof sampleInBaseUnits = sampleCases,
): Promise<Study & { readonly verdict: Verdict }> {
  validateOptions("study", options, {
    vary: true,
    seeds: true,
    baseline: true,
    onProgress: true,
    ...simulationKeys,
  });
  const {
    seeds = scenario.file?.hasSeeds ? scenario.seeds.count : 20,
    check = false,
    maxEvents,
  } = options;
  if (typeof seeds !== "number" && !(Array.isArray(seeds) && new Set(seeds).size === seeds.length))
    throw new RangeError("invalid seeds for study(): expected a count or a list of distinct seeds");
  const search = new SeedSearch(scenario, seeds);
  const vary = {
    ...getFileVariation(scenario.file, collectSettings(options)),
    ...toVariation(options.vary ?? {}),
  };
  validateValues(vary);
  const points = [];
  for (const variant of listVariants(vary, options.baseline))
    points.push(await preparePoint(scenario, variant, options));
  if (options.baseline && !points.some(({ hasFaults }) => hasFaults))
    throw new RangeError(`a baseline removes the faults, but ${scenario.name} has none`);
  const collector = new StudyCollector(vary);
  let done = 0;
  for (const { variant, changed, settings } of points) {
    search.unused.addScenario(changed);
    const runOptions = { settings, check, ...(maxEvents !== undefined && { maxEvents }) };
    for (const result of search.run(
      (seed) => simulateQuietly(changed, { seed, ...runOptions }),
      variant,
    )) {
      collector.add({
        ...variant,
        scenario: scenario.name,
        seed: result.seed,
        cases: sample(result),
      });
      done += 1;
      await options.onProgress?.(done, points.length * search.seeds.length);
    }
  }
  const { verdict, evidence } = search.totals.decide();
  search.unused.warn(scenario.name);
  warnOfUnchecked(scenario.name, evidence);
  return { ...collector.finish(), verdict };
}

function toVariation(vary: NonNullable<StudyOptions["vary"]>): Variation {
  if (!isObject(vary) || !Object.values(vary).every(Array.isArray))
    throw new RangeError(
      'invalid vary for study(): expected lists such as { leaderLease: ["1s", "2s"] }',
    );
  const toText = (value: unknown = "") =>
    typeof value === "string" ? value : JSON.stringify(value);
  return Object.fromEntries(
    Object.entries(vary).map(([name, values]) => [name, values.map(toText)]),
  );
}

async function preparePoint(scenario: Scenario, variant: Variant, options: StudyOptions) {
  const fixed = collectSettings(options);
  const settings = { ...fixed, ...variant.values };
  try {
    const changed = mapScenario(acceptScenario(await editScenario(scenario, settings)), (each) =>
      mergeIdenticalCases(
        variant.baseline ? removeFaults(each) : applyRandomFaultOption(each, options),
        settings,
      ),
    );
    return { variant, changed, settings, hasFaults: validatePoint(changed, fixed, variant.values) };
  } catch (error) {
    const values = formatValues(settings);
    if (values === "" || !(error instanceof RangeError || error instanceof InputError)) throw error;
    throw new RangeError(`with ${values}: ${error.message}`, { cause: error });
  }
}
