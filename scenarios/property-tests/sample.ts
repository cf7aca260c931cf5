/** Runs one drawn value of a property test. */

import type { Property } from "../../properties/contracts/property.ts";
import { isSkipped } from "../../sim/faults/schedule.ts";
import { acceptScenario, holds, type Scenario } from "../engine/scenario.ts";
import { type FailedCheck, findFailedCheck } from "../engine/testing/check-failure.ts";
import { formatAsFile } from "../engine/testing/printed-file.ts";
import { rejectFileVariation } from "../engine/testing/unused-input.ts";
import { asObject, asObjectArray, InputError, isObject } from "../inputs/parsing.ts";
import {
  buildDescription,
  descriptionSources,
  formatDescription,
} from "../scenario-file/build-scenario.ts";
import { fillInDuration, lengthenWorkload, startsAlike } from "./duration.ts";
import { type BudgetedRun, runWithinBudget } from "./event-budget.ts";
import { listUnknownChecks, type UnknownCheck } from "./unknown-checks.ts";

export interface SampleRun extends BudgetedRun {
  /** The description that the scenario was built from, if any. */
  readonly source: ReturnType<typeof descriptionSources.get>;
  /** Returns the scenario file that repeats the run, if the scenario came from a description. */
  formatFile(): string | undefined;
}

export type Sample =
  | (SampleRun & { readonly kind: "holds"; readonly longerRuns?: readonly SampleRun[] })
  | (SampleRun & { readonly kind: "over-budget" })
  | (SampleRun & { readonly kind: "empty" | "undecided"; readonly check: UnknownCheck })
  | (SampleRun & {
      readonly kind: "broken";
      readonly failed: FailedCheck;
      readonly hasAddedReadBack?: true;
      readonly isLengthened?: true;
    })
  | (Pick<SampleRun, "formatFile"> & { readonly kind: "invalid"; readonly error: unknown });

/** How many recovery times the repetitions of a run add to its workload. */
const extensions = [1, 4, 16];

/** @param checks the caller's own checks, which every case must pass */
export function runSample(
  value: unknown,
  drawnSeed: number,
  checks: readonly Property[],
  maxEvents?: number,
): Sample {
  const sample = tryToRun(value, drawnSeed, checks, maxEvents);
  if (isScenario(value)) return sample;
  // The run has assembled the cases, but its errors name no key, and it leaves out skipped faults.
  if (sample.kind !== "invalid" && !hasSkippedFault(sample.scenario)) return sample;
  try {
    completeDescription(value, false);
    return sample;
  } catch (error) {
    return { kind: "invalid", error, formatFile: () => formatInvalid(value, drawnSeed, false) };
  }
}

const hasSkippedFault = ({ faults, cases }: Scenario): boolean =>
  cases.some((each) => (each.faults ?? faults).some(isSkipped));

function tryToRun(...[value, drawnSeed, checks, maxEvents]: Parameters<typeof runSample>): Sample {
  let isValid = false;
  try {
    const scenario = isScenario(value) ? value : completeDescription(value, true);
    rejectFileVariation("everyScenarioHolds", scenario);
    isValid = true;
    const source = isScenario(value)
      ? descriptionSources.get(value)
      : { data: asObject(value), options: {} };
    const seed = scenario.file?.seed ?? drawnSeed;
    return decide(runOnce(scenario, seed, checks, maxEvents), (recoveries) => {
      if (source === undefined) return undefined;
      const { data, options } = source;
      const longer = tryToBuild(lengthenWorkload(data, options, scenario, recoveries), options);
      return longer && startsAlike(scenario, longer)
        ? runOnce(longer, seed, [], maxEvents)
        : undefined;
    });
  } catch (error) {
    const formatFile = () =>
      isScenario(value)
        ? formatAsFile(value, value.file?.seed ?? drawnSeed)
        : formatInvalid(value, drawnSeed, isValid);
    return { kind: "invalid", error, formatFile };
  }
}

