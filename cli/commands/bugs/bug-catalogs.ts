/**
 * Finds the injectable bugs of each system, which are the default export of
 * `scenarios/bugs/<name>/catalog.ts`.
 */

import { existsSync, readdirSync } from "node:fs";
import { extname } from "node:path";
import type { BugCatalog, InjectedBug } from "../../../scenarios/engine/bug-search/injected-bug.ts";
import { didYouMean } from "../../../sim/parts/text/nearest.ts";
import { UsageError } from "../../process/usage-error.ts";

export interface ListedBug {
  readonly system: string;
  /**
   * The qualified name, such as "dns-2025/age-from-the-newest-plan". DynamoDB bugs have no prefix.
   */
  readonly name: string;
  readonly bug: InjectedBug;
}

/** This system's bug names have no prefix. */
const defaultSystem = "dynamodb";

const folder = new URL("../../../scenarios/bugs/", import.meta.url);
const catalogUrl = (system: string): URL =>
  new URL(`${system}/catalog${extname(import.meta.url)}`, folder);

/** Returns the names of the systems that have a bug catalog, with DynamoDB first. */
export const listSystemsWithBugs = (): readonly string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && existsSync(catalogUrl(entry.name)))
    .map(({ name }) => name)
    .sort((one, other) => rank(one) - rank(other) || (one < other ? -1 : 1));

const rank = (system: string): number => (system === defaultSystem ? 0 : 1);

/**
 * Loads the bugs of one system without loading any other system. The first bug is the system's
 * canary: a bug that the checks must always catch.
 */
export async function loadSystemBugs(system: string): Promise<readonly ListedBug[]> {
  const known = listSystemsWithBugs();
  if (!known.includes(system)) {
    throw new UsageError(`unknown system "${system}"${didYouMean(system, known)}`);
  }
  const { default: bugs } = (await import(catalogUrl(system).href)) as {
    readonly default: BugCatalog;
  };
  return bugs.map((bug) => ({
    system,
    name: system === defaultSystem ? bug.name : `${system}/${bug.name}`,
    bug,
  }));
}

/** Returns the bugs selected by `--system` and `--bug`, or all bugs if neither is given. */
export async function selectBugs(
  system: string | undefined,
  names: readonly string[] | undefined,
): Promise<readonly ListedBug[]> {
  if (names === undefined) {
    const systems = system === undefined ? listSystemsWithBugs() : [system];
    return (await Promise.all(systems.map(loadSystemBugs))).flat();
  }
  const found: ListedBug[] = [];
  for (const name of new Set(names)) found.push(await findBug(name, system));
  return found;
}

async function findBug(name: string, system: string | undefined): Promise<ListedBug> {
  const slash = name.indexOf("/");
  const owner = system ?? (slash === -1 ? defaultSystem : name.slice(0, slash));
  const systemBugs = await loadSystemBugs(owner);
  const found = systemBugs.find((each) => each.name === name || each.bug.name === name);
  if (found !== undefined) return found;
  // The user may have omitted the system prefix, so suggest names from all systems.
  const candidates =
    owner === system || slash !== -1 ? systemBugs : await selectBugs(undefined, undefined);
  const names = candidates.map((each) => (system === undefined ? each.name : each.bug.name));
  throw new UsageError(`unknown bug "${name}"${didYouMean(name, names)}`);
}
