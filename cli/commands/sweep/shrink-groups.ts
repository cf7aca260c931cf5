import { join } from "node:path";
import { findScenario } from "../../catalog/catalog.ts";
import type { Io } from "../../io.ts";
import { createProgress } from "../../terminal/progress.ts";
import { type ScenarioFile, scenarioFileName, writeScenarioFile } from "../shrink/scenario-file.ts";
import { shrinkFailure } from "../shrink/shrink-failure.ts";
import type { FailureGroup } from "./failure-groups.ts";
import type { SweepRequest } from "./sweep-request.ts";

/** A shrunk failure and the path of its file. */
export interface ShrunkGroup {
  readonly path: string;
  readonly file: ScenarioFile;
}

/**
 * The event budget for shrinking one failure. It is smaller than the budget of an explicit `quorate
 * shrink`.
 */
const budget = 10_000_000;

/**
 * The event budget for a generated fuzz scenario. Fuzz runs are short, so this allows a few hundred
 * trials.
 */
const fuzzBudget = 1_500_000;

/** At most this many kinds of failure are shrunk. */
const maxGroups = 5;

/**
 * Shrinks the shortest example of each kind of failure, and writes it into the sweep's folder. A
 * failure that is a consequence of another (`follows`) is skipped.
 */
export async function shrinkGroups(
  io: Io,
  folder: string,
  { plan, flags }: SweepRequest,
  groups: readonly FailureGroup[],
): Promise<readonly ShrunkGroup[]> {
  if (flags.shrink === false) return [];
  const shrunk: ShrunkGroup[] = [];
  const progress = createProgress(io, !flags.quiet);
  for (const group of groups
    .filter(({ kind, follows }) => kind === "broken" && follows === undefined)
    .slice(0, maxGroups)) {
    const { seed, at, faults } = group.shortest;
    progress.show(() => `shrinking ${group.property} of seed ${seed}`);
    const scenario = await findScenario(io, group.scenario);
    const chosen = faults === undefined ? {} : { faults };
    const failure = { ...group, seed, at, ...chosen };
    const events = scenario.generate === undefined ? budget : fuzzBudget;
    const file = shrinkFailure(scenario, plan.manner, failure, events);
    if (file === undefined) continue;
    const path = join(folder, scenarioFileName(file));
    writeScenarioFile(io, path, file);
    shrunk.push({ path, file });
  }
  progress.done();
  return shrunk;
}
