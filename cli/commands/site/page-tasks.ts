/** The tasks of `quorate site`. Each one simulates a scenario and writes its page. */

import { join } from "node:path";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { renderReport } from "../../../reports/page.ts";
import { createComparisonExcerpt, createRunExcerpt } from "../../../reports/site/excerpts.ts";
import { getPlaygroundLink } from "../../../reports/site/layout.ts";
import { renderSiteNavigation } from "../../../reports/site/navigation.ts";
import {
  type ComparisonExcerpt,
  getComparisonFileName,
  type RunExcerpt,
  toFileName,
} from "../../../reports/site/site-model.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { findScenario } from "../../catalog/catalog.ts";
import { scratchFile } from "../../files/scratch-file.ts";
import { replaceFile } from "../../files/write-file.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import { OwnCrash } from "../../process/own-crash.ts";
import type { Io } from "../../terminal/io.ts";
import { formatCompareReplay, readComparison } from "../compare/request.ts";
import { compareWithSeed } from "../compare/tasks.ts";
import type { PlannedPage } from "./page-plan.ts";

export interface PageTasks {
  readonly folder: string;
  readonly seed: number;
  readonly hasPlayground: boolean;
  readonly pages: readonly PlannedPage[];
}

/** The parts of a page that other pages show, so that no simulation is repeated for them. */
export interface WrittenPage {
  readonly run?: RunExcerpt;
  readonly comparison?: ComparisonExcerpt;
}

export const listPageFiles = ({ names, isComparison }: PlannedPage): readonly string[] =>
  names.map(isComparison ? getComparisonFileName : toFileName);

export const createPageRunner =
  (io: Io, tasks: PageTasks): TaskRunner<WrittenPage> =>
  (index) => {
    const page = tasks.pages[index]!;
    const label = `${index + 1} of ${tasks.pages.length}: ${page.scenario}`;
    io.showProgress?.(label);
    return page.isComparison ? writeComparison(io, tasks, page) : writeReport(io, tasks, page);
  };

const createPageOptions = ({ hasPlayground }: PageTasks, playgroundLink?: string) => ({
  navigation: renderSiteNavigation({ current: "scenarios", hasPlayground, playgroundLink }),
});

async function writeComparison(
  io: Io,
  tasks: PageTasks,
  { scenario, names, isEmbedded }: PlannedPage,
): Promise<WrittenPage> {
  const { folder, seed } = tasks;
  const flags = { seed: String(seed), report: false, color: false };
  const request = await readComparison(io, scenario, flags);
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const comparison = compareWithSeed(request, seed);
  const html = renderComparison(comparison, replay, createPageOptions(tasks));
  for (const name of names) replaceFile(join(folder, getComparisonFileName(name)), [html]);
  return isEmbedded ? { comparison: createComparisonExcerpt(comparison, names[0]!, replay) } : {};
}

async function writeReport(
  io: Io,
  tasks: PageTasks,
  { scenario, names, isEmbedded }: PlannedPage,
): Promise<WrittenPage> {
  const { folder, seed } = tasks;
  const scratch = scratchFile();
  try {
    // No page shows the hash of the roles' states, which is slow for large tables.
    const options = { seed, mode: "fast", record: true, hashStates: false, scratch } as const;
    const found = await findScenario(io, scenario);
    const { recording } = runScenario(found, { ...options, testsCauses: "shown" });
    const html = renderReport(
      recording,
      createPageOptions(tasks, getPlaygroundLink(scenario, seed)),
    );
    for (const name of names) replaceFile(join(folder, toFileName(name)), [html]);
    return { run: createRunExcerpt(recording, names[0]!, isEmbedded) };
  } catch (error) {
    throw new OwnCrash(error, `npx quorate run ${scenario} --seed ${seed}`);
  } finally {
    scratch.close();
  }
}
