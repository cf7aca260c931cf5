/**
 * Manages the folder of a sweep, which runs scenarios on many seeds. During the sweep, the folder
 * holds a journal of completed runs. Afterward, it holds the results and the summary.
 */

import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import type { Study } from "../../../properties/results/study-result.ts";
import { formatRunsCsv } from "../../../reports/study/runs-csv.ts";
import { filePath, isDataFile, isFile, toFileNamePart } from "../../catalog/user-scenario/path.ts";
import { isLockFile } from "../../files/folder-lock.ts";
import { listSubfolders, readQuorateJson, relativeUrl, tryReadFile } from "../../files/folders.ts";
import { clearLeftovers } from "../../files/temp-paths.ts";
import { readSweepHeader } from "../../formats/output-markers.ts";
import { listInputPaths } from "../../formats/stored-inputs.ts";
import { planName, type SweepPlan } from "../../formats/sweep-plan.ts";
import { UsageError } from "../../process/usage-error.ts";
import { describeObstacle, writeNote } from "../../run-store/existing-files.ts";
import {
  type OutputFile,
  rejectFilesInTheWay,
  reserveFolder,
  writeOutput,
} from "../../run-store/output-folder.ts";
import type { OutputOwner } from "../../run-store/output-record.ts";
import {
  checkFolder,
  displayPath,
  notePageInFolder,
  withFolderWriteError,
} from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { isScenarioFile, parseScenarioFile } from "../shrink/read-scenario-file.ts";
import { isJournal, type Journal, openJournal } from "./journal.ts";
import { createCellFiles, listCellNames, nameCasesByColumn } from "./matrix-output.ts";
import { hashProgram, hashScenarioInputs } from "./program-hash.ts";
import {
  createResultsHeader,
  formatResults,
  readRerunnableResults,
  type SweepResults,
} from "./results-file.ts";
import type { Summary } from "./summary.ts";
import { renderSweepResults } from "./sweep-page.ts";
import type { ScheduledSweep } from "./sweep-request.ts";
import { collectStudy } from "./sweep-study.ts";

export interface SweepFolder {
  readonly path: string;
  readonly journal: Journal;
  /** The absolute paths of the sweep's input files. */
  readonly inputs: readonly string[];
  release(): void;
}

/** Machine-dependent data. It has its own file so that the other files are deterministic. */
export interface Timing {
  readonly seconds: number;
  /** Absent if remote workers performed the runs. */
  readonly jobs?: number;
  /** The number of runs performed in this time, excluding resumed ones. */
  readonly runs: number;
}

/**
 * Opens the folder `out`, or a folder named after the plan. If a sweep of the same plan and program
 * was interrupted there, its journal is resumed.
 *
 * @throws UsageError if the folder is not writable, is in use, or has a file of the user that
 * the sweep would replace
 */
export async function openSweepFolder(
  io: Io,
  { plan, requested, inputs, flags: { out } }: ScheduledSweep,
): Promise<SweepFolder> {
  const path = resolve(io.directory, out ?? join("store", "sweeps", planName(plan)));
  const name = displayPath(io, path);
  checkFolder(io, path);
  rejectForeignState(path, name);
  // A comparison keeps only its journal here.
  if (plan.compared === undefined) {
    const { results, summary, timing, page } = fileNames;
    const paths = [results, summary, timing, page, ...listCellNames(plan)].map((each) =>
      join(path, each),
    );
    rejectFilesInTheWay(io, toOwner(path, plan), paths);
    notePageInFolder(io, path, page, inputs?.isCampaign);
  }
  clearLeftovers(path);
  const lock = reserveFolder(io, { kind: "sweep", root: path }, fileNames.lock);
  try {
    const head = JSON.stringify({
      ...createResultsHeader(plan, requested),
      is: "journal",
      isCampaign: inputs?.isCampaign,
      inputs: await hashScenarioInputs(io.directory, plan.scenarios.filter(isDataFile)),
      program: hashProgram(
        io.scenarios,
        plan.scenarios.filter(isFile).map((file) => resolve(io.directory, filePath(file))),
      ),
    });
    const journal = withFolderWriteError(io, path, () =>
      openJournal(join(path, fileNames.journal), head),
    );
    const inputPaths = requested
      .flatMap((scenario) => listInputPaths(scenario, plan.manner))
      .flatMap((input) => (input === undefined ? [] : [resolve(io.directory, input)]));
    return {
      path,
      inputs: inputPaths,
      journal: {
        earlierRuns: journal.earlierRuns,
        otherVersion: journal.otherVersion,
        append: (line) => withFolderWriteError(io, path, () => journal.append(line)),
        close: () => withFolderWriteError(io, path, () => journal.close()),
        discard: () => withFolderWriteError(io, path, () => journal.discard()),
      },
      release: lock.release,
    };
  } catch (error) {
    lock.release();
    throw error;
  }
}

const fileNames = {
  results: "results.jsonl",
  journal: "journal.jsonl",
  lock: "sweep.lock",
  summary: "summary.json",
  timing: "timing.json",
  page: "sweep.html",
  runs: "runs.csv",
};

export const toOwner = (root: string, { matrix }: SweepPlan): OutputOwner => ({
  kind: matrix ? "matrix" : "sweep",
  root,
});

