/** Folders of runs and sweeps, as they lie on a disk. */

import { closeSync, openSync, readdirSync, readFileSync, readSync } from "node:fs";
import { join, relative, sep } from "node:path";
import { isObject, jsonIn } from "../../../scenarios/inputs/parsing.ts";

/** Of a file, for a link in a page of the folder `from`. */
export const addressOf = (from: string, path: string): string =>
  relative(from, path).split(sep).map(encodeURIComponent).join("/");

/** In the order of their names, without links such as `latest`, which lead to one of them. */
export function foldersIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder, { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && !entry.name.startsWith("."))
      .map(({ name }) => name)
      .sort((one, other) => (one < other ? -1 : 1));
  } catch {
    // None of ours, or gone meanwhile.
    return [];
  }
}

/** `store/SCENARIO/INSTANT` is two folders below `store`. */
const deepest = 4;

/** The folder itself, and those within. */
export function* foldersBelow(folder: string, depth = deepest): Generator<string> {
  yield folder;
  if (depth === 0) return;
  for (const name of foldersIn(folder)) yield* foldersBelow(join(folder, name), depth - 1);
}

/** An object that we wrote into a file; undefined where there is none. */
export function jsonFile(path: string): Readonly<Record<string, unknown>> | undefined {
  const value = jsonIn(textOf(path) ?? "");
  return isObject(value) && value.tool === "quorate" ? value : undefined;
}

export function textOf(path: string): string | undefined {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return undefined;
  }
}

/** The beginning of a file that may be long. */
export function beginningOf(path: string): string {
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
