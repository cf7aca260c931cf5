import { basename, extname } from "node:path";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";

/** True if the name is a file path. The names of built-in scenarios never contain a dot. */
export const isFile = (name: string): boolean => /\.[cm]?[jt]s$/.test(name);

/** Extracts the file path from the name of a user's scenario or fuzz target. */
export const filePath = (name: string): string =>
  name.startsWith(fuzzPrefix) ? name.slice(fuzzPrefix.length) : name;

/**
 * Converts a scenario's name for use in a file or folder name: "../lab/mine.mjs" becomes "mine".
 */
export function toFileNamePart(name: string): string {
  if (name.startsWith(fuzzPrefix)) return `fuzz-${toFileNamePart(filePath(name))}`;
  return isFile(name) ? basename(name, extname(name)) : name;
}
