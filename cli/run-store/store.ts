import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmdirSync,
  rmSync,
  symlinkSync,
} from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { inFileNames } from "../catalog/user-scenario/path.ts";
import type { Io } from "../io.ts";
import { isSystemError, systemReason, UsageError } from "../usage-error.ts";
import { tryFolder } from "./check-writable.ts";
import { clearLeftovers, hiddenPlace, leftoversIn } from "./temp-paths.ts";
import { type Pieces, writePieces } from "./write-file.ts";

/** One file to be: its name, and its contents in pieces. */
export interface Artefact {
  readonly name: string;
  readonly contents: Pieces;
}

/** Written last and removed first: a folder that holds one holds a whole run. */
const seal = "config.json";

/**
 * The folder a run will be written into: `out` if given, else `store/<scenario>/<stamp>`. Made sure
 * of before the run starts, so that nobody waits for a run that cannot be kept; leaves no trace.
 *
 * @throws UsageError when it cannot be written, or holds files of the same names that are no run's
 */
export function chooseFolder(io: Io, scenario: string, out: string | undefined): string {
  const stamp = io.now().toISOString().replaceAll(/[-:]/g, "");
  const folder = resolve(io.directory, out ?? join("store", inFileNames(scenario), stamp));
  checkFolder(io, folder);
  if (existsSync(folder)) refuseOthersFiles(io, folder);
  return out === undefined ? untaken(folder) : folder;
}

/** @throws UsageError when nothing can be written into a folder that is there or will be */
export const checkFolder = (io: Io, folder: string): void =>
  writingInto(io, folder, () => tryFolder(folder));

/**
 * Writes a run's files: first whole into a hidden folder beside, then into place in one step. A
 * folder that exists already gets them one by one, the seal last.
 *
 * @throws UsageError when the disk refuses; nothing of the run is left then
 */
export function writeFolder(io: Io, folder: string, artefacts: readonly Artefact[]): void {
  const inPlace = existsSync(folder);
  const parent = inPlace ? folder : dirname(folder);
  let hidden: string | undefined;
  try {
    mkdirSync(parent, { recursive: true });
    hidden = makeHidden(parent);
    for (const { name, contents } of artefacts)
      writePieces(join(hidden, name), contents, { flag: "wx" });
    if (inPlace) replaceFiles(hidden, folder);
    else renameSync(hidden, folder);
    clearLeftovers(parent);
  } catch (error) {
    if (hidden !== undefined) rmSync(hidden, { recursive: true, force: true });
    if (!isSystemError(error)) throw error;
    throw cannotWrite(io, folder, error);
  }
}

/** A fresh folder with ordinary permissions, which the system's own temporary ones have not. */
function makeHidden(parent: string): string {
  const hidden = hiddenPlace(parent);
  mkdirSync(hidden);
  return hidden;
}

const cannotWrite = (io: Io, folder: string, error: unknown): UsageError => {
  // The parent is there: the system just makes no files in it.
  const isMissing = error instanceof Error && "code" in error && error.code === "ENOENT";
  const why = isMissing ? "no folder can be made there" : systemReason(error);
  return new UsageError(`cannot write into ${shown(io, folder)}: ${why}`);
};

/** Points `latest`, beside the folder, to it. A system without links goes without. */
export function linkLatest(folder: string): void {
  const fresh = join(dirname(folder), `.latest-${basename(folder)}`);
  try {
    symlinkSync(basename(folder), fresh, "dir");
    renameSync(fresh, join(dirname(folder), "latest"));
  } catch {
    rmSync(fresh, { force: true });
  }
}

/** A path as a user would type it: relative when it is below the directory they are in. */
export function shown(io: Io, path: string): string {
  const short = relative(io.directory, path);
  return short === "" ? "." : short.startsWith("..") ? path : short;
}

function replaceFiles(hidden: string, folder: string): void {
  rmSync(join(folder, seal), { force: true });
  const files = readdirSync(hidden).filter((name) => name !== seal);
  for (const name of [...files, seal]) renameSync(join(hidden, name), join(folder, name));
  rmdirSync(hidden);
}

/** Files of an earlier run may be replaced; anybody else's may not. */
function refuseOthersFiles(io: Io, folder: string): void {
  const clash = readdirSync(folder).find((name) => fileNames.has(name));
  if (clash === undefined || isRun(join(folder, seal))) return;
  // A program that was killed while it put a run into place has left the seal hidden.
  if (leftoversIn(folder).some((hidden) => isRun(join(hidden, seal)))) return;
  throw new UsageError(
    `${shown(io, folder)} holds a ${clash} that is no run's: expected an empty or new folder`,
  );
}

const fileNames: ReadonlySet<string> = new Set([
  "report.html",
  "results.json",
  "history.jsonl",
  "history.txt",
  "trace.jsonl",
  "trace.bin",
  seal,
]);

function isRun(file: string): boolean {
  try {
    return (JSON.parse(readFileSync(file, "utf8")) as { tool?: unknown }).tool === "quorate";
  } catch {
    return false;
  }
}

/** Two runs may start within one millisecond. */
function untaken(folder: string): string {
  for (let count = 2, free = folder; ; count += 1) {
    if (!existsSync(free)) return free;
    free = `${folder}-${count}`;
  }
}

/** @throws UsageError where the system refuses what `work` writes into the folder */
export function writingInto<T>(io: Io, folder: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw isSystemError(error) ? cannotWrite(io, folder, error) : error;
  }
}
