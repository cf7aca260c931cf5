/** Keeps absolute paths out of pages, because they name the author's account and folders. */

import { existsSync, statSync } from "node:fs";
import { dirname, isAbsolute, win32 } from "node:path";
import { pathToFileURL } from "node:url";
import { joinWithAnd } from "../../sim/faults/fault-formatting.ts";
import { escapeRegExp } from "../../sim/parts/text/escape-regexp.ts";
import { getRelativePath, toPortablePath } from "../files/portable-path.ts";

/** How a path is written in plain text, in a shell command, in JSON and in quoted YAML. */
const spellings: readonly ((path: string) => string)[] = [
  (path) => path,
  (path) => path.replaceAll("'", "'\\''"),
  (path) => JSON.stringify(path).slice(1, -1),
  (path) => path.replaceAll("'", "''"),
];

const pathInText = /(?<![\w.])(?:\/|[A-Z]:[\\/])[^\s"'`,:#()[\]{}/][^\s"'`,:#()[\]{}]*/g;

/** Removes the name of a table from a path such as `tables.yaml#orders`. */
const listFiles = (paths: readonly (string | undefined)[]): string[] =>
  paths.flatMap((path) => path?.replace(/#[^#/\\]+$/, "") ?? []);

const isShortened = (path: string): boolean => win32.isAbsolute(path) && dirname(path) !== path;

function findPathInside(directory: string, path: string): string | undefined {
  const inside = getRelativePath(directory, path) || ".";
  const isInside = isAbsolute(path) && !inside.startsWith("..") && !isAbsolute(inside);
  return isInside && dirname(directory) !== directory ? inside : undefined;
}

/** Says where a page's commands run, if `shortenPaths` leaves only the names of some of their inputs. */
export function describeMovedInputs(
  directory: string,
  inputs: readonly (string | undefined)[],
): string | undefined {
  const names = listFiles(inputs)
    .filter((path) => isShortened(path) && findPathInside(directory, path) === undefined)
    .map((path) => win32.basename(path));
  return names.length === 0
    ? undefined
    : `Run this page's commands in a folder that contains ${joinWithAnd([...new Set(names)])}.`;
}

/**
 * Shortens each absolute path in the strings of plain data. A path inside `directory` becomes
 * relative, so that commands still work there, and any other becomes the file's name.
 *
 * @param known the paths of the inputs. Other text counts as a path only if it names a file.
 */
export function shortenPaths<Data>(
  data: Data,
  directory: string,
  known: readonly (string | undefined)[] = [],
): Data {
  const mentioned = new Set<string>();
  mapStrings(data, (text) => {
    for (const path of text.match(pathInText) ?? []) mentioned.add(path);
    return text;
  });
  const files = [...mentioned].filter((path) => existsSync(path) && statSync(path).isFile());
  const paths = new Set([...listFiles(known), ...files]);
  const replacements = new Map<string, string>();
  for (const path of [...paths].filter(isShortened)) {
    let short = findPathInside(directory, path) ?? win32.basename(path);
    // Different files keep different names, and a name must not look like a flag or YAML syntax.
    while (paths.has(short) || !/^[\p{L}\w.]/u.test(short)) short = `./${short}`;
    paths.add(short);
    replacements.set(pathToFileURL(path).href, short);
    for (const spell of spellings)
      for (const each of [path, toPortablePath(path)]) replacements.set(spell(each), spell(short));
  }
  if (replacements.size === 0) return data;
  const longestFirst = [...replacements.keys()].sort((one, other) => other.length - one.length);
  const pattern = new RegExp(
    `(?<![\\w.])(?:${longestFirst.map(escapeRegExp).join("|")})(?![\\w-])`,
    "g",
  );
  return mapStrings(data, (text) => text.replaceAll(pattern, (path) => replacements.get(path)!));
}

/** An unchanged part is not copied. */
export function mapStrings<Data>(data: Data, convert: (text: string) => string): Data {
  if (typeof data === "string") return convert(data) as Data;
  if (!Array.isArray(data) && data?.constructor !== Object) return data;
  let copy: typeof data | undefined;
  for (const key in data) {
    const value = mapStrings(data[key], convert);
    if (Object.is(value, data[key])) continue;
    copy ??= (Array.isArray(data) ? [...data] : { ...data }) as typeof data;
    copy[key] = value;
  }
  return copy ?? data;
}
