/**
 * Writes a command's files into an output folder, which may also hold the user's files and other
 * results. New files are staged in a hidden folder until they are complete. They replace only
 * Quorate's output, and only files in the command's own record are removed. A file that has changed,
 * or may have, gets a backup first.
 */

import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  rmdirSync,
  rmSync,
  statSync,
} from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { mayBeOpenElsewhere } from "../../aws/files/open-files.ts";
import { getRelativePath } from "../../aws/files/portable-path.ts";
import { renameWithRetries } from "../../aws/files/rename.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { type Lock, lockFolder, withWriteLock } from "../files/folder-lock.ts";
import { clearLeftovers, createTempPath } from "../files/temp-paths.ts";
import { type FileChunks, moveOver, writeChunks } from "../files/write-file.ts";
import { completionMarker } from "../formats/output-markers.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import {
  backUpFiles,
  describeObstacle,
  hasChanged,
  isUnverifiable,
  receivesOutput,
  writeNote,
} from "./existing-files.ts";
import { keepIfBlocked, moveAside } from "./open-output.ts";
import {
  findOwners,
  findWriters,
  hashFile,
  isInside,
  type OutputOwner,
  type OutputRecord,
  type RecordedFile,
  readRecord,
  readRecordsOf,
  writeRecord,
} from "./output-record.ts";
import { displayPath, isFolder, withFolderWriteError } from "./store.ts";

export interface OutputFile {
  /** The path from the output folder. */
  readonly name: string;
  readonly contents: FileChunks;
  /** Whether the file must survive a power failure. */
  readonly synced?: true;
}

/** An output folder, and the hidden folder that holds its files until they are complete. */
export interface StagedFolder {
  readonly folder: string;
  readonly tempFolder: string;
}

export interface CommitOptions {
  /** Selects the owner's earlier files that the new ones replace. By default, none are removed. */
  readonly replaces?: (path: string) => boolean;
  /** The folder has a generated name, so another command that has created it keeps it. */
  readonly isExclusive?: boolean;
  /** The absolute paths of the command's input files. */
  readonly inputs?: readonly string[];
}

/**
 * Creates the folder and reserves it for a command that writes its result in several steps.
 *
 * @throws UsageError if another such command is using the folder
 */
export function reserveFolder(io: Io, { kind, root }: OutputOwner, lockName: string): Lock {
  const lock = withFolderWriteError(io, root, () => {
    mkdirSync(root, { recursive: true });
    return lockFolder(root, lockName);
  });
  if ("release" in lock) return lock;
  throw new UsageError(
    `${displayPath(io, root)} is in use by another ${kind} (process ${lock.pid} on ${lock.host}): wait for it to finish, or choose another --out`,
  );
}

/** @throws UsageError if writing the paths would destroy a file that Quorate did not write */
export function rejectFilesInTheWay(io: Io, owner: OutputOwner, paths: readonly string[]): void {
  const { kind, root } = owner;
  if (!existsSync(root)) return;
  const records = readRecordsOf(paths);
  const isBlocked = (folder: string) => existsSync(folder) && !isFolder(folder);
  const writer = `a ${kind === "overview" ? "run" : kind}`;
  const [first, ...others] = withFolderWriteError(io, root, () => {
    const files = listParents(root, paths).filter(isBlocked);
    if (files.length > 0)
      return files.map((path) => ({ path, problem: `was not written by ${writer}` }));
    return paths
      .map((path) => ({ path, problem: describeObstacle(io, path, writer, records) }))
      .filter(({ problem }) => problem !== undefined);
  });
  if (first === undefined) return;
  const { path: blocking, problem } = first;
  const rest = others.map(({ path }) => displayPath(io, path)).join(", ");
  throw new UsageError(
    `${displayPath(io, dirname(blocking))} contains ${basename(blocking)}, which ${problem}: expected a folder without that file${rest && `, and without ${rest}`}`,
  );
}

/** Lists the folders between the root and the paths, each before its subfolders. */
function listParents(root: string, paths: readonly string[]): readonly string[] {
  const parents = [...new Set(paths.map((path) => dirname(path)))].filter((each) =>
    isInside(root, each),
  );
  return parents.length === 0 ? [] : [...new Set([...listParents(root, parents), ...parents])];
}

/**
 * Stages the files and commits them.
 *
 * @throws UsageError if writing fails, in which case the folder is unchanged
 */
