/**
 * Manages the folder of a sweep, which runs scenarios on many seeds. During the sweep, the folder
 * holds a journal of completed runs. Afterward, it holds the results and the summary.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import type { Study } from "../../../properties/results/study-result.ts";
import { formatRunsCsv } from "../../../reports/study/runs-csv.ts";
import { sweepPageMarker } from "../../../reports/sweep/sweep-page.ts";
import { filePath, isDataFile, isFile, toFileNamePart } from "../../catalog/user-scenario/path.ts";
import { listSubfolders, readQuorateJson, relativeUrl, tryReadFile } from "../../files/folders.ts";
import { clearLeftovers } from "../../files/temp-paths.ts";
import { replaceFile } from "../../files/write-file.ts";
import { UsageError } from "../../process/usage-error.ts";
import {
  clearEarlierOutput,
  isStudyCsv,
  removeFiles,
  removeIfEmpty,
} from "../../run-store/earlier-output.ts";
import {
  checkFolder,
  displayPath,
  notePageInFolder,
  withFolderWriteError,
} from "../../run-store/store.ts";
import { listInputPaths } from "../../run-store/stored-inputs.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import { isScenarioFile, parseScenarioFile } from "../shrink/read-scenario-file.ts";
import { lockFolder } from "./folder-lock.ts";
import { isJournal, type Journal, openJournal } from "./journal.ts";
import { listCellFiles, nameCasesByColumn, writeCellFiles } from "./matrix-output.ts";
import { planName, type SweepPlan } from "./plan.ts";
import { hashProgram, hashScenarioInputs } from "./program-hash.ts";
import {
  createResultsHeader,
  readResults,
  type SweepResults,
  writeResults,
} from "./results-file.ts";
import type { Summary } from "./summary.ts";
import { renderSweepResults } from "./sweep-page.ts";
import type { ScheduledSweep } from "./sweep-request.ts";
import { collectStudy } from "./sweep-study.ts";

export interface SweepFolder {
  readonly path: string;
  readonly journal: Journal;
  /** Removes the output of earlier commands, unless that is already done. */
  clear(): void;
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
 * @throws UsageError if the folder is not writable, is in use, or has conflicting files that no
 * sweep wrote
 */
