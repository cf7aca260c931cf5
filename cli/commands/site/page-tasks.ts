/** The tasks of `quorate site`. Each one simulates a scenario and writes one page. */

import { join } from "node:path";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { renderReport } from "../../../reports/page.ts";
import { getComparisonFileName, type SitePage } from "../../../reports/site/site-page.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { findScenario } from "../../catalog/catalog.ts";
import type { Io } from "../../io.ts";
import { OwnCrash } from "../../own-crash.ts";
import type { TaskRunner } from "../../parallel/task-list.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import type { Progress } from "../../terminal/progress.ts";
import { formatCompareReplay, readComparison } from "../compare/request.ts";
import { compareWithSeed } from "../compare/run-comparison.ts";

export interface PageTasks {
  readonly folder: string;
  readonly seed: number;
  readonly pages: readonly { readonly name: string; readonly isComparison: boolean }[];
}

/** The index page lists the outcome of each report. A comparison has none. */
export interface WrittenPage {
  readonly outcome?: Pick<SitePage, "question" | "verdict" | "sentence">;
}

export const createPageRunner =
  (
    io: Io,
    { folder, seed, pages }: PageTasks,
    show: Progress["show"] = () => {},
  ): TaskRunner<WrittenPage> =>
  async (index) => {
    const { name, isComparison } = pages[index]!;
    const label = `${index + 1} of ${pages.length}: ${name}`;
    show(() => label);
    if (!isComparison) return writeReport(io, folder, name, seed);
    const flags = { seed: String(seed), report: false, color: false };
    const request = await readComparison(io, name, flags);
    const replay = formatCompareReplay(request, "--seed", String(seed));
    const found = compareWithSeed(request, seed, (text) => show(() => `${label}, ${text()}`));
    replaceFile(join(folder, getComparisonFileName(name)), [renderComparison(found, replay)]);
    return {};
  };

async function writeReport(
  io: Io,
  folder: string,
  name: string,
  seed: number,
): Promise<WrittenPage> {
  const scratch = scratchFile();
  try {
    const scenario = await findScenario(io, name);
    const options = { seed, changes: {}, mode: "fast", record: true, scratch } as const;
    const { recording } = runScenario(scenario, options);
    replaceFile(join(folder, `${name}.html`), [renderReport(recording)]);
    const { question, verdict, sentence } = recording.result;
    return { outcome: { question, verdict, sentence } };
  } catch (error) {
    throw new OwnCrash(error, `npx quorate run ${name} --seed ${seed}`);
  } finally {
    scratch.close();
  }
}
