import {
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  symlinkSync,
} from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { toFileNamePart } from "../catalog/user-scenario/path.ts";
import { assertFolderWritable } from "../files/check-writable.ts";
import { clearLeftovers, createTempPath, findLeftovers } from "../files/temp-paths.ts";
import { readText } from "../files/text-file.ts";
import { type FileChunks, writeChunks } from "../files/write-file.ts";
import { describeSystemError, isSystemError, UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";
import {
  type ClearOptions,
  clearEarlierOutput,
  completionMarker,
  hasOwnCsv,
  readMarker,
  runFileNames,
} from "./earlier-output.ts";

export interface RunArtifact {
  readonly name: string;
  readonly contents: FileChunks;
}

/**
 * Returns the output folder for a run: `out` if given, else `store/<scenario>/<timestamp>`. The
 * folder is checked before the run starts, so that the user does not wait for results that cannot
 * be saved. Nothing is created.
 *
 * @param page the main page that the caller writes to the folder
 * @throws UsageError if the folder is not writable or has conflicting files that no run wrote
 */
export function chooseFolder(
  io: Io,
  scenario: string,
  out: string | undefined,
  page = "report.html",
): string {
  const timestamp = io.now().toISOString().replaceAll(/[-:]/g, "");
  const folder = resolve(io.directory, out ?? join("store", toFileNamePart(scenario), timestamp));
  checkFolder(io, folder);
  if (existsSync(folder)) rejectForeignFiles(io, folder);
  if (out === undefined) return findUnusedPath(folder);
  notePageInFolder(io, folder, page);
  return folder;
}

/** A user who specifies `--out lecture.html` expects a file. */
export function notePageInFolder(io: Io, folder: string, page: string): void {
  if (!/\.html?$/i.test(folder)) return;
  const path = printable(displayPath(io, join(folder, page)));
  io.err.write(`quorate: note: --out specifies a folder, so the page will be ${path}\n`);
}

/** @throws UsageError if the folder, which need not exist yet, is not writable */
export const checkFolder = (io: Io, folder: string): void =>
  withFolderWriteError(io, folder, () => assertFolderWritable(folder));

/**
 * Writes a run's files to a temporary folder, and then moves them into place.
 *
 * @throws UsageError if writing fails, in which case no files of the run remain
 */
export function writeFolder(
  io: Io,
  folder: string,
  artifacts: readonly RunArtifact[],
  options: ClearOptions = {},
): void {
  const staged = chooseTempFolder(folder);
  stageFiles(io, staged, artifacts);
  commitFiles(io, staged, options);
}

/** An output folder, and the hidden folder that holds its files until they are complete. */
export interface StagedFolder {
  readonly folder: string;
  readonly tempFolder: string;
}

/** Nothing is created. */
export const chooseTempFolder = (folder: string): StagedFolder => ({
  folder,
  tempFolder: createTempPath(existsSync(folder) ? folder : dirname(folder)),
});

export function stageFiles(io: Io, staged: StagedFolder, artifacts: readonly RunArtifact[]): void {
  discardOnError(io, staged, () => {
    mkdirSync(staged.tempFolder, { recursive: true });
    for (const { name, contents } of artifacts)
      writeChunks(join(staged.tempFolder, name), contents, { flag: "wx" });
  });
}

/**
 * Renames the temporary folder atomically. If the target folder already exists, its earlier output
 * is removed, and the files are moved one by one, with config.json last.
 */
export function commitFiles(io: Io, staged: StagedFolder, options: ClearOptions): void {
  const { folder, tempFolder } = staged;
  discardOnError(io, staged, () => {
    if (dirname(tempFolder) === folder) replaceFiles(tempFolder, folder, options);
    else renameSync(tempFolder, folder);
    clearLeftovers(dirname(tempFolder));
  });
}

export function discardFiles({ tempFolder }: StagedFolder): void {
  if (existsSync(tempFolder)) rmSync(tempFolder, { recursive: true, force: true });
}

function discardOnError(io: Io, staged: StagedFolder, work: () => void): void {
  try {
    withFolderWriteError(io, staged.folder, work);
  } catch (error) {
    discardFiles(staged);
    throw error;
  }
}

const cannotWrite = (io: Io, folder: string, error: unknown): UsageError => {
  // The parent exists, so ENOENT means that its file system does not allow new files.
  const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
  const reason = isMissing
    ? "the file system does not allow creating a folder there"
    : describeSystemError(error);
  return new UsageError(`cannot write to ${displayPath(io, folder)}: ${reason}`);
};

/** Points the sibling link `latest` to the folder. Windows and some file systems may not allow it. */
export function linkLatest(io: Io, folder: string): void {
  const link = join(dirname(folder), "latest");
  const tempLink = join(dirname(folder), `.latest-${basename(folder)}`);
  try {
    symlinkSync(basename(folder), tempLink, "dir");
    renameSync(tempLink, link);
  } catch (error) {
    rmSync(tempLink, { force: true });
    io.err.write(
      `quorate: warning: cannot update the symbolic link ${displayPath(io, link)}: ${describeSystemError(error)}; use ${displayPath(io, folder)} instead\n`,
    );
  }
}

/** Formats a path for display, relative to the working directory if it is inside it. */
export function displayPath(io: Io, path: string): string {
  const relativePath = relative(io.directory, path);
  return relativePath === "" ? "." : relativePath.startsWith("..") ? path : relativePath;
}

function replaceFiles(tempFolder: string, folder: string, options: ClearOptions): void {
  clearEarlierOutput(folder, options);
  const files = readdirSync(tempFolder).filter((name) => name !== completionMarker);
  for (const name of [...files, completionMarker])
    renameSync(join(tempFolder, name), join(folder, name));
  rmdirSync(tempFolder);
}

/** Throws a UsageError if the run would overwrite a file that no earlier run wrote. */
function rejectForeignFiles(io: Io, folder: string): void {
  const conflictingName = readdirSync(folder).find((name) => runFileNames.includes(name));
  if (conflictingName === undefined || isRunFolder(folder)) return;
  // A process that was killed while moving a run into place leaves config.json in its temporary
  // folder.
  if (findLeftovers(folder).some(isRunFolder)) return;
  throw new UsageError(
    `${displayPath(io, folder)} contains a ${conflictingName} that was not written by a run: expected an empty or new folder`,
  );
}

export function rejectForeignCsv(io: Io, folder: string): void {
  if (!existsSync(join(folder, "runs.csv")) || hasOwnCsv(folder)) return;
  throw new UsageError(
    `${displayPath(io, folder)} contains a runs.csv that was not written by a comparison: expected an empty or new folder`,
  );
}

const isRunFolder = (folder: string): boolean => readMarker(folder) !== undefined;

/** True if the folder has a run, as opposed to a comparison, that `replay` can repeat. */
export const isReplayable = (folder: string): boolean =>
  isRunFolder(folder) && readMarker(folder)?.comparison === undefined;

/** Adds a numeric suffix if the folder exists, as when two runs start in one millisecond. */
function findUnusedPath(folder: string): string {
  for (let count = 2, candidate = folder; ; count += 1) {
    if (!existsSync(candidate)) return candidate;
    candidate = `${folder}-${count}`;
  }
}

/** Runs `work` and converts an operating system error into a UsageError about the folder. */
export function withFolderWriteError<T>(io: Io, folder: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw isSystemError(error) ? cannotWrite(io, folder, error) : error;
  }
}

