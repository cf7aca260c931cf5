/** Scenarios in files of the user's own: `quorate run ./mine.mjs`. */

import { readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, extname, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { prepare } from "../../../scenarios/engine/runner/prepare.ts";
import { type Scenario, scenario } from "../../../scenarios/engine/scenario.ts";
import { UsageError } from "../../usage-error.ts";
import { mistakeIn, ownMistake } from "./mistake.ts";
import { whyNoScenario } from "./why-no-scenario.ts";

/**
 * The scenario that a file exports by default. It goes by the path that was given, so that commands which
 * name it find it again.
 *
 * @throws UsageError that says what is wrong in the file, and on which line
 */
export async function loadOwn(directory: string, path: string): Promise<Scenario> {
  const module = await importOwn(directory, path);
  const exported = scenario(exportedBy(module) as Scenario);
  const reason = whyNoScenario(exported, module);
  if (reason !== undefined) throw new UsageError(`${path} ${reason}`);
  return { ...validateOwn(directory, path, () => exported), name: path };
}

/** Builds and deploys a scenario, and reports any error as an error in the user's file. */
export function validateOwn(directory: string, path: string, build: () => Scenario): Scenario {
  try {
    const built = build();
    prepare(built, { seed: built.seeds.first, changes: {} });
    return built;
  } catch (error) {
    throw new UsageError(ownMistake(error, directory) ?? `${path}: ${(error as Error).message}`);
  }
}

export async function importOwn(
  directory: string,
  path: string,
): Promise<{ readonly default?: unknown }> {
  const file = resolve(directory, path);
  if (!statSync(file, { throwIfNoEntry: false })?.isFile()) {
    throw new UsageError(`cannot read ${path}: there is no such file`);
  }
  await learnTypeScript(file, path);
  try {
    return await import(pathToFileURL(file).href);
  } catch (error) {
    if ((error as { readonly code?: unknown }).code === "ERR_REQUIRE_CYCLE_MODULE") {
      const instead = 'name it .mts, or write "type": "module" into package.json';
      throw new UsageError(`${path} is taken for CommonJS: ${instead}`);
    }
    throw new UsageError(mistakeIn(file, directory, error) ?? `${path}: ${String(error)}`);
  }
}

/** TypeScript that was compiled to CommonJS has its default export within the module's. */
export function exportedBy({ default: exported }: { readonly default?: unknown }): unknown {
  const inner = exported as { readonly default?: unknown } | undefined;
  return inner?.default ?? exported;
}

/** Node reads TypeScript from 22.18 on; an older one does if `tsx` is installed beside the file. */
async function learnTypeScript(file: string, path: string): Promise<void> {
  const canRead = (process.features as { readonly typescript?: unknown }).typescript;
  const isCompiled = extname(import.meta.url) === ".js";
  if (!/\.[cm]?ts$/.test(file) || canRead || !isCompiled) return;
  try {
    const { resolve: find } = createRequire(file);
    const tsx = find("tsx/package.json");
    const { exports } = JSON.parse(readFileSync(tsx, "utf8"));
    const api = resolve(dirname(tsx), exports["./esm/api"].import.default);
    const { register } = await import(pathToFileURL(api).href);
    register();
  } catch {
    throw new UsageError(
      `${path} is TypeScript, which Node ${process.versions.node} cannot read alone: expected Node 22.18 or later, or \`npm install tsx\``,
    );
  }
}
