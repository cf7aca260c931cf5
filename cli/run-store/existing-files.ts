/** Decides what happens to a file that exists where a command writes, and makes its backup. */

import { constants, copyFileSync, fstatSync, lstatSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { renameWithRetries } from "../../aws/files/rename.ts";
import { countOf } from "../../sim/parts/text/number-text.ts";
import { withWriteLock } from "../files/folder-lock.ts";
import { createTempPath } from "../files/temp-paths.ts";
import { type FileChunks, replaceFile } from "../files/write-file.ts";
import { looksLikeOutput } from "../migrations/unrecorded-output.ts";
import type { Io } from "../terminal/io.ts";
import { printable } from "../terminal/printable.ts";
import {
  checkPageHash,
  findOwners,
  hashFile,
  isPage,
  listHashes,
  readRecordsOf,
} from "./output-record.ts";
import { displayPath } from "./store.ts";

export const writeNote = (io: Io, text: string): void =>
  io.err.write(`quorate: note: ${printable(text)}\n`);

/** True if the command's standard output or standard error is redirected to the file. */
export function receivesOutput(io: Io, path: string): boolean {
  const file = lstatSync(path, { bigint: true, throwIfNoEntry: false });
  return [io.out, io.err].some(({ descriptor }) => {
    if (file === undefined || descriptor === undefined) return false;
    const { dev, ino } = fstatSync(descriptor, { bigint: true });
    return dev === file.dev && ino === file.ino;
  });
}

export const isEmptyFile = (path: string): boolean => {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  return stats?.isFile() === true && stats.size === 0;
};

/**
 * Says why a command must not write to the path, in words that follow its name. Returns undefined if
 * the path is free, or has an empty file or one that Quorate wrote, even if that has changed.
 *
 * @param writer completes "was not written by"
 */
export function describeObstacle(
  io: Io,
  path: string,
  writer = "Quorate",
  records = readRecordsOf([path]),
): string | undefined {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return undefined;
  if (!stats.isFile()) return `is a ${stats.isDirectory() ? "folder" : "link or device"}`;
  if (receivesOutput(io, path)) return "receives this command's redirected output";
  if (stats.size === 0 || listHashes(records, path).length > 0) return undefined;
  if (checkPageHash(path) !== undefined || looksLikeOutput(path)) return undefined;
  // Another command may have recorded and written the file since the records were read.
  if (listHashes(readRecordsOf([path]), path).length > 0) return undefined;
  return `was not written by ${writer}`;
}

export const canReplace = (io: Io, path: string): boolean =>
  describeObstacle(io, path) === undefined;

/** True if Quorate wrote the file, and it now has other content that replacing it would lose. */
export function hasChanged(path: string, records = readRecordsOf([path])): boolean {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (!stats?.isFile() || stats.size === 0 || findOwners(path, records).length > 0) return false;
  const isUnchangedPage = checkPageHash(path);
  return isUnchangedPage === undefined ? listHashes(records, path).length > 0 : !isUnchangedPage;
}

/** True for output that has neither a record nor its own hash, so that an edit would not show. */
export const isUnverifiable = (path: string, records = readRecordsOf([path])): boolean =>
  lstatSync(path, { throwIfNoEntry: false })?.isFile() === true &&
  listHashes(records, path).length === 0 &&
  checkPageHash(path) === undefined &&
  looksLikeOutput(path);

const backupReasons = {
  changed: ["has changed since Quorate wrote it", "have changed since Quorate wrote them"],
  unverifiable: [
    "is not recorded, so it may have been edited",
    "are not recorded, so they may have been edited",
  ],
} as const;

/**
 * Copies the files to numbered backups, with one note. The originals stay until the caller, which
 * holds the write lock, replaces them, so a failure leaves the earlier result whole.
 */
export function backUpFiles(
  io: Io,
  paths: readonly string[],
  reason: keyof typeof backupReasons,
): void {
  const [backup] = paths.map((path) => displayPath(io, backUpFile(path)));
  if (backup === undefined) return;
  const [singular, plural] = backupReasons[reason];
  writeNote(
    io,
    paths.length === 1
      ? `${displayPath(io, paths[0]!)} ${singular}, and is kept as ${backup}`
      : `${countOf(paths.length, "file")} ${plural}, and are kept as backups such as ${backup}`,
  );
}

/**
 * The extension hides a backup from formatters and from patterns such as `cells/*.yaml`. An equal
 * backup is reused, so that a formatter that follows every run adds no more.
 */
function backUpFile(path: string): string {
  const hash = hashFile(path);
  for (let number = 1; ; number += 1) {
    const backup = `${path}.${number}.bak`;
    if (lstatSync(backup, { throwIfNoEntry: false }) === undefined) copyAtomically(path, backup);
    else if (hashFile(backup) !== hash) continue;
    return backup;
  }
}

function copyAtomically(source: string, target: string): void {
  const tempPath = createTempPath(dirname(target));
  try {
    copyFileSync(source, tempPath, constants.COPYFILE_FICLONE);
    renameWithRetries(tempPath, target);
  } finally {
    rmSync(tempPath, { force: true });
  }
}

/**
 * Like `replaceFile`, but first makes a backup of output that has changed, or of a page that may
 * have. Other single files never have a record or a hash.
 */
export function replaceOutputFile(io: Io, path: string, chunks: FileChunks): void {
  const findReason = () =>
    hasChanged(path) ? "changed" : isPage(path) && isUnverifiable(path) && "unverifiable";
  // One rename needs no lock, and the folder of a device would not allow one.
  if (!findReason()) return replaceFile(path, chunks);
  withWriteLock(dirname(path), () => {
    const reason = findReason();
    if (reason) backUpFiles(io, [path], reason);
    replaceFile(path, chunks);
  });
}
