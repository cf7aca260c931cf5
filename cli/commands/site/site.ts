import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { renderReport } from "../../../reports/page.ts";
import {
  articlePages,
  bugsPage,
  claimsPage,
  comparisonFile,
  indexPage,
  type Site,
  type SiteArticle,
  type SiteBug,
  type SitePage,
} from "../../../reports/site/site-page.ts";
import { topics } from "../../../scenarios/catalog/topics.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { findScenario } from "../../catalog/catalog.ts";
import type { ListedScenario } from "../../catalog/listed-scenario.ts";
import { listedScenarios } from "../../catalog/scenario-index.ts";
import { type CommandFile, command, examples } from "../../command.ts";
import { exitCode } from "../../exit-code.ts";
import type { Io } from "../../io.ts";
import { parseSeed } from "../../options/seed.ts";
import { OwnCrash } from "../../own-crash.ts";
import { scratchFile } from "../../run-store/scratch-file.ts";
import { shown } from "../../run-store/store.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { progressOn } from "../../terminal/progress.ts";
import { UsageError } from "../../usage-error.ts";
import { bugsAsked } from "../bugs/bug-catalogs.ts";
import { comparedOn } from "../compare/once.ts";
import { readComparison, replayOf } from "../compare/request.ts";
import { listedClaims } from "../list/list-claims.ts";
import { playgroundPage } from "./playground-page.ts";

interface Flags {
  readonly out: string;
  readonly seed: string;
  readonly compare?: true;
}

/** `quorate site`: pages for any static host, or to be opened from disk. */
export const siteCommand: CommandFile = (io, done) =>
  command(io, "site", "write every scenario's page, the claims and a playground for a static host")
    .argument("[scenarios...]", "only these; default all, which takes minutes")
    .requiredOption("--out <dir>", "the folder to write to; pages of these names are replaced")
    .option("--seed <n>", "the same for all", "1")
    .option("--compare", "also compare databases by the scenarios that allow it; takes longer")
    .addHelpText(
      "after",
      examples({
        type: "npx quorate site leader-crash network-partition --out site",
        get: ["open site/index.html"],
      }),
    )
    .action(async (names: readonly string[], { out, seed: text, compare }: Flags) => {
      const seed = parseSeed(text, "--seed");
      const all = await listedScenarios(io);
      const chosen = names.length === 0 ? all : names.map((name) => chosenOf(all, name));
      const folder = resolve(io.directory, out);
      mkdirSync(folder, { recursive: true });
      const compared = chosen.filter(({ comparable }) => compare === true && comparable);
      const pages = await writeReports(io, folder, chosen, seed);
      for (const { name } of compared) await writeComparison(io, folder, name, seed);
      const worker = workerText();
      const isCompared = (name: string): boolean => compared.some((each) => each.name === name);
      const site: Site = {
        pages: pages.map((page) => ({ ...page, isCompared: isCompared(page.name) })),
        claims: listedClaims(all),
        hasPlayground: worker !== undefined,
      };
      const write = (name: string, text: string): void => replaceFile(join(folder, name), [text]);
      if (worker !== undefined) write("playground.html", playgroundPage(all, worker));
      mkdirSync(join(folder, "docs"), { recursive: true });
      for (const [name, page] of articlePages(articles(), site)) write(join("docs", name), page);
      write("claims.html", claimsPage(site));
      write("bugs.html", bugsPage(await siteBugs(), site));
      write("index.html", indexPage(site));
      io.out.write(`open ${shown(io, join(folder, "index.html"))}\n`);
      done(exitCode.holds);
    });

function chosenOf(all: readonly ListedScenario[], name: string): ListedScenario {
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
  const progress = progressOn(io, true);
  const pages: Omit<SitePage, "isCompared">[] = [];
  try {
    for (const { name, topic } of chosen) {
      progress.show(() => `${pages.length + 1} of ${chosen.length}: ${name}`);
      const scenario = await findScenario(io, name);
      const options = { seed, changes: {}, mode: "fast", record: true } as const;
      const { recording } = runScenario(scenario, { ...options, scratch: scratchFile() });
      replaceFile(join(folder, `${name}.html`), [renderReport(recording)]);
      const { question, verdict, sentence } = recording.result;
      const about = topic === null ? "Others" : topics[topic];
      pages.push({ name, topic: about, question, verdict, sentence, seed });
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
  const replay = replayOf(request, "--seed", String(seed));
  const progress = progressOn(io, true);
  try {
    const found = comparedOn(request, seed, replay, progress.show);
    replaceFile(join(folder, comparisonFile(name)), [renderComparison(found, replay)]);
  } finally {
    progress.done();
  }
}

async function siteBugs(): Promise<readonly SiteBug[]> {
  const bugs = await bugsAsked(undefined, undefined);
  return bugs.map(({ system, name, bug: { statement, caughtBy } }) => ({
    system,
    name,
    statement,
    caughtBy: caughtBy.name,
  }));
}

/** The documentation lies beside the sources, and beside what they are compiled to. */
function articles(): readonly SiteArticle[] {
  const docs = ["../../../docs/", "../../../../docs/"]
    .map((path) => new URL(path, import.meta.url))
    .find((folder) => existsSync(folder))!;
  return readdirSync(docs)
    .filter((file) => file.endsWith(".md"))
    .sort((one, other) => (one < other ? -1 : 1))
    .map((file) => ({ name: file.slice(0, -3), text: readFileSync(new URL(file, docs), "utf8") }));
}

/** The simulator as one script, which `npm run build:playground` makes of the compiled files. */
function workerText(): string | undefined {
  const file = ["../../../playground.js", "../../../dist/playground.js"]
    .map((path) => new URL(path, import.meta.url))
    .find(existsSync);
  return file && readFileSync(file, "utf8");
}
