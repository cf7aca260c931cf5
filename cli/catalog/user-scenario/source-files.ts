import { existsSync, readFileSync, statSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { isDataFile } from "./path.ts";

/**
 * Returns the absolute paths of a user's file and of every file that it imports or passes to
 * `program()`, transitively, by a relative path.
 */
export function listSourceFiles(file: string): readonly string[] {
  if (isDataFile(file)) return [file];
  const found = new Set([file]);
  for (const each of found) {
    const text = readFileSync(each, "utf8");
    for (const [, path = ""] of text.matchAll(
      /\b(?:from|import|require|program|URL)\s*\(?\s*["'](\.[^"']+)["']/g,
    )) {
      const imported = resolve(dirname(each), path);
      if (existsSync(imported) && statSync(imported).isFile()) found.add(imported);
    }
  }
  return [...found];
}
