import { mkdirSync } from "node:fs";
import { join, resolve } from "node:path";
import { listSiteFiles, renderSiteFiles } from "../../../reports/site/site-files.ts";
import type { Site, SiteBug } from "../../../reports/site/site-model.ts";
import { topics } from "../../../scenarios/engine/topics.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { jobsHelp, type Parallelism, parseParallelism } from "../../options/jobs.ts";
import { parseSeed } from "../../options/seed.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import { exitCode } from "../../process/exit-code.ts";
import {
  chooseTempFolder,
  commitFiles,
  discardFiles,
  rejectFilesInTheWay,
  stageFiles,
} from "../../run-store/output-folder.ts";
import {
  checkFolder,
  displayPath,
  notePageInFolder,
  withFolderWriteError,
} from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { selectBugs } from "../bugs/bug-catalogs.ts";
import { type CommandFactory, createCommand, formatExamples } from "../command.ts";
import { listClaims } from "../list/list-claims.ts";
import { type PlannedPage, planPages } from "./page-plan.ts";
import { createPageRunner, listPageFiles, type PageTasks, type WrittenPage } from "./page-tasks.ts";
import { playgroundPage } from "./playground/page.ts";
import { readManual } from "./read-manual.ts";
import { readWorkerBundle } from "./worker-bundle.ts";

interface Flags {
  readonly out: string;
  readonly seed: string;
  readonly compare?: true;
  readonly jobs?: string;
}

const otherTopic = "Others";

/** `quorate site`: writes pages that can be served by any static host or opened from disk. */
export const siteCommand: CommandFactory = (io, done) =>
  createCommand(
    io,
    "site",
    "build a static site with a tour, all reports, the documentation and a playground",
  )
    .argument("[scenarios...]", "the scenarios to include; default all, which takes minutes")
    .requiredOption("--out <dir>", "the output folder; an earlier site in it is replaced")
    .option("--seed <n>", "the seed for all scenarios", "1")
    .option("--compare", "compare databases in every scenario that supports it; takes longer")
    .option("--jobs <n>", jobsHelp)
    .addHelpText(
      "after",
      formatExamples({
        command: "npx quorate site leader-election cp-vs-ap --out site",
        output: ["open site/index.html"],
      }),
    )
    .action(async (names: readonly string[], { out, seed: text, compare, jobs }: Flags) => {
      const seed = parseSeed(text, "--seed");
      const parallelism = parseParallelism(jobs);
      const all = await readScenarioIndex(io);
      const pages = planPages(all, names, compare === true);
      const folder = resolve(io.directory, out);
      checkFolder(io, folder);
      notePageInFolder(io, folder, "index.html");
      await writeSite(io, { folder, seed, pages }, all, parallelism);
      io.out.write(`open ${displayPath(io, join(folder, "index.html"))}\n`);
      done(exitCode.holds);
    });

/** The earlier site stays until the new one is complete. */
async function writeSite(
  io: Io,
  { folder, seed, pages }: Omit<PageTasks, "hasPlayground">,
  all: readonly ListedScenario[],
  parallelism: Parallelism,
): Promise<void> {
  const owner = { kind: "site", root: folder } as const;
  const [worker, articles] = [readWorkerBundle(), readManual()];
  const hasPlayground = worker !== undefined;
  const playground = hasPlayground
    ? [{ name: "playground.html", contents: [playgroundPage(all, worker)] }]
    : [];
  const names = [
    ...listSiteFiles(articles),
    ...pages.flatMap(listPageFiles),
    ...playground.map(({ name }) => name),
  ];
  rejectFilesInTheWay(
    io,
    owner,
    names.map((name) => join(folder, name)),
  );
  withFolderWriteError(io, folder, () => mkdirSync(folder, { recursive: true }));
  const staged = chooseTempFolder(folder);
  stageFiles(io, staged, playground);
  try {
    const tasks = { folder: staged.tempFolder, seed, hasPlayground, pages };
    const written = await writePages(io, tasks, parallelism);
    const site: Site = {
      seed,
      pages: listSitePages(all, pages, written),
      topics: [...Object.values(topics), otherTopic],
      comparison: written.find(({ comparison }) => comparison)?.comparison,
      claims: listClaims(all),
      bugs: await loadSiteBugs(),
      articles,
      hasPlayground,
    };
    const files = [...renderSiteFiles(site)].map(([name, page]) => ({ name, contents: [page] }));
    stageFiles(io, staged, files);
    commitFiles(io, owner, staged, { replaces: () => true });
  } finally {
    discardFiles(staged);
  }
}

const listSitePages = (
  all: readonly ListedScenario[],
  pages: readonly PlannedPage[],
  written: readonly WrittenPage[],
): Site["pages"] =>
  pages.flatMap(({ scenario }, index) => {
    const { run } = written[index]!;
    if (run === undefined) return [];
    const { topic } = all.find(({ name }) => name === scenario)!;
    const isCompared = pages.some((page) => page.isComparison && page.scenario === scenario);
    return [{ ...run, topic: topic === null ? otherTopic : topics[topic], isCompared }];
  });

async function writePages(
  io: Io,
  input: PageTasks,
  parallelism: Parallelism,
): Promise<readonly WrittenPage[]> {
  const run = createPageRunner(io, input);
  const tasks = { kind: "site", input, count: input.pages.length, run } as const;
  const written: WrittenPage[] = [];
  try {
    for await (const page of runTasks(io, parallelism, tasks)) written.push(page);
  } finally {
    io.showProgress?.();
  }
  return written;
}

async function loadSiteBugs(): Promise<readonly SiteBug[]> {
  const bugs = await selectBugs(undefined, undefined);
  return bugs.map(({ system, name, bug: { statement, caughtBy } }) => ({
    system,
    name,
    statement,
    caughtBy: caughtBy.name,
  }));
}
