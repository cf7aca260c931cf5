/** `--report FILE.html` writes a command's page alone, instead of a folder. */

import { lstatSync, mkdirSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { replaceFile } from "../files/write-file.ts";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { canOverwrite } from "./output-folder.ts";
import { appendPageHash, checkPageHash, listHashes, readRecordsOf } from "./output-record.ts";
import { checkFolder, displayPath, withFolderWriteError } from "./store.ts";

export interface PageFlag {
  /** The value of `--report`. The flag `report` is that of `--no-report`. */
  readonly page?: string | undefined;
}

/**
 * Returns the absolute path of the page, if the user asked for one. Nothing is created.
 *
 * @throws UsageError if the page cannot be written, or would replace a file of the user
 */
export function choosePage(io: Io, { page }: PageFlag): string | undefined {
  if (page === undefined) return undefined;
  if (!/\.html?$/i.test(page))
    throw new UsageError(
      `invalid --report "${page}": expected a file name that ends in .html, or --out for a folder`,
    );
  const path = resolve(io.directory, page);
  checkFolder(io, dirname(path));
  const problem = withFolderWriteError(io, path, () => describeObstacle(path));
  if (problem === undefined) return path;
  throw new UsageError(
    `${displayPath(io, path)} ${problem}: remove it, or choose another name for --report`,
  );
}

function describeObstacle(path: string): string | undefined {
  if (canOverwrite(path)) return undefined;
  const stats = lstatSync(path);
  if (!stats.isFile()) return `is a ${stats.isDirectory() ? "folder" : "link or device"}`;
  if (stats.size === 0) return "is empty, as when output is redirected to it";
  const isEdited = checkPageHash(path) === false || listHashes(readRecordsOf([path]), path).length;
  return isEdited ? "has changed since Quorate wrote it" : "was not written by --report";
}

/** @param path from `choosePage` */
export function writePage(io: Io, path: string, html: string): void {
  // The user may have saved a file while the command ran.
  choosePage(io, { page: path });
  withFolderWriteError(io, path, () => {
    mkdirSync(dirname(path), { recursive: true });
    replaceFile(path, [appendPageHash(html)]);
  });
}
