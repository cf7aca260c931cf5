/**
 * Writes a command's files into an output folder, which may also hold the user's files and other
 * results. New files are staged in a hidden folder until they are complete. They overwrite only
 * unchanged output, and only unchanged files in the command's own record are removed.
 */

import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
} from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { clearLeftovers, createTempPath } from "../files/temp-paths.ts";
import { type FileChunks, moveOver, writeChunks } from "../files/write-file.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";
import { completionMarker, isEarlierOutput } from "./earlier-output.ts";
import {
  checkPageHash,
  findOwners,
  hashFile,
  isInside,
  listHashes,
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

export const writeNote = (io: Io, text: string): void =>
  io.err.write(`quorate: note: ${printable(text)}\n`);

/** True if the path is free, or has a file that Quorate wrote and that has not changed since. */
export function canOverwrite(path: string, records = readRecordsOf([path])): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return true;
  const isUnchangedPage = stats.isFile() ? checkPageHash(path) : undefined;
  if (isUnchangedPage !== undefined) return isUnchangedPage;
  if (listHashes(records, path).length > 0) return findOwners(path, records).length > 0;
  return stats.isFile() && isEarlierOutput(path);
}

/** @throws UsageError if writing the paths would destroy a file that the user wrote or edited */
export function rejectFilesInTheWay(io: Io, owner: OutputOwner, paths: readonly string[]): void {
  const { kind, root } = owner;
  if (!existsSync(root)) return;
  const records = readRecordsOf(paths);
  const isBlocked = (folder: string) => existsSync(folder) && !isFolder(folder);
  const [blocking, ...others] = withFolderWriteError(io, root, () => {
    const files = listParents(root, paths).filter(isBlocked);
    return files.length > 0 ? files : paths.filter((path) => !canOverwrite(path, records));
  });
  if (blocking === undefined) return;
  const problem =
    lstatSync(blocking).size === 0
      ? "is empty, as when output is redirected to it"
      : listHashes(records, blocking).length > 0
        ? "has changed since Quorate wrote it"
        : `was not written by a ${kind === "overview" ? "run" : kind}`;
  const rest = others.map((path) => displayPath(io, path)).join(", ");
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
  discardOnError(io, staged, () => {
    const written = readdirSync(tempFolder, { recursive: true, encoding: "utf8" })
      .filter((name) => statSync(join(tempFolder, name)).isFile())
      .map((name) => ({ path: join(folder, name), sha256: hashFile(join(tempFolder, name))! }));
    const paths = new Set(written.map(({ path }) => path));
    const earlier = readRecord(owner).files;
    if (dirname(tempFolder) === folder || !createFolder(staged, options)) {
      // The user may have saved a file while the command ran.
      rejectFilesInTheWay(io, owner, [...paths]);
      // If the process is killed now, the next command accepts both the old and the new files.
      writeRecord(owner, [...earlier, ...written]);
      moveFiles(staged, [...paths]);
      for (const { kind } of takeOverFiles(owner, paths).filter((it) => it.kind !== owner.kind))
        writeNote(io, `overwrote files of an earlier ${kind} in ${displayPath(io, folder)}`);
    }
    const others = earlier.filter(({ path }) => !paths.has(path));
    removeReplaced(io, owner, others, options);
    // An edited file stays in the record, so that no later command takes it for earlier output.
    writeRecord(owner, [...others.filter(({ path }) => existsSync(path)), ...written]);
    clearLeftovers(dirname(tempFolder));
  });
}

/** Renames the staged folder atomically. Returns false if another command has created it meanwhile. */
function createFolder({ folder, tempFolder }: StagedFolder, options: CommitOptions): boolean {
  try {
    renameSync(tempFolder, folder);
    return true;
  } catch (error) {
    if (options.isExclusive || !isFolder(folder)) throw error;
    return false;
  }
}

/** Records a file that was written in place, as the owner's. */
export function recordFile(owner: OutputOwner, path: string): void {
  const sha256 = hashFile(path);
  if (sha256 === undefined) return;
  const others = readRecord(owner).files.filter((file) => file.path !== path);
  writeRecord(owner, [...others, { path, sha256 }]);
  takeOverFiles(owner, new Set([path]));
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

function removeReplaced(
  io: Io,
  owner: OutputOwner,
  earlier: readonly RecordedFile[],
  { replaces, inputs = [] }: CommitOptions,
): void {
  const paths = [...new Set(earlier.map(({ path }) => path))].filter((path) => replaces?.(path));
  // An input, such as the cell of a matrix, may refer to the files beside it.
  if (paths.some((path) => inputs.includes(path))) return;
  const records = readRecordsOf(paths);
  const removed = paths.filter((path) => isRemovable(owner, path, records));
  if (removed.length === 0) return;
  for (const path of removed) rmSync(path);
  for (const parent of listParents(owner.root, removed).toReversed()) removeIfEmpty(parent);
  const names = removed.map((path) => relative(owner.root, path)).join(", ");
  const subject = `${countOf(removed.length, "file")} of the earlier ${owner.kind}`;
  writeNote(io, `removed ${subject} from ${displayPath(io, owner.root)}: ${names}`);
}

/**
 * A later command in a subfolder may have written the same bytes, and then owns the file. A symbolic
 * link to a folder can lead outside the output folder.
 */
function isRemovable(owner: OutputOwner, path: string, records: readonly OutputRecord[]): boolean {
  if (!isFolder(dirname(path))) return false;
  const [nearest] = findOwners(path, records);
  if (nearest === undefined || !isSameOwner(nearest, owner)) return false;
  return realpathSync(path) === join(realpathSync(owner.root), relative(owner.root, path));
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

export function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // The folder is missing, or has other files.
  }
}
