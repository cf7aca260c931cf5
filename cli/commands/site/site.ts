import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { renderReport } from "../../../reports/page.ts";
import {
  getComparisonFileName,
  renderArticlePages,
  renderBugsPage,
  renderClaimsPage,
  renderSiteIndex,
  type Site,
  type SiteArticle,
  type SiteBug,
  type SitePage,
} from "../../../reports/site/site-page.ts";
import { resolveScenarioAlias } from "../../../scenarios/catalog/aliases.ts";
import { topics } from "../../../scenarios/catalog/topics.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { findScenario } from "../../catalog/catalog.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { readScenarioIndex } from "../../catalog/scenario-index.ts";
import { type CommandFactory, createCommand, formatExamples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { parseSeed } from "../../options/seed.ts";
import { OwnCrash } from "../../own-crash.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { displayPath } from "../../run-store/store.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { createProgress } from "../../terminal/progress.ts";
import { UsageError } from "../../usage-error.ts";
import { selectBugs } from "../bugs/bug-catalogs.ts";
import { formatCompareReplay, readComparison } from "../compare/request.ts";
import { compareWithSeed } from "../compare/single-seed.ts";
import { listClaims } from "../list/list-claims.ts";
import { playgroundPage } from "./playground-page.ts";

interface Flags {
  readonly out: string;
  readonly seed: string;
  readonly compare?: true;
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
    .addHelpText(
      "after",
      formatExamples({
        type: "npx quorate site leader-crash network-partition --out site",
        get: ["open site/index.html"],
      }),
    )
    .action(async (names: readonly string[], { out, seed: text, compare }: Flags) => {
      const seed = parseSeed(text, "--seed");
      const all = await readScenarioIndex(io);
      const chosen =
        names.length === 0
          ? all
          : names.map((name) => ({ ...findListedScenario(all, resolveScenarioAlias(name)), name }));
      const folder = resolve(io.directory, out);
      mkdirSync(folder, { recursive: true });
      const compared = chosen.filter(({ comparable }) => compare === true && comparable);
      const pages = await writeReports(io, folder, chosen, seed);
      for (const { name } of compared) await writeComparison(io, folder, name, seed);
      const worker = readWorkerBundle();
      const isCompared = (name: string): boolean => compared.some((each) => each.name === name);
      const site: Site = {
        pages: pages.map((page) => ({ ...page, isCompared: isCompared(page.name) })),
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

async function writeReports(
  io: Io,
  folder: string,
  chosen: readonly ListedScenario[],
  seed: number,
): Promise<readonly Omit<SitePage, "isCompared">[]> {
  const progress = createProgress(io, true);
  const pages: Omit<SitePage, "isCompared">[] = [];
  try {
    for (const { name, topic } of chosen) {
      progress.show(() => `${pages.length + 1} of ${chosen.length}: ${name}`);
      const scenario = await findScenario(io, name);
      const options = { seed, changes: {}, mode: "fast", record: true } as const;
      const { recording } = runScenario(scenario, { ...options, scratch: scratchFile() });
      replaceFile(join(folder, `${name}.html`), [renderReport(recording)]);
      const { question, verdict, sentence } = recording.result;
      const topicTitle = topic === null ? "Others" : topics[topic];
      pages.push({ name, topic: topicTitle, question, verdict, sentence, seed });
    }
  } catch (error) {
    const { name } = chosen[pages.length]!;
    throw new OwnCrash(error, `npx quorate run ${name} --seed ${seed}`);
  } finally {
    progress.done();
  }
  return pages;
}

async function writeComparison(io: Io, folder: string, name: string, seed: number): Promise<void> {
  const flags = { seed: String(seed), report: false, color: false };
  const request = await readComparison(io, name, flags);
  const replay = formatCompareReplay(request, "--seed", String(seed));
  const progress = createProgress(io, true);
  try {
    const found = compareWithSeed(request, seed, replay, progress.show);
    replaceFile(join(folder, getComparisonFileName(name)), [renderComparison(found, replay)]);
  } finally {
    progress.done();
  }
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
