import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import {
  renderArticlePages,
  renderBugsPage,
  renderClaimsPage,
  renderSiteIndex,
  type Site,
  type SiteArticle,
  type SiteBug,
} from "../../../reports/site/site-page.ts";
import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import { topics } from "../../../scenarios/catalog/topics.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { type CommandFactory, createCommand, formatExamples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { type Parallelism, parseParallelism } from "../../options/jobs.ts";
import { parseSeed } from "../../options/seed.ts";
import { runTasks } from "../../parallel/run-tasks.ts";
import { displayPath } from "../../run-store/store.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { createProgress } from "../../terminal/progress.ts";
import { UsageError } from "../../usage-error.ts";
import { selectBugs } from "../bugs/bug-catalogs.ts";
import { listClaims } from "../list/list-claims.ts";
import { createPageRunner, type PageTasks, type WrittenPage } from "./page-tasks.ts";
import { playgroundPage } from "./playground/page.ts";

interface Flags {
  readonly out: string;
  readonly seed: string;
  readonly compare?: true;
  readonly jobs?: string;
}

/** `quorate site`: writes pages that can be served by any static host or opened from disk. */
export const siteCommand: CommandFactory = (io, done) =>
  createCommand(
    io,
    "site",
    "build a static site with all scenario pages, the claims and a playground",
  )
    .argument("[scenarios...]", "the scenarios to include; default all, which takes minutes")
    .requiredOption(
      "--out <dir>",
      "the output folder; existing pages with the same names are replaced",
    )
    .option("--seed <n>", "the seed for all scenarios", "1")
    .option("--compare", "also compare databases in the scenarios that support it; takes longer")
    .option(
      "--jobs <n>",
      "the number of parallel runs; default: one per core, unless the command is short",
    )
    .addHelpText(
      "after",
      formatExamples({
        type: "npx quorate site leader-crash network-partition --out site",
        get: ["open site/index.html"],
      }),
    )
    .action(async (names: readonly string[], { out, seed: text, compare, jobs }: Flags) => {
      const seed = parseSeed(text, "--seed");
      const parallelism = parseParallelism(jobs);
      const all = await readScenarioIndex(io);
      const chosen =
        names.length === 0
          ? all
          : [...new Set(names)].map((name) => ({
              ...findListedScenario(all, resolveScenarioAlias(name)),
              name,
            }));
      const folder = resolve(io.directory, out);
      mkdirSync(folder, { recursive: true });
      const compared = chosen.filter(({ comparable }) => compare === true && comparable);
      const pages = [
        ...chosen.map(({ name }) => ({ name, isComparison: false })),
        ...compared.map(({ name }) => ({ name, isComparison: true })),
      ];
      const written = await writePages(io, { folder, seed, pages }, parallelism);
      const worker = readWorkerBundle();
      const isCompared = (name: string): boolean => compared.some((each) => each.name === name);
      const site: Site = {
        pages: chosen.map(({ name, topic }, index) => ({
          name,
          topic: topic === null ? "Others" : topics[topic],
          ...written[index]!.outcome!,
          seed,
          isCompared: isCompared(name),
        })),
        claims: listClaims(all),
        hasPlayground: worker !== undefined,
      };
      const write = (name: string, text: string): void => replaceFile(join(folder, name), [text]);
      if (worker !== undefined) write("playground.html", playgroundPage(all, worker));
      mkdirSync(join(folder, "docs"), { recursive: true });
      for (const [name, page] of renderArticlePages(readArticles(), site))
        write(join("docs", name), page);
      write("claims.html", renderClaimsPage(site));
      write("bugs.html", renderBugsPage(await loadSiteBugs(), site));
      write("index.html", renderSiteIndex(site));
      io.out.write(`open ${displayPath(io, join(folder, "index.html"))}\n`);
      done(exitCode.holds);
    });

function findListedScenario(all: readonly ListedScenario[], name: string): ListedScenario {
  const found = all.find((each) => each.name === name);
  if (found !== undefined) return found;
  const names = all.map((each) => each.name);
  throw new UsageError(`unknown scenario "${name}"${didYouMean(name, names)}`);
}

async function writePages(
  io: Io,
  input: PageTasks,
  parallelism: Parallelism,
): Promise<readonly WrittenPage[]> {
  const progress = createProgress(io, true);
  const run = createPageRunner(io, input, progress.show);
  const tasks = { kind: "site", input, count: input.pages.length, run } as const;
  const written: WrittenPage[] = [];
  try {
    for await (const page of runTasks(io, parallelism, tasks)) written.push(page);
  } finally {
    progress.done();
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

/**
 * Reads the documentation pages. Their relative path differs between the sources and the compiled
 * code.
 */
function readArticles(): readonly SiteArticle[] {
  const docs = ["../../../docs/", "../../../../docs/"]
    .map((path) => new URL(path, import.meta.url))
    .find((folder) => existsSync(folder))!;
  return readdirSync(docs)
    .filter((file) => file.endsWith(".md"))
    .sort((one, other) => (one < other ? -1 : 1))
    .map((file) => ({ name: file.slice(0, -3), text: readFileSync(new URL(file, docs), "utf8") }));
}

/** Reads the simulator bundle that `npm run build:playground` creates, if it exists. */
function readWorkerBundle(): string | undefined {
  const file = ["../../../playground.js", "../../../dist/playground.js"]
    .map((path) => new URL(path, import.meta.url))
    .find(existsSync);
  return file && readFileSync(file, "utf8");
}
