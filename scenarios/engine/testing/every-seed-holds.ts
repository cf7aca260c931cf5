import type { SimulationResult } from "../../../properties/results/run-result.ts";
import type { Variant } from "../../../properties/results/study-result.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/settings/options.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { syncFileEditors } from "../overrides/edit-scenario.ts";
import { isOwn } from "../overrides/own-expectations.ts";
import { applySetupRule } from "../overrides/setup-rule.ts";
import {
  getFileVariation,
  listVariants,
  rejectVariation,
  selectPaths,
} from "../overrides/variants.ts";
import { acceptScenario, resolveScenario, type Scenario } from "../scenario.ts";
import { CheckFailure, findFailedCheck } from "./check-failure.ts";
import { withShortStack } from "./error-stack.ts";
import { formatAsFile } from "./printed-file.ts";
import { type OpenPage, type PropertyPageOptions, pageKeys } from "./property-log.ts";
import { type CheckedSeed, SeedLog, type SeedPoint } from "./seed-log.ts";
import { listWarnings, SeedSearch } from "./seed-search.ts";
import {
  applyRandomFaultOption,
  collectSettings,
  recordRun,
  type SimulateOptions,
  simulateQuietly,
  simulationKeys,
} from "./simulate.ts";

export interface SeedOptions extends Omit<SimulateOptions, "seed">, PropertyPageOptions {
  /**
   * The number of seeds, starting at the scenario's first, or a list of seeds. Defaults to the
   * `seeds` or `seed` of a scenario file, or else to 10 seeds.
   */
  readonly seeds?: number | readonly number[];
  /** Event budget for shrinking, or 0 to disable it. Default 5 million. */
  readonly shrinkBudget?: number;
}

export const seedKeys: OptionKeys<Omit<SeedOptions, keyof PropertyPageOptions>> = {
  seeds: true,
  ...simulationKeys,
  shrinkBudget: true,
};

export const defaultShrinkBudget = 5_000_000;

export function validateShrinkBudget(budget: unknown = 0): void {
  if (typeof budget === "number" && budget >= 0) return;
  const text = typeof budget === "number" ? budget : JSON.stringify(budget);
  throw new RangeError(`invalid shrinkBudget ${text}: expected a number of events, or 0`);
}

/** api/property-tests/property-tests.ts documents it, and supplies `openPage`. */
export function everySeedHolds(
  scenario: Scenario,
  given: SeedOptions = {},
  openPage?: OpenPage,
): readonly SimulationResult[] {
  return withShortStack(() => {
    validateOptions("everySeedHolds", given, { ...seedKeys, ...pageKeys });
    const { page: _, title: __, ...options } = given;
    const accepted = acceptScenario(scenario);
    const search = new SeedSearch(accepted, options.seeds ?? getDefaultSeeds(accepted));
    const points = listPoints(scenario, accepted, options);
    const write = openPage?.(given);
    const log = write && new SeedLog(points, (seed, own) => formatReplay(scenario, seed, own));
    const test = () => {
      const results = points.flatMap((point) => {
        const runSeed = (seed: number) => {
          const { lines } = formatReplay(scenario, seed, point.options);
          return checkSeed(point.scenario, seed, point.options, lines, log?.watch(point));
        };
        search.unused.addScenario(point.scenario);
        return [...search.run(runSeed, point.variant)];
      });
      const evidence = search.requireConclusive();
      log?.runs.notes.push(...listWarnings(search.unused, evidence));
      return results;
    };
    return log ? log.runs.report(write, test) : test();
  });
}

const getDefaultSeeds = ({ file, seeds }: Scenario): number | readonly number[] =>
  file?.hasSeeds ? seeds.count : file?.seed === undefined ? 10 : [file.seed];

/** Lists the combinations of a file's `vary`. All are built first, so that an invalid one fails early. */
function listPoints(
  scenario: Scenario,
  accepted: Scenario,
  options: SeedOptions,
): readonly SeedPoint<SeedOptions>[] {
  const { bug: _, ...rest } = options;
  const fixed = collectSettings(options);
  const edit = syncFileEditors.get(scenario);
  const variants = listVariants(getFileVariation(scenario.file, fixed));
  const listEdits = ({ values }: Variant) => selectPaths({ ...fixed, ...values }, scenario.file);
  const hasEdits = Object.keys(listEdits(variants[0]!)).length > 0;
  if (hasEdits && edit === undefined) {
    const advice = "a path works only in a scenario as buildScenario or parseScenario returned it";
    rejectVariation(scenario.file, fixed, "everySeedHolds", () => advice);
    return [{ scenario: accepted, options, variant: undefined }];
  }
  return variants.map((variant) => ({
    scenario: hasEdits ? edit!(listEdits(variant)) : accepted,
    options: { ...rest, settings: { ...fixed, ...variant.values } },
    variant: variants.length > 1 ? variant : undefined,
  }));
}

/** Runs one seed, and throws a `CheckFailure` that ends with the `replay` lines if a check fails. */
export function checkSeed(
  source: Scenario,
  seed: number,
  options: SeedOptions,
  replay: readonly string[],
  onRun?: (run: CheckedSeed) => void,
): SimulationResult {
  const { shrinkBudget: budget = defaultShrinkBudget, seeds: _, ...runOptions } = options;
  validateShrinkBudget(budget);
  const changes = collectSettings(options);
  const resolved = applySetupRule(resolveScenario(source, { seed, changes }), changes);
  const result = simulateQuietly(resolved, { ...runOptions, seed });
  const scenario = applyRandomFaultOption(resolved, options);
  const failedCheck = findFailedCheck(scenario, result);
  onRun?.({
    scenario,
    result,
    hasFailed: failedCheck !== undefined,
    record: (call) => recordRun(resolved, { ...runOptions, seed }, call),
  });
  if (failedCheck === undefined) return result;
  throw new CheckFailure({ scenario, seed, changes, result, replay, budget }, failedCheck);
}

/** The replay lines are one for a test, and a shell command or a scenario file. */
function formatReplay(scenario: Scenario, seed: number, options: SeedOptions) {
  const { randomFaults } = options;
  const changes = collectSettings(options);
  const { bug, ...settings } = changes;
  const optionTexts = [
    `seeds: [${seed}]`,
    ...(Object.keys(settings).length === 0 ? [] : [`settings: ${JSON.stringify(settings)}`]),
    ...(bug === undefined ? [] : [`bug: ${JSON.stringify(bug)}`]),
    ...(randomFaults === undefined ? [] : [`randomFaults: ${randomFaults}`]),
  ];
  const setFlags = Object.entries(changes).map(
    ([setting, text]) => ` --set ${shellQuote(`${setting}=${text}`)}`,
  );
  const faultFlag = randomFaults === undefined ? "" : ` --faults random:${randomFaults}`;
  const flags = faultFlag + setFlags.join("");
  const command = `npx quorate run ${scenario.name} --seed ${seed}${flags} (built-in scenarios only)`;
  const call = `everySeedHolds(scenario, { ${optionTexts.join(", ")} })`;
  const file = formatAsFile(scenario, seed, flags) ?? "";
  // The name of a spread would run the built-in scenario, without the user's expectations.
  const isSpread = scenario.topic && scenario.cases.some(({ expect }) => expect.some(isOwn));
  const lines = file || isSpread || scenario.file?.content ? [call + file] : [call, command];
  return { call, file: file || undefined, lines };
}