export async function openSweepFolder(
  io: Io,
  { plan, requested, inputs, flags: { out } }: ScheduledSweep,
): Promise<SweepFolder> {
  const path = resolve(io.directory, out ?? join("store", "sweeps", planName(plan)));
  const name = displayPath(io, path);
  checkFolder(io, path);
  const earlierPlan = existsSync(path) ? rejectForeignFiles(path, name) : undefined;
  if (plan.compared === undefined) notePageInFolder(io, path, "sweep.html");
  withFolderWriteError(io, path, () => mkdirSync(path, { recursive: true }));
  clearLeftovers(path);
  const lock = await lockFolder(path).catch((error: unknown) =>
    withFolderWriteError(io, path, () => {
      throw error;
    }),
  );
  if ("pid" in lock) {
    throw new UsageError(
      `${name} is in use by another sweep (process ${lock.pid} on ${lock.host}): wait for it to finish, or choose another --out`,
    );
  }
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
    let isCleared = false;
    const clear = (): void => {
      if (isCleared) return;
      isCleared = true;
      clearEarlierOutput(path, { inputs: inputPaths });
      // A comparison keeps only its journal here, and does not replace a sweep's results.
      if (earlierPlan && plan.compared === undefined) removeResults(path, earlierPlan, inputPaths);
    };
    return {
      path,
      clear,
      journal: {
        earlierRuns: journal.earlierRuns,
        otherRelease: journal.otherRelease,
        append: (line) =>
          withFolderWriteError(io, path, () => {
            clear();
            journal.append(line);
          }),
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
  summary: "summary.json",
  timing: "timing.json",
  page: "sweep.html",
  runs: "runs.csv",
};

/** Shrunk scenarios stay, because users keep them as regression tests. */
function removeResults(path: string, plan: SweepPlan, inputs: readonly string[]): void {
  const cells = listCellFiles(path, plan);
  // A cell that is an input may refer to the table beside it.
  if (!cells.some((file) => inputs.includes(file))) removeFiles(cells);
  if (cells.length > 0) removeIfEmpty(join(path, "cells"));
  removeFiles([join(path, fileNames.results)]);
}

/**
 * Throws if the sweep would overwrite a file that no earlier sweep wrote. Returns the plan of the
 * folder's results, if it has any.
 */
function rejectForeignFiles(path: string, name: string): SweepPlan | undefined {
  const has = (file: string): boolean => existsSync(join(path, file));
  const results = has(fileNames.results)
    ? readResults(join(path, fileNames.results), join(name, fileNames.results))
    : undefined;
  const hasEarlierSweep = has(fileNames.results) || has(fileNames.journal);
  rejectForeignPage(path, name);
  const foreignJournal =
    has(fileNames.journal) && !isJournal(join(path, fileNames.journal))
      ? fileNames.journal
      : undefined;
  const conflictingFile =
    foreignJournal ??
    (hasEarlierSweep ? undefined : [fileNames.summary, fileNames.timing].find(has));
  if (conflictingFile !== undefined) throw foreignFileError(name, conflictingFile);
  return results?.head;
}

const foreignFileError = (name: string, conflictingFile: string): UsageError =>
  new UsageError(
    `${name} contains a ${conflictingFile} that was not written by a sweep: expected an empty or new folder`,
  );

function rejectForeignPage(path: string, name: string): void {
  const page = tryReadFile(join(path, fileNames.page));
  if (page !== undefined && !page.includes(sweepPageMarker))
    throw foreignFileError(name, fileNames.page);
}

export function storeSweep(
  io: Io,
  { path, clear }: SweepFolder,
  results: SweepResults,
  summary: Summary,
  timing: Timing,
): void {
  const text = (value: object): readonly string[] => [`${JSON.stringify(value, undefined, 2)}\n`];
  withFolderWriteError(io, path, () => {
    // Create the folder again, because it may have been deleted during the sweep.
    mkdirSync(path, { recursive: true });
    clear();
    writeResults(join(path, fileNames.results), results);
    replaceFile(join(path, fileNames.summary), text(summary));
    replaceFile(join(path, fileNames.timing), text(timing));
  });
}

export const isSweepFolder = (path: string): boolean => existsSync(join(path, fileNames.results));

/**
 * Writes `sweep.html` and `runs.csv` from the folder's contents.
 *
 * @param names the files among which the shrunk scenarios of these results are
 * @throws UsageError if the results are invalid, or if the folder has a `sweep.html` that Quorate
 * did not write
 */
export function writeSweepPage(
  io: Io,
  path: string,
  results = readResults(
    join(path, fileNames.results),
    displayPath(io, join(path, fileNames.results)),
  ),
  study = collectStudy(results.head, results.lines),
  names = readdirSync(path),
): void {
  rejectForeignPage(path, displayPath(io, path));
  // The folder's other JSON files may be shrunk scenarios.
  const shrunk = names
    .filter((name) => name.endsWith(".json") && !Object.values(fileNames).includes(name))
    .map((name) => [name, readFileSync(join(path, name), "utf8")] as const)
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
  withFolderWriteError(io, path, () => replaceFile(join(path, fileNames.page), [page]));
  withFolderWriteError(io, path, () => writeCellFiles(io.directory, path, results.head));
  const named = study && nameCasesByColumn(study, results.head);
  withFolderWriteError(io, path, () => writeRunsFile(io, join(path, fileNames.runs), named));
}

/** Earlier versions wrote no `runs.csv`, so their folders may have a user's file of that name. */
function writeRunsFile(io: Io, file: string, study: Study | undefined): void {
  const isOwn = !existsSync(file) || statSync(file).size === 0 || isStudyCsv(file);
  const name = printable(displayPath(io, file));
  if (isOwn && study) replaceFile(file, formatRunsCsv(study));
  else if (isOwn) rmSync(file, { force: true });
  else if (study)
    io.err.write(`quorate: warning: ${name} was not written by a study, so it is kept\n`);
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
