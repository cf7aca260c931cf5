import { underFaults } from "../../../scenarios/engine/guided-search/guide.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { ownMistake } from "../../catalog/user-scenario/mistake.ts";
import { scenarioAsked } from "../../options/scenario-asked.ts";
import { replayCommand } from "../../run-store/replay-command.ts";
import { optionsFor } from "../run/run-request.ts";
import type { SharedOptions, Unit } from "./plan.ts";
import { crashLine, type SeedLine, seedLine } from "./seed-line.ts";

/** One run of a sweep, and what is special about it. */
export interface Order extends Unit {
  readonly coverage?: true;
  /** In place of drawn ones. */
  readonly faults?: readonly FaultSpec[];
}

/** All that a worker must know. */
export interface Task extends Order {
  readonly manner: SharedOptions;
  /** URL of the folder that holds the scenarios. */
  readonly scenarios: string;
  /** Where paths of the user's own scenarios start. Absent: none of them is run. */
  readonly directory?: string | undefined;
}

/** Runs one unit. What goes wrong within is a line too: one crash must not cost the other runs. */
export async function judgeUnit(task: Task): Promise<SeedLine> {
  const { scenarios, directory, manner, coverage, faults, scenario: name, seed } = task;
  const unit = { scenario: name, seed };
  const asked = askedFor(unit, manner);
  const found = await findScenario({ scenarios: new URL(scenarios), directory }, name);
  const drawn = scenarioAsked(found, asked);
  const scenario = faults === undefined ? drawn : underFaults(drawn, faults);
  const { options } = optionsFor({ asked, input: undefined }, seed, false);
  try {
    const run = runScenario(scenario, { ...options, ...(coverage ? { coverage } : {}) });
    const line = seedLine(run.recording.result, coverage ? run.reached : undefined);
    return faults === undefined ? line : { ...line, faults };
  } catch (error) {
    const userError = ownMistake(error, directory ?? "");
    if (userError === undefined) return crashLine(unit, error);
    return { ...crashLine(unit, userError), inUserCode: true };
  }
}

/** The one line that runs this unit again. */
export const replayOf = (unit: Unit, options: SharedOptions): string =>
  replayCommand(askedFor(unit, options));

const askedFor = ({ scenario, seed }: Unit, options: SharedOptions) => ({
  scenario,
  seed,
  mode: "fast" as const,
  ...options,
});