export const isScenario = (value: unknown): value is Scenario =>
  asObjectArray(asObject(value).cases).some(({ system }) => "deploy" in asObject(system));

function completeDescription(value: unknown, skipsAssembly: boolean): Scenario {
  if (!isObject(value))
    throw new InputError(
      `the drawn value is ${JSON.stringify(value)}: expected a scenario description, such as { systems: "dynamodb" }`,
    );
  const repeats = ["seeds", "vary"].find((key) => value[key] !== undefined);
  if (repeats)
    throw new InputError(
      `${repeats}: a draw is one run: draw these values with an arbitrary, or use everySeedHolds`,
    );
  return buildDescription(fillInDuration(value), {}, skipsAssembly);
}

/** A changed workload can exceed a limit, or contradict another key of the description. */
export function tryToBuild(...input: Parameters<typeof buildDescription>): Scenario | undefined {
  try {
    return buildDescription(...input);
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}

/** @param isValid the error arose in the run, for example in a check */
function formatInvalid(value: unknown, drawnSeed: number, isValid: boolean): string | undefined {
  const purpose = isValid ? undefined : "lists all errors in the description";
  try {
    return isObject(value)
      ? formatDescription(value, value.seed ?? drawnSeed, "", purpose)
      : undefined;
  } catch {
    // The value is not plain data, as the sample's error says.
    return undefined;
  }
}

export function runOnce(
  built: Scenario,
  seed: number,
  checks: readonly Property[],
  maxEvents: number | undefined,
): SampleRun {
  const added = checks.map((check) => ({ ...holds(check), isRequired: true as const }));
  const read = acceptScenario(built);
  const cases = read.cases.map((each) => ({ ...each, expect: [...each.expect, ...added] }));
  const run = runWithinBudget({ ...read, cases }, seed, maxEvents);
  // The command line has no limit of its own.
  const flags = run.overrun && ` --max-events ${run.overrun.budget}`;
  return {
    ...run,
    source: descriptionSources.get(built),
    formatFile: () => formatAsFile(built, seed, flags),
  };
}

/** Takes only the unfinished limits from a longer run, because it changes what the others measure. */
function decide(
  first: SampleRun,
  runLonger: (recoveries: number) => SampleRun | undefined,
): Sample {
  const failed = findFailedCheck(first.scenario, first.result);
  if (failed) return { ...first, kind: "broken", failed };
  if (first.overrun) return { ...first, kind: "over-budget" };
  let unknown = listUnknownChecks(first.scenario, first.result).map((check) => ({
    ...first,
    check,
  }));
  const longerRuns: SampleRun[] = [];
  for (const recoveries of extensions) {
    const unfinished = unknown.filter(({ check }) => check.kind === "unfinished");
    const longer = unfinished.length > 0 && runLonger(recoveries);
    if (!longer) break;
    if (longer.overrun) return { ...longer, kind: "over-budget" };
    longerRuns.push(longer);
    unknown = unknown.filter((each) => !unfinished.includes(each));
    const remaining = listUnknownChecks(longer.scenario, longer.result);
    for (const {
      caseIndex,
      row: { name },
    } of unfinished.map(({ check }) => check)) {
      const row = longer.result.cases[caseIndex]!.properties.find((each) => each.name === name)!;
      if (row.verdict === "broken")
        return {
          ...longer,
          kind: "broken",
          isLengthened: true,
          failed: { chosen: longer.scenario.cases[caseIndex]!, row },
        };
      const check = remaining.find((each) => each.row === row);
      if (check) unknown.push({ ...longer, check });
    }
  }
  const undecided = unknown.find(({ check }) => check.kind !== "empty");
  if (undecided) return { ...undecided, kind: "undecided" };
  return unknown[0] ? { ...unknown[0], kind: "empty" } : { ...first, kind: "holds", longerRuns };
}
