import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { codeOf } from "../../catalog/user-scenario/code-of.ts";

/**
 * A hash over everything that decides a run: the program's simulation, properties and scenarios,
 * and what writes its results. A sweep must not go on with what another program has judged.
 *
 * @param scenarios the folder that the scenarios are taken from
 * @param own files with scenarios of the user's own
 */
export function programMark(scenarios: URL, own: readonly string[] = []): string {
  const root = fileURLToPath(new URL("../../../", import.meta.url));
  const hash = createHash("sha256");
  const folders = ["sim", "properties", "scenarios", "cli"].map((name) => join(root, name));
  for (const folder of [...folders, fileURLToPath(scenarios)]) {
    for (const name of codeIn(folder))
      hash.update(`${name}\n`).update(readFileSync(join(folder, name)));
  }
  for (const file of own.flatMap(codeOf)) hash.update(`${file}\n`).update(readFileSync(file));
  return hash.digest("hex").slice(0, 16);
}

/** Files of the program in this folder and below, in order: what runs, not what tests it. */
export function codeIn(folder: string): readonly string[] {
  const extension = extname(import.meta.url);
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(extension) && !/\.(test|test-helper|d)\.[a-z]+$/.test(name))
    .sort((one, other) => (one < other ? -1 : 1));
}
