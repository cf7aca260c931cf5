import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { extname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { filePath } from "../../catalog/user-scenario/path.ts";
import { listSourceFiles } from "../../catalog/user-scenario/source-files.ts";
import { toLoadableUrl } from "../../process/module-url.ts";

/**
 * Hashes all code that determines a run's result: the simulator, properties, scenarios and the CLI
 * that writes results. A sweep must not resume from the results of different code.
 *
 * @param scenarios the folder that contains the scenarios
 * @param userFiles the user's own scenario files
 * @param locate returns the URL from which a module is loaded
 */
export function hashProgram(
  scenarios: URL,
  userFiles: readonly string[] = [],
  locate = toLoadableUrl,
): string {
  const hash = createHash("sha256");
  for (const folder of [...listProgramFolders(locate), fileURLToPath(scenarios)]) {
    // The build stores the bundle's digest, because hashing the bundle takes as long as a short run.
    const hasDigest = existsSync(join(folder, "main.sha256"));
    for (const name of hasDigest ? ["main.sha256"] : listProgramFiles(folder))
      hash.update(`${name}\n`).update(readFileSync(join(folder, name)));
  }
  for (const file of userFiles.flatMap(listSourceFiles))
    hash.update(`${file}\n`).update(readFileSync(file));
  return hash.digest("hex").slice(0, 16);
}

/** Returns the text of a YAML or JSON scenario, and its parsed, masked tables. */
export async function getScenarioInputs(directory: string, name: string) {
  const { getLoadedInputs } = await import("../../catalog/user-scenario/load-data-file.ts");
  return getLoadedInputs(resolve(directory, filePath(name)));
}

/** Table files are hashed as parsed, so that the hash cannot confirm a guessed secret. */
export async function hashScenarioInputs(directory: string, names: readonly string[]) {
  const inputs = await Promise.all(names.map((name) => getScenarioInputs(directory, name)));
  return createHash("sha256").update(JSON.stringify(inputs)).digest("hex");
}

/** A bundle is one folder that has the whole program in far fewer files. */
function listProgramFolders(locate: (url: URL) => string): readonly string[] {
  const worker = new URL("../../worker.js", import.meta.url);
  const loaded = locate(worker);
  const folders =
    loaded === worker.href
      ? ["sim", "properties", "scenarios", "cli"].map((name) => new URL(`../${name}`, worker))
      : [new URL(".", loaded)];
  return folders.map((folder) => fileURLToPath(folder));
}

/**
 * Lists the program's files under this folder in sorted order, excluding tests and type
 * declarations.
 */
export function listProgramFiles(folder: string): readonly string[] {
  const extension = extname(import.meta.url);
  return readdirSync(folder, { recursive: true, encoding: "utf8" })
    .filter((name) => [extension, ".cjs"].includes(extname(name)))
    .filter((name) => !/\.(test|test-helper|d)\.[a-z]+$/.test(name))
    .sort((one, other) => (one < other ? -1 : 1));
}