export function writeOutput(
  io: Io,
  owner: OutputOwner,
  files: readonly OutputFile[],
  options?: CommitOptions,
  folder = owner.root,
): void {
  const staged = chooseTempFolder(folder);
  stageFiles(io, staged, files);
  commitFiles(io, owner, staged, options);
}

/** Nothing is created. */
export const chooseTempFolder = (folder: string): StagedFolder => ({
  folder,
  tempFolder: createTempPath(existsSync(folder) ? folder : dirname(folder)),
});

export function stageFiles(io: Io, staged: StagedFolder, files: readonly OutputFile[]): void {
  discardOnError(io, staged, () => {
    mkdirSync(staged.tempFolder, { recursive: true });
    for (const { name, contents, synced } of files) {
      const path = join(staged.tempFolder, name);
      mkdirSync(dirname(path), { recursive: true });
      writeChunks(path, contents, { flag: "wx", ...(synced && { synced }) });
    }
  });
}

/** Moves the staged files into place, records them, and removes the files that they replace. */
export function commitFiles(
  io: Io,
  owner: OutputOwner,
  staged: StagedFolder,
  options: CommitOptions = {},
): void {
  const { folder, tempFolder } = staged;
  const commit = () => {
    const written = readdirSync(tempFolder, { recursive: true, encoding: "utf8" })
      .filter((name) => statSync(join(tempFolder, name)).isFile())
      .map((name) => ({ path: join(folder, name), sha256: hashFile(join(tempFolder, name))! }));
    if (dirname(tempFolder) === folder || !createFolder(owner, staged, written, options))
      withWriteLock(folder, () => replaceFiles(io, owner, staged, written, options));
    clearLeftovers(dirname(tempFolder));
  };
  discardOnError(io, staged, () => keepIfBlocked(io, staged, commit));
}

function replaceFiles(
  io: Io,
  owner: OutputOwner,
  staged: StagedFolder,
  written: readonly RecordedFile[],
  options: CommitOptions,
): void {
  const paths = new Set(written.map(({ path }) => path));
  // The user may have saved a file while the command ran.
  rejectFilesInTheWay(io, owner, [...paths]);
  const earlier = readRecord(owner).files;
  const others = earlier.filter(({ path }) => !paths.has(path));
  const outdated = listOutdated(io, owner, others, options);
  const affected = [...paths, ...outdated];
  const records = readRecordsOf(affected);
  const changed = affected.filter((path) => hasChanged(path, records));
  const unverifiable = written
    .filter(({ path, sha256 }) => isUnverifiable(path, records) && hashFile(path) !== sha256)
    .map(({ path }) => path);
  backUpFiles(io, changed, "changed");
  backUpFiles(io, unverifiable, "unverifiable");
  // If the process is killed now, the next command accepts both the old and the new files.
  writeRecord(owner, [...earlier, ...written]);
  moveAside(affected, createTempPath(staged.tempFolder));
  moveFiles(staged, [...paths]);
  for (const { kind } of takeOverFiles(owner, paths).filter((it) => it.kind !== owner.kind))
    writeNote(io, `overwrote files of an earlier ${kind} in ${displayPath(io, staged.folder)}`);
  removeOutdated(io, owner, outdated);
  writeRecord(owner, [...others.filter(({ path }) => existsSync(path)), ...written]);
}

/**
 * Renames the staged folder atomically, with its record in it, so this needs no lock. Returns false
 * if the files have to be moved into an existing folder instead.
 */
function createFolder(
  owner: OutputOwner,
  { folder, tempFolder }: StagedFolder,
  written: readonly RecordedFile[],
  options: CommitOptions,
): boolean {
  const toStaged = (file: RecordedFile) => ({
    ...file,
    path: join(tempFolder, relative(folder, file.path)),
  });
  if (folder === owner.root) writeRecord({ ...owner, root: tempFolder }, written.map(toStaged));
  try {
    renameWithRetries(tempFolder, folder);
  } catch (error) {
    // If a program keeps one of the new files open, they are moved one by one.
    if (mayBeOpenElsewhere(error)) mkdirSync(folder, { recursive: !options.isExclusive });
    else if (options.isExclusive || !isFolder(folder)) throw error;
    return false;
  }
  // The run of an overview is recorded in the parent folder, which the overview has reserved.
  if (folder !== owner.root) {
    const others = readRecord(owner).files.filter(({ path }) => !isInside(folder, path));
    writeRecord(owner, [...others, ...written]);
  }
  return true;
}