/** The journal and the lock change while a sweep runs, so no record has their hashes. */
function rejectForeignState(path: string, name: string): void {
  const isOwnByName = { [fileNames.journal]: isJournal, [fileNames.lock]: isLockFile };
  for (const [file, isOwn] of Object.entries(isOwnByName)) {
    const stats = statSync(join(path, file), { throwIfNoEntry: false });
    if (stats === undefined || (stats.isFile() && isOwn(join(path, file)))) continue;
    throw new UsageError(
      `${name} contains ${file}, which was not written by a sweep: expected a folder without that file`,
    );
  }
}

/**
 * Stores the results with their summary and page. Returns false, and stores nothing, if the sweep
 * was interrupted and the folder has the results of a finished one.
 */
export function storeSweep(
  io: Io,
  { path, inputs }: SweepFolder,
  results: SweepResults,
  study: Study | undefined,
  summary: Summary,
  timing: Timing,
): boolean {
  const earlier = results.head.interrupted && readSweepHeader(path);
  if (earlier && !earlier.interrupted) {
    const subject = `${displayPath(io, path)} keeps the results of an earlier, finished sweep`;
    writeNote(io, `${subject}. Repeat the command to resume this one.`);
    return false;
  }
  const text = (value: object): readonly string[] => [`${JSON.stringify(value, undefined, 2)}\n`];
  const files: readonly OutputFile[] = [
    // The journal is deleted next, so this is the only copy of the runs.
    { name: fileNames.results, contents: formatResults(results), synced: true },
    { name: fileNames.summary, contents: text(summary) },
    { name: fileNames.timing, contents: text(timing) },
    ...createDerivedFiles(io, path, results, study, []),
  ];
  // Shrunk scenarios stay, because users keep them as regression tests.
  const replaces = (file: string) => !(dirname(file) === path && mayBeShrunk(basename(file)));
  writeOutput(io, toOwner(path, results.head), files, { replaces, inputs });
  return true;
}

const mayBeShrunk = (name: string): boolean =>
  name.endsWith(".json") && !Object.values(fileNames).includes(name);

export const isSweepFolder = (path: string): boolean => existsSync(join(path, fileNames.results));

/**
 * Writes `sweep.html`, `runs.csv` and the cells of a matrix from the folder's contents.
 *
 * @throws UsageError if the results are invalid, or if the user wrote the page or a cell
 */
export async function writeDerivedFiles(io: Io, path: string): Promise<void> {
  const results = await readRerunnableResults(io, join(path, fileNames.results));
  const study = collectStudy(results.head, results.lines);
  const files = createDerivedFiles(io, path, results, study, readdirSync(path));
  const replaces = (each: string) => each === join(path, fileNames.runs);
  writeOutput(io, toOwner(path, results.head), files, { replaces });
}

/** Writes the page again, with the named shrunk scenarios. */
export function writeSweepPage(
  io: Io,
  path: string,
  results: SweepResults,
  study: Study | undefined,
  names: readonly string[],
): void {
  writeOutput(io, toOwner(path, results.head), [createPage(io, path, results, study, names)]);
}

const createDerivedFiles: (...page: Parameters<typeof createPage>) => readonly OutputFile[] = (
  io,
  path,
  results,
  study,
  names,
) => [
  createPage(io, path, results, study, names),
  ...createCellFiles(io.directory, path, results.head),
  ...(study ? createRunsFile(io, path, nameCasesByColumn(study, results.head)) : []),
];

/** @param names the files among which the shrunk scenarios of these results are */
function createPage(
  io: Io,
  path: string,
  results: SweepResults,
  study: Study | undefined,
  names: readonly string[],
): OutputFile {
  const shrunk = names
    .filter(mayBeShrunk)
    .map((name) => [name, tryReadFile(join(path, name)) ?? ""] as const)
    .filter(([, text]) => isScenarioFile(text))
    .flatMap(([name, text]) => {
      try {
        return [[name, parseScenarioFile(text, name)] as const];
      } catch {
        // The file was edited and is no longer valid, so the page omits it.
        return [];
      }
    });
  const page = renderSweepResults(results, {
    study,
    directory: io.directory,
    place: displayPath(io, path),
    shrunk: new Map(shrunk),
    reports: findStoredReports(join(io.directory, "store"), results.head.scenarios, path),
  });
  return { name: fileNames.page, contents: [page] };
}

/** A user's own file of this name is kept, and does not stop the sweep. */
function createRunsFile(io: Io, folder: string, study: Study): readonly OutputFile[] {
  const file = join(folder, fileNames.runs);
  const problem = describeObstacle(io, file, "a study");
  if (problem === undefined) return [{ name: fileNames.runs, contents: formatRunsCsv(study) }];
  const name = printable(displayPath(io, file));
  io.err.write(`quorate: warning: ${name} ${problem}, so it is kept\n`);
  return [];
}

/** Returns the URLs of the scenarios' stored reports, relative to `from`, by run fingerprint. */
function findStoredReports(
  store: string,
  scenarios: readonly string[],
  from: string,
): ReadonlyMap<string, string> {
  // A link by way of the root directory would spell out the absolute path.
  if (relative(from, store).endsWith(store)) return new Map();
  const reportUrls = scenarios.flatMap((scenario) => {
    const folder = join(store, toFileNamePart(scenario));
    return listSubfolders(folder).flatMap((name) => {
      const run = readQuorateJson(join(folder, name, "config.json"));
      const report = join(folder, name, "report.html");
      if (typeof run?.fingerprint !== "string" || !existsSync(report)) return [];
      return [[run.fingerprint, relativeUrl(from, report)] as const];
    });
  });
  return new Map(reportUrls);
}
