/** Finds the bugs of each system: `scenarios/systems/<name>/bugs.ts` exports them by default. */

import { existsSync, readdirSync } from "node:fs";
import { extname } from "node:path";
import type {
  BugCatalogue,
  InjectedBug,
} from "../../../scenarios/engine/bug-search/injected-bug.ts";
import { didYouMean } from "../../../sim/parts/nearest.ts";
import { UsageError } from "../../usage-error.ts";

/** A bug, and the system that has it. */
export interface ListedBug {
  readonly system: string;
  /** "dns-2025/age-from-the-newest-plan"; DynamoDB's go by their own name alone. */
  readonly name: string;
  readonly bug: InjectedBug;
}

/** Its bugs need no system in front of their names, as in version 0.1.0. */
const usual = "dynamodb";

const folder = new URL("../../../scenarios/systems/", import.meta.url);
const file = (system: string): URL => new URL(`${system}/bugs${extname(import.meta.url)}`, folder);

/** Names of the systems that have a catalogue, DynamoDB first. */
export const systemsWithBugs = (): readonly string[] =>
  readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && existsSync(file(entry.name)))
    .map(({ name }) => name)
    .sort((one, other) => rank(one) - rank(other) || (one < other ? -1 : 1));

const rank = (system: string): number => (system === usual ? 0 : 1);

/** Loads the bugs of one system, and no other system. The first is its canary. */
export async function bugsOf(system: string): Promise<readonly ListedBug[]> {
  const known = systemsWithBugs();
  if (!known.includes(system)) {
    throw new UsageError(`unknown system "${system}"${didYouMean(system, known)}`);
  }
  const { default: bugs } = (await import(file(system).href)) as { readonly default: BugCatalogue };
  return bugs.map((bug) => ({
    system,
    name: system === usual ? bug.name : `${system}/${bug.name}`,
    bug,
  }));
}

/** The bugs that were asked for, by `--system` and `--bug`; all, if by neither. */
export async function bugsAsked(
  system: string | undefined,
  names: readonly string[] | undefined,
): Promise<readonly ListedBug[]> {
  if (names === undefined) {
    const systems = system === undefined ? systemsWithBugs() : [system];
    return (await Promise.all(systems.map(bugsOf))).flat();
  }
  const found: ListedBug[] = [];
  for (const name of new Set(names)) found.push(await bugNamed(name, system));
  return found;
}

async function bugNamed(name: string, system: string | undefined): Promise<ListedBug> {
  const slash = name.indexOf("/");
  const owner = system ?? (slash === -1 ? usual : name.slice(0, slash));
  const among = await bugsOf(owner);
  const found = among.find((each) => each.name === name || each.bug.name === name);
  if (found !== undefined) return found;
  // Its system may have been left out.
  const others = owner === system || slash !== -1 ? among : await bugsAsked(undefined, undefined);
  const names = others.map((each) => (system === undefined ? each.name : each.bug.name));
  throw new UsageError(`unknown bug "${name}"${didYouMean(name, names)}`);
}
