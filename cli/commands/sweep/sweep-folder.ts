/** The folder of a sweep: its journal while it runs, then its results and what they amount to. */

import { existsSync, mkdirSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { sweepPageSign } from "../../../reports/sweep/sweep-page.ts";
import { filePath, inFileNames, isFile } from "../../catalog/user-scenario/path.ts";
import type { Io } from "../../io.ts";
import { checkFolder, shown, writingInto } from "../../run-store/store.ts";
import { clearLeftovers } from "../../run-store/temp-paths.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { UsageError } from "../../usage-error.ts";
import { isScenarioFile, parseScenarioFile } from "../shrink/read-scenario-file.ts";
import { addressOf, foldersIn, jsonFile, textOf } from "../stored/folders.ts";
import { lockFolder } from "./folder-lock.ts";
import { isJournal, type Journal, openJournal } from "./journal.ts";
import { type Plan, planName } from "./plan.ts";
import { programMark } from "./program-mark.ts";
import { headOf, readResults, writeResults } from "./results-file.ts";
import type { Swept } from "./scheduler.ts";
import type { Summary } from "./summary.ts";
import { pageOfSweep } from "./sweep-page.ts";

export interface SweepFolder {
  /** Whole path. */
  readonly path: string;
  readonly journal: Journal;
  /** Lets other sweeps have it. */
  release(): void;
}

/** What depends on the moment and the machine: kept apart, so that the other files do not. */
export interface Timing {
  readonly seconds: number;
  /** Missing when workers elsewhere did it. */
  readonly jobs?: number;
  /** Judged in this time; the others were there before. */
  readonly runs: number;
}

/**
 * The folder `out`, or one named after the plan, with the journal of an earlier sweep of the same plan
 * by the same program, if that one was interrupted.
 *
 * @throws UsageError when it cannot be written, is in use, or has files that are no sweep's
 */
export async function openFolder(
  io: Io,
  plan: Plan,
  out: string | undefined,
): Promise<SweepFolder> {
  const path = resolve(io.directory, out ?? join("store", "sweeps", planName(plan)));
  const name = shown(io, path);
  checkFolder(io, path);
  if (existsSync(path)) refuseOthersFiles(path, name);
  writingInto(io, path, () => mkdirSync(path, { recursive: true }));
  clearLeftovers(path);
  const lock = await lockFolder(path).catch((error: unknown) =>
    writingInto(io, path, () => {
      throw error;
    }),
  );
  if ("pid" in lock) {
    throw new UsageError(
      `${name} is in use by another sweep, process ${lock.pid} on ${lock.host}: expected another --out, or to wait for its end`,
    );
  }
  try {
    const head = JSON.stringify({
      ...headOf(plan),
      is: "journal",
      program: programMark(
        io.scenarios,
        plan.scenarios.filter(isFile).map((file) => resolve(io.directory, filePath(file))),
      ),
    });
    const journal = writingInto(io, path, () => openJournal(join(path, names.journal), head));
    return {
      path,
      journal: {
        before: journal.before,
        append: (line) => writingInto(io, path, () => journal.append(line)),
        close: () => writingInto(io, path, () => journal.close()),
        discard: () => writingInto(io, path, () => journal.discard()),
      },
      release: lock.release,
    };
  } catch (error) {
    lock.release();
    throw error;
  }
}

const names = {
  results: "results.jsonl",
  journal: "journal.jsonl",
  summary: "summary.json",
  timing: "timing.json",
  page: "sweep.html",
};

/** Files of an earlier sweep may be replaced; anybody else's may not. */
function refuseOthersFiles(path: string, name: string): void {
  const has = (file: string): boolean => existsSync(join(path, file));
  if (has(names.results)) readResults(join(path, names.results), join(name, names.results));
  const isSwept = has(names.results) || has(names.journal);
  refuseOthersPage(path, name);
  const others =
    has(names.journal) && !isJournal(join(path, names.journal)) ? names.journal : undefined;
  const clash = others ?? (isSwept ? undefined : [names.summary, names.timing].find(has));
  if (clash !== undefined) throw notOurs(name, clash);
}

const notOurs = (name: string, clash: string): UsageError =>
  new UsageError(`${name} holds a ${clash} that is no sweep's: expected an empty or new folder`);

function refuseOthersPage(path: string, name: string): void {
  const page = textOf(join(path, names.page));
  if (page !== undefined && !page.includes(sweepPageSign)) throw notOurs(name, names.page);
}

/** Writes results, summary and timing. */
export function keepSweep(
  io: Io,
  { path }: SweepFolder,
  plan: Plan,
  { lines }: Swept,
  summary: Summary,
  timing: Timing,
): void {
  const text = (value: object): readonly string[] => [`${JSON.stringify(value, undefined, 2)}\n`];
  writingInto(io, path, () => {
    // Somebody may have taken the folder away meanwhile.
    mkdirSync(path, { recursive: true });
    writeResults(join(path, names.results), { head: headOf(plan), lines });
    replaceFile(join(path, names.summary), text(summary));
    replaceFile(join(path, names.timing), text(timing));
  });
}

export const isSweepFolder = (path: string): boolean => existsSync(join(path, names.results));

/**
 * Makes `sweep.html` of what the folder has.
 *
 * @throws UsageError for results that are damaged or no sweep's, and where somebody else's page is there
 */
export function keepPage(io: Io, path: string): void {
  refuseOthersPage(path, shown(io, path));
  const results = readResults(join(path, names.results), shown(io, join(path, names.results)));
  const shrunk = readdirSync(path)
    .filter((name) => name.endsWith(".json") && !Object.values(names).includes(name))
    .map((name) => [name, readFileSync(join(path, name), "utf8")] as const)
    .filter(([, text]) => isScenarioFile(text))
    .flatMap(([name, text]) => {
      try {
        return [[name, parseScenarioFile(text, name)] as const];
      } catch {
        // Somebody has edited it: the page does without.
        return [];
      }
    });
  const page = pageOfSweep(results, {
    place: shown(io, path),
    shrunk: new Map(shrunk),
    reports: storedReports(join(io.directory, "store"), results.head.scenarios, path),
  });
  writingInto(io, path, () => replaceFile(join(path, names.page), [page]));
}

/**
 * Reports of runs of these scenarios in a store: their addresses, seen from the folder `from`, by the
 * fingerprints of the runs.
 */
function storedReports(
  store: string,
  scenarios: readonly string[],
  from: string,
): ReadonlyMap<string, string> {
  const found = scenarios.flatMap((scenario) => {
    const folder = join(store, inFileNames(scenario));
    return foldersIn(folder).flatMap((name) => {
      const run = jsonFile(join(folder, name, "config.json"));
      const report = join(folder, name, "report.html");
      if (typeof run?.fingerprint !== "string" || !existsSync(report)) return [];
      return [[run.fingerprint, addressOf(from, report)] as const];
    });
  });
  return new Map(found);
}
