import { existsSync, readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** A file of the user's and what it imports by a relative path, as far as that goes: whole paths. */
export function codeOf(file: string): readonly string[] {
  const found = new Set([file]);
  for (const each of found) {
    const text = readFileSync(each, "utf8");
    for (const [, path = ""] of text.matchAll(/\b(?:from|import)\s*\(?\s*["'](\.[^"']+)["']/g)) {
      const imported = resolve(dirname(each), path);
      if (existsSync(imported)) found.add(imported);
    }
  }
  return [...found];
}