/** Records a file that was written in place, as the owner's. */
export function recordFile(owner: OutputOwner, path: string): void {
  withWriteLock(owner.root, () => {
    const sha256 = hashFile(path);
    if (sha256 === undefined) return;
    const others = readRecord(owner).files.filter((file) => file.path !== path);
    writeRecord(owner, [...others, { path, sha256 }]);
    takeOverFiles(owner, new Set([path]));
  });
}

/** The marker is absent while the folder has a mixture of two runs. */
function moveFiles(staged: StagedFolder, paths: readonly string[]): void {
  const marker = join(staged.folder, completionMarker);
  const last = paths.includes(marker) ? [marker] : [];
  for (const path of last) rmSync(path, { force: true });
  for (const path of [...paths.filter((each) => each !== marker), ...last]) {
    mkdirSync(dirname(path), { recursive: true });
    moveOver(join(staged.tempFolder, relative(staged.folder, path)), path);
  }
  discardFiles(staged);
}

const isSameOwner = (one: OutputOwner, other: OutputOwner): boolean =>
  one.kind === other.kind && one.root === other.root;

/**
 * Drops overwritten files from the other records, except from those outside the output folder, and
 * returns the records that had any.
 */
function takeOverFiles(owner: OutputOwner, paths: ReadonlySet<string>): readonly OutputRecord[] {
  const isOverwritten = ({ path }: RecordedFile) => paths.has(path);
  const records = readRecordsOf([...paths]).filter(
    (record) =>
      record.files.some(isOverwritten) &&
      (record.root === owner.root ? record.kind !== owner.kind : isInside(owner.root, record.root)),
  );
  for (const record of records)
    writeRecord(
      record,
      record.files.filter((file) => !isOverwritten(file)),
    );
  return records;
}

/** Selects the earlier files that would otherwise look like a part of the new result. */
function listOutdated(
  io: Io,
  owner: OutputOwner,
  earlier: readonly RecordedFile[],
  { replaces, inputs = [] }: CommitOptions,
): readonly string[] {
  const paths = [...new Set(earlier.map(({ path }) => path))].filter((path) => replaces?.(path));
  // An input, such as the cell of a matrix, may refer to the files beside it.
  if (paths.some((path) => inputs.includes(path))) return [];
  const records = readRecordsOf(paths);
  return paths.filter((path) => isRemovable(owner, path, records) && !receivesOutput(io, path));
}

function removeOutdated(io: Io, owner: OutputOwner, removed: readonly string[]): void {
  if (removed.length === 0) return;
  for (const path of removed) rmSync(path, { force: true });
  for (const parent of listParents(owner.root, removed).toReversed()) removeIfEmpty(parent);
  const names = removed.map((path) => getRelativePath(owner.root, path)).join(", ");
  const subject = `${countOf(removed.length, "file")} of the earlier ${owner.kind}`;
  writeNote(io, `removed ${subject} from ${displayPath(io, owner.root)}: ${names}`);
}

/**
 * A later command in a subfolder may have written the same bytes, and then owns the file. A symbolic
 * link to a folder can lead outside the output folder.
 */
function isRemovable(owner: OutputOwner, path: string, records: readonly OutputRecord[]): boolean {
  if (!isFolder(dirname(path))) return false;
  const [nearest] = hasChanged(path, records)
    ? findWriters(path, records)
    : findOwners(path, records);
  if (nearest === undefined || !isSameOwner(nearest, owner)) return false;
  return realpathSync(path) === join(realpathSync(owner.root), relative(owner.root, path));
}

export function discardFiles({ tempFolder }: StagedFolder): void {
  try {
    if (existsSync(tempFolder)) rmSync(tempFolder, { recursive: true, force: true });
  } catch (error) {
    // A later command removes what is left.
    if (!mayBeOpenElsewhere(error) && (error as NodeJS.ErrnoException).code !== "ENOTEMPTY")
      throw error;
  }
}

function discardOnError(io: Io, staged: StagedFolder, work: () => void): void {
  try {
    withFolderWriteError(io, staged.folder, work);
  } catch (error) {
    discardFiles(staged);
    throw error;
  }
}

export function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // The folder is missing, or has other files.
  }
}
