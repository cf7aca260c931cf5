import { basename, extname } from "node:path";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";

/** Whether a scenario is named by its file: no scenario of ours has a dot in its name. */
export const isFile = (name: string): boolean => /\.[cm]?[jt]s$/.test(name);

/** The path in the name of a user's scenario or fuzz target. */
export const filePath = (name: string): string =>
  name.startsWith(fuzzPrefix) ? name.slice(fuzzPrefix.length) : name;

/** A scenario's name as part of a file's or folder's: "mine" for "../lab/mine.mjs". */
export function inFileNames(name: string): string {
  if (name.startsWith(fuzzPrefix)) return `fuzz-${inFileNames(filePath(name))}`;
  return isFile(name) ? basename(name, extname(name)) : name;
}
