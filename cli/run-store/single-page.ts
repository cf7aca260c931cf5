/** `--report FILE.html` writes a command's page alone, instead of a folder. */

import { mkdirSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { UsageError } from "../process/usage-error.ts";
import type { Io } from "../terminal/io.ts";
import { describeObstacle, replaceOutputFile } from "./existing-files.ts";
import { appendPageHash } from "./output-record.ts";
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
  const problem = withFolderWriteError(io, path, () => describeObstacle(io, path, "--report"));
  if (problem === undefined) return path;
  throw new UsageError(`${displayPath(io, path)} ${problem}: choose another name for --report`);
}

/** @param path from `choosePage` */
export function writePage(io: Io, path: string, html: string): void {
  // The user may have saved a file while the command ran.
  choosePage(io, { page: path });
  withFolderWriteError(io, path, () => {
    mkdirSync(dirname(path), { recursive: true });
    replaceOutputFile(io, path, [appendPageHash(html)]);
  });
}
