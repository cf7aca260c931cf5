import { quoteCheckLabel } from "../../../properties/results/lead.ts";
import { withExtraFaults } from "../../../scenarios/engine/guided-search/guide.ts";
import { resolveScenario, type Scenario } from "../../../scenarios/engine/scenario.ts";
import { describeScript } from "../../../scenarios/engine/shrinking/script-text.ts";
import { shrink } from "../../../scenarios/engine/shrinking/shrink.ts";
import { describeTimeline } from "../../../scenarios/engine/shrinking/timeline.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { getFileInputs } from "../../formats/stored-inputs.ts";
import type { SharedOptions } from "../../formats/sweep-plan.ts";
import { applyScenarioOptions } from "../../options/scenario-options.ts";
import { printable } from "../../terminal/printable.ts";
import { findCaseByName } from "./replay-scenario.ts";
import { createScenarioFile, type ScenarioFile, toScript } from "./scenario-file.ts";

export interface CheckFailure {
  readonly seed: number;
  readonly case: string;
  readonly property: string;
  /** Simulated time in microseconds. */
  readonly at: number;
  /** The faults that guided search chose. */
  readonly faults?: readonly FaultSpec[];
  /** Set by `quorate shrink`. Sweeps and searches do not shrink a limit that the timeline violates. */
  readonly includesLimits?: true;
}

/** The total number of events that the trials for one failure may run. */
export const defaultShrinkBudget = 20_000_000;

/**
 * Shrinks a failure to a minimal scenario file. Returns undefined if a fixed list of requests
 * cannot reproduce the failure.
 */
export function shrinkFailure(
  scenario: Scenario,
  options: SharedOptions,
  { seed, at, property, case: name, faults, includesLimits }: CheckFailure,
  budget: number,
  isInterrupted?: () => boolean,
): ScenarioFile | undefined {
  const { changes } = options;
  const resolved = applyScenarioOptions(resolveScenario(scenario, { seed, changes }), options);
  const withFaults = faults === undefined ? resolved : withExtraFaults(resolved, faults);
  const { chosen } = findCaseByName(withFaults, { case: name, seed, changes });
  const target = {
    scenario: withFaults,
    chosen,
    property,
    seed,
    changes,
    isInterrupted,
    includesLimits,
  };
  const shrunk = shrink(target, at, budget);
  if (shrunk === undefined) return undefined;
  const inputs = getFileInputs(scenario);
  return {
    ...createScenarioFile({ ...options, scenario: scenario.name, seed }, shrunk),
    ...(inputs && { inputs }),
    timeline: describeTimeline(target, shrunk.script, () => shrunk.isMinimal),
  };
}

export function formatShrunkScenario(file: ScenarioFile, hasReason = true): string {
  const { timeline = [], breaks, shrunkFrom } = file;
  const lines = [
    ...describeScript(toScript(file), shrunkFrom, timeline),
    ...(hasReason
      ? [`  ${quoteCheckLabel(breaks.property, breaks.label)} fails: ${breaks.reason}`]
      : []),
    ...(file.failsWithoutBug ? ["The check also fails without the injected bug."] : []),
    ...(file.isUnfinished
      ? ["Shrinking was interrupted or reached its event limit, so a smaller run may exist."]
      : []),
  ];
  return lines.map((line) => `${printable(line)}\n`).join("");
}
