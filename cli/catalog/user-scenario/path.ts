import { basename, extname } from "node:path";
import { fuzzPrefix } from "../../../scenarios/engine/fuzz/prefix.ts";
import { splitSystemSuffix } from "../system-suffix.ts";

/** True if the name is a file path. The names of built-in scenarios never contain a dot. */
export const isFile = (name: string): boolean =>
  /\.[cm]?[jt]s$/.test(splitSystemSuffix(name).base) || isDataFile(name);

/** True if the name is the path of a scenario in YAML or JSON. */
export const isDataFile = (name: string): boolean =>
  /\.(ya?ml|json)$/i.test(splitSystemSuffix(name).base);

export const isCodeFile = (name: string): boolean => isFile(name) && !isDataFile(name);

/** Extracts the file path from the name of a user's scenario or fuzz target. */
export function filePath(name: string): string {
  const { base, system } = splitSystemSuffix(name);
  if (system !== undefined) return filePath(base);
  return name.startsWith(fuzzPrefix) ? name.slice(fuzzPrefix.length) : name;
}

/**
 * Converts a scenario's name for use in a file or folder name: "../lab/mine.mjs" becomes "mine".
 */
export function toFileNamePart(name: string): string {
  const { base, system } = splitSystemSuffix(name);
  if (system !== undefined) return `${toFileNamePart(base)}-${system.replaceAll(/\W+/g, "-")}`;
  if (name.startsWith(fuzzPrefix)) return `fuzz-${toFileNamePart(filePath(name))}`;
  return isFile(name) ? basename(name, extname(name)) : name;
}
