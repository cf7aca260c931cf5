import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { isDataFile } from "./path.ts";

const references =
  /\b(?:from|import|require)\s*\(?\s*["'](\.[^"']+)["']|\b(?:program(?:<.*>)?|URL)\(\s*["']([^"']+\.[cm]?[jt]s)["']/g;

/** A program is bundled, so its imports can omit these. */
const suffixes = ["", ".ts", ".js", ".json", "/index.ts", "/index.js"];

/**
 * Returns the absolute paths of a user's file and of every file that it imports or passes to
 * `program()`, transitively, by a relative path.
 */
export function listSourceFiles(file: string): readonly string[] {
  if (isDataFile(file)) return [file];
  const found = new Set([file]);
  for (const each of found) {
    const text = readFileSync(each, "utf8");
    for (const [, imported, run] of text.matchAll(references)) {
      const path = resolve(dirname(each), imported ?? run!);
      const candidates = [...suffixes.map((end) => path + end), path.replace(/js$/, "ts")];
      const source = candidates.find((file) => existsSync(file) && statSync(file).isFile());
      if (source !== undefined) found.add(source);
    }
  }
  return [...found];
}
