/** File system helpers for the folders of stored runs and sweeps. */

import { closeSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import { join } from "node:path";
import { getRelativePath } from "../../aws/files/portable-path.ts";
import { isObject, tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { splitIntoLines } from "../../sim/parts/text/lines.ts";
import { readText, readTextChunks } from "./text-file.ts";

/** Returns the relative URL of a file, for a link in a page in the folder `from`. */
export const relativeUrl = (from: string, path: string): string =>
  getRelativePath(from, path).split("/").map(encodeURIComponent).join("/");

/**
 * Lists subfolders in name order. Skips symbolic links such as `latest`, which point to one of
 * them.
 */
export function listSubfolders(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !entry.name.startsWith("."))
      .map(({ name }) => name)
      .sort((one, other) => (one < other ? -1 : 1));
  } catch {
    // The folder is unreadable or has been removed.
    return [];
  }
}

/**
 * The maximum search depth. A default run folder, `store/SCENARIO/INSTANT`, is two levels below
 * `store`.
 */
const maxDepth = 4;

/** Yields the folder and its subfolders, recursively. */
export function* walkFolders(folder: string, depth = maxDepth): Generator<string> {
  yield folder;
  if (depth === 0) return;
  for (const name of listSubfolders(folder)) yield* walkFolders(join(folder, name), depth - 1);
}

/**
 * Reads a JSON file that Quorate wrote. Returns undefined if the file is missing or is not such a
 * file.
 */
export function readQuorateJson(path: string): Readonly<Record<string, unknown>> | undefined {
  const value = tryParseJson(tryReadText(path) ?? "");
  return isObject(value) && value.tool === "quorate" ? value : undefined;
}

/** Accepts the encodings and line endings in which Git or an editor may have saved the file. */
export function tryReadText(path: string): string | undefined {
  try {
    return readText(path);
  } catch {
    return undefined;
  }
}

export function tryReadFile(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return undefined;
  }
}

/** Reads the first 16 KB of a file, or returns an empty string on error. */
export function readFileStart(path: string): string {
  const bytes = Buffer.alloc(16_384);
  try {
    const file = openSync(path, "r");
    try {
      return bytes.toString("utf8", 0, readSync(file, bytes));
    } finally {
      closeSync(file);
    }
  } catch {
    return "";
  }
}

/** Reads the first line of a file, however long it is, or returns an empty string on error. */
export function readFirstLine(path: string): string {
  try {
    for (const [line] of splitIntoLines(readTextChunks(path))) if (line !== undefined) return line;
  } catch {
    // The file is missing, or is not text.
  }
  return "";
}
