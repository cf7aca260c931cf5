/** Adds faults drawn from the seed to any scenario. See `modifyCase` for the checks that stay on. */

import type { Case, Scenario } from "../scenario.ts";
import { modifyCase } from "./modified-case.ts";

/** `intensity`: how much worse than usual (1). Control runs with a bug are left out. */
export const underRandomFaults = (scenario: Scenario, intensity: number): Scenario => ({
  ...withSoundCases(scenario),
  swarm: { ...scenario.swarm, intensity },
});

/** `depth`: how many orders of urgency a run sees. Control runs with a bug are left out. */
export const byPriorities = (scenario: Scenario, depth: number): Scenario => ({
  ...withSoundCases(scenario),
  priorities: depth,
});

const withSoundCases = (scenario: Scenario): Scenario => ({
  ...scenario,
  cases: scenario.cases
    .filter((chosen) => !isBrokenOnPurpose(chosen))
    .map((chosen) => modifyCase(chosen, "faults")),
});

export const isSound = ({ system, breaksInvariants }: Case): boolean =>
  breaksInvariants === undefined && system.settings.every(({ name }) => name !== "bug");

/** A control run that has an injected bug and expects a check to catch it. */
export const isBrokenOnPurpose = (chosen: Case): boolean =>
  !isSound(chosen) &&
  (chosen.breaksInvariants !== undefined ||
    chosen.modified?.expectedFailure === true ||
    chosen.expect.some(({ expected }) => expected === "broken"));
