import { join } from "node:path";
import { findScenario } from "../../catalog/catalog.ts";
import type { Io } from "../../io.ts";
import { progressOn } from "../../terminal/progress.ts";
import { fileNameOf, type ScenarioFile, writeScenarioFile } from "../shrink/scenario-file.ts";
import { shrinkFailure } from "../shrink/shrink-failure.ts";
import type { Group } from "./groups.ts";
import type { SweepRequest } from "./sweep-request.ts";

/** A failure with as little as possible around it, and the file that has it. */
export interface ShrunkGroup {
  readonly path: string;
  readonly file: ScenarioFile;
}

/** Events of all trials for one failure: less than for one that somebody asked for by name. */
const budget = 10_000_000;

/** Fuzz runs are short, so this allows a few hundred trials. */
const fuzzBudget = 1_500_000;

/** The first failures of as many kinds are shrunk. */
const mostGroups = 5;

/** Shrinks the shortest example of each kind of failure, and writes it into the sweep's folder. */
export async function shrinkGroups(
  io: Io,
  folder: string,
  { plan, flags }: SweepRequest,
  groups: readonly Group[],
): Promise<readonly ShrunkGroup[]> {
  if (flags.shrink === false) return [];
  const shrunk: ShrunkGroup[] = [];
  const progress = progressOn(io, !flags.quiet);
  for (const group of groups
    .filter(({ kind, follows }) => kind === "broken" && follows === undefined)
    .slice(0, mostGroups)) {
    const { seed, at, faults } = group.shortest;
    progress.show(() => `shrinking ${group.property} of seed ${seed}`);
    const scenario = await findScenario(io, group.scenario);
    const chosen = faults === undefined ? {} : { faults };
    const failure = { ...group, seed, at, ...chosen };
    const events = scenario.generate === undefined ? budget : fuzzBudget;
    const file = shrinkFailure(scenario, plan.manner, failure, events);
    if (file === undefined) continue;
    const path = join(folder, fileNameOf(file));
    writeScenarioFile(io, path, file);
    shrunk.push({ path, file });
  }
  progress.done();
  return shrunk;
}