export interface InputFile {
  /** The absolute path of the config.json, the report or the shrunk scenario. */
  readonly file: string;
  /** For a report, the run file that it contains. */
  readonly text: string;
  readonly isReport: boolean;
}

export const isFolder = (path: string): boolean => existsSync(path) && statSync(path).isDirectory();

/** Reads the file at the path, or the config.json in a run's folder. */
export function readInputFile(io: Io, path: string): InputFile {
  const absolutePath = resolve(io.directory, path);
  const file = isFolder(absolutePath) ? join(absolutePath, "config.json") : absolutePath;
  try {
    const text = readText(file);
    if (/^Content-Type:\s*multipart\/related/im.test(text.slice(0, 4_000)))
      throw new UsageError(
        `${displayPath(io, file)} is a web archive (MHTML): expected the original report.html, or the page saved as HTML only`,
      );
    const isReport = /\.html?$/i.test(file) || /^\s*</.test(text);
    return { file, text: isReport ? extractRunFile(text) : text, isReport };
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      `cannot read ${displayPath(io, file)}: ${describeSystemError(error)}; expected the config.json of a run`,
    );
  }
}

/** The page is searched as text, so nothing in it runs. */
function extractRunFile(page: string): string {
  const link = page.match(/<a\s[^<>]*>/g)?.find((tag) => /\sid=["']?run-file\b/.test(tag));
  const [, data] = /;base64,([\w+/=\s]+)/.exec(link ?? "") ?? [];
  if (data !== undefined) return Buffer.from(data, "base64").toString();
  throw new RangeError(
    "the page contains no run (it is incomplete, older than version 0.4.0, or not from `quorate run`)",
  );
}
