/** Adds faults drawn from the seed to any scenario. See `decideExpectation` for the checks that stay on. */

import type { Case, Scenario } from "../scenario-types.ts";
import { type Change, isRequiredCase } from "./expectation-rule.ts";
import { modifyCase } from "./modified-case.ts";
import { keepCases } from "./own-expectations.ts";

/**
 * Turns on random faults. `intensity` scales the faults, and 1 is the normal level. Control runs,
 * which inject a bug and expect a check to fail, are removed. A seed that draws no fault draws
 * again, even if the scenario's own random faults are a rate.
 */
export function underRandomFaults(scenario: Scenario, intensity: number): Scenario {
  const { isRate: _, ...options } = scenario.randomFaults ?? {};
  return { ...withSoundCases(scenario), randomFaults: { ...options, intensity } };
}

/**
 * Enables random scheduling priorities. `depth` is the number of priority orders in a run. Control
 * runs with an injected bug are removed.
 */
export const withRandomPriorities = (scenario: Scenario, depth: number): Scenario => ({
  ...withSoundCases(scenario),
  priorities: depth,
});

/** The answer describes the scenario's own faults, so it is dropped. */
const withSoundCases = ({ answer: _, ...scenario }: Scenario): Scenario => ({
  ...scenario,
  cases: omitControlRuns(scenario.cases).map((each) => modifyCase(each, "faults")),
});

/** A control run's failure is expected only of the unchanged case, unless it is required. */
export const omitControlRuns = (cases: readonly Case[], change?: Change): readonly Case[] =>
  keepCases(cases, (each) => isRequiredCase(each, change) || !isBrokenOnPurpose(each));

/** True if the case has no injected bug and expects no invariant to fail. */
export const isSound = ({ system, breaksInvariants }: Case): boolean =>
  breaksInvariants === undefined && system.settings.every(({ name }) => name !== "bug");

/** True if the case is a control run: it has an injected bug and expects a check to catch it. */
export const isBrokenOnPurpose = (scenarioCase: Case): boolean =>
  !isSound(scenarioCase) &&
  (scenarioCase.breaksInvariants !== undefined ||
    scenarioCase.modified?.expectedFailure === true ||
    scenarioCase.expect.some(({ expected }) => expected === "broken"));
