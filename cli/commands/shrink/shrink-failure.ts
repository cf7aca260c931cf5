import { underFaults } from "../../../scenarios/engine/guided-search/guide.ts";
import { resolveScenario, type Scenario } from "../../../scenarios/engine/scenario.ts";
import { describeScript } from "../../../scenarios/engine/shrinking/script-text.ts";
import { type Shrunk, shrink } from "../../../scenarios/engine/shrinking/shrink.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { printable } from "../../terminal/printable.ts";
import type { SharedOptions } from "../sweep/plan.ts";
import { caseNamed } from "./replay-scenario.ts";
import { type ScenarioFile, scenarioFile, scriptOf } from "./scenario-file.ts";

/** A check that broke, and where. */
export interface Breakage {
  readonly seed: number;
  readonly case: string;
  readonly property: string;
  /** Virtual time, µs. */
  readonly at: number;
  /** The faults that guided search chose. */
  readonly faults?: readonly FaultSpec[];
}

/** How many events the trials for one failure may have. */
export const usualBudget = 20_000_000;

/** The failure with as little as possible around it; undefined where that cannot be written down. */
export function shrinkFailure(
  scenario: Scenario,
  options: SharedOptions,
  { seed, at, property, case: name, faults }: Breakage,
  budget: number,
): ScenarioFile | undefined {
  const { changes } = options;
  const drawn = scenarioAsked(resolveScenario(scenario, { seed, changes }), options);
  const asked = faults === undefined ? drawn : underFaults(drawn, faults);
  const chosen = caseNamed(asked, { case: name, seed, changes });
  const shrunk: Shrunk | undefined = shrink(
    { scenario: asked, chosen, property, seed, changes },
    at,
    budget,
  );
  return shrunk && scenarioFile({ ...options, scenario: scenario.name, seed }, shrunk);
}

export function shrunkText(file: ScenarioFile): string {
  const { faults, breaks, shrunkFrom } = file;
  const lines = [
    ...describeScript(scriptOf(file), shrunkFrom, (index) => faults[index]!.necessary),
    `  ${breaks.property} fails: ${breaks.reason}`,
    ...(file.failsWithoutBug ? ["The check also fails without the injected bug."] : []),
    ...(file.isUnfinished
      ? ["Shrinking reached its event limit, so a smaller run may exist."]
      : []),
  ];
  return lines.map((line) => `${printable(line)}\n`).join("");
}
