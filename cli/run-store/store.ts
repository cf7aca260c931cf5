import {
  existsSync,
  lstatSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  unlinkSync,
} from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { mayBeOpenElsewhere, openElsewhereReason } from "../../aws/files/open-files.ts";
import { toPortablePath } from "../../aws/files/portable-path.ts";
import { toFileNamePart } from "../catalog/user-scenario/path.ts";
import { assertFolderWritable } from "../files/check-writable.ts";
import { isTempPath } from "../files/temp-paths.ts";
import { readText } from "../files/text-file.ts";
import { readMarker } from "../formats/output-markers.ts";
import { describeSystemError, isSystemError, UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";

/**
 * Returns the output folder for a run: `out` if given, else `store/<scenario>/<timestamp>`. The
 * folder is checked before the run starts, so that the user does not wait for results that cannot
 * be saved. Nothing is created.
 *
 * @param page the main page that the caller writes to the folder
 * @throws UsageError if the folder is not writable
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
  if (out === undefined) return findUnusedPath(folder);
  notePageInFolder(io, folder, page, true);
  return folder;
}

/** A user who specifies `--out lecture.html` expects a file. */
export function notePageInFolder(
  io: Io,
  folder: string,
  page: string,
  hasReportFlag = false,
): void {
  if (!/\.html?$/i.test(folder)) return;
  const path = printable(displayPath(io, join(folder, page)));
  const hint = hasReportFlag ? "; --report writes a single file" : "";
  io.err.write(`quorate: note: --out specifies a folder, so the page will be ${path}${hint}\n`);
}

/** @throws UsageError if the folder, which need not exist yet, is not writable */
export const checkFolder = (io: Io, folder: string): void =>
  withFolderWriteError(io, folder, () => assertFolderWritable(folder));

const cannotWrite = (io: Io, folder: string, error: unknown): UsageError => {
  if (mayBeOpenElsewhere(error)) {
    const { path = folder, dest = path } = error as { path?: string; dest?: string };
    const file = displayPath(io, isTempPath(path) ? dest : path);
    return new UsageError(`cannot write to ${file}: ${openElsewhereReason}`, { cause: error });
  }
  // The parent exists, so ENOENT means that its file system does not allow new files.
  const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
  const reason = isMissing
    ? "the file system does not allow creating a folder there"
    : describeSystemError(error);
  return new UsageError(`cannot write to ${displayPath(io, folder)}: ${reason}`);
};

/** Points the sibling link `latest` to the folder. Some file systems do not allow it. */
export function linkLatest(io: Io, folder: string): void {
  const link = join(dirname(folder), "latest");
  const tempLink = join(dirname(folder), `.latest-${basename(folder)}`);
  try {
    // Windows allows only a junction without a privilege, and cannot rename over an existing one.
    symlinkSync(basename(folder), tempLink, "junction");
    if (
      process.platform === "win32" &&
      lstatSync(link, { throwIfNoEntry: false })?.isSymbolicLink()
    )
      unlinkSync(link);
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
  return toPortablePath(relativePath.startsWith("..") ? path : relativePath || ".");
}

/** True if the folder has a run, as opposed to a comparison, that `replay` can repeat. */
export function isReplayable(folder: string): boolean {
  const marker = readMarker(folder);
  return marker !== undefined && marker.comparison === undefined;
}

/** Adds a numeric suffix if the folder exists, as when two runs start in one millisecond. */
export function findUnusedPath(folder: string): string {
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
    "the page contains no run (it is incomplete, too old to contain one, or not from `quorate run`)",
  );
}
