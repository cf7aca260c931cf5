/** Loads the CLI and its workers from a bundle (scripts/write-bundles.js) with a code cache. */

import { existsSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { type CacheKey, loadWithCodeCache } from "./code-cache.ts";
import { commands } from "./commands.ts";
import type { main } from "./program.ts";
import type perform from "./worker.ts";

/** A bundle evaluates each of its entry points on demand. */
interface BundleExports {
  load(source: "cli/program.ts"): { readonly main: typeof main };
  load(source: "cli/worker.ts"): { readonly default: typeof perform };
}

const bundles = new URL("../bundles/", import.meta.url);
const sharedKeyName = "quorate:code-cache-key";

/** Each command has its own cache. Command lines that differ only in numbers run the same code. */
export function findCacheKey(args: readonly string[]): CacheKey {
  const [first = "--help"] = args;
  const isCommand = first === "help" || commands.some(({ name }) => name === first);
  // Like `list`, the options `--help` and `--version` need little code.
  const name = isCommand ? first : first.startsWith("-") ? "list" : "run";
  return { name, variant: args.join(" ").replace(/\d+/g, "") };
}

/** Help and the version leave no code cache, which takes megabytes for each command. */
export const isHelpRequest = (args: readonly string[]): boolean =>
  (args[0] ?? "help") === "help" ||
  args.some((word) => /^(-h|--?help(-all)?|-V|--version)$/.test(word));

/** Prefers the command's own bundle. There is no bundle when the CLI runs from its sources. */
export function loadBundledProgram(key: CacheKey, folder = bundles) {
  const file = [key.name, "main"]
    .map((name) => fileURLToPath(new URL(`${name}.cjs`, folder)))
    .find(existsSync);
  if (file === undefined) return undefined;
  setEnvironmentData(sharedKeyName, key);
  const { exports, saveCache } = loadWithCodeCache(file, key);
  return { main: (exports as BundleExports).load("cli/program.ts").main, saveCache };
}

/** A worker shares the main thread's cache, and adds to it after a task. */
export function loadBundledWorker(folder = bundles): typeof perform {
  const { name, variant } = getEnvironmentData(sharedKeyName) as CacheKey;
  const file = fileURLToPath(new URL("main.cjs", folder));
  const { exports, saveCache } = loadWithCodeCache(file, { name, variant: `worker ${variant}` });
  const worker = (exports as BundleExports).load("cli/worker.ts");
  return async (task) => {
    const result = await worker.default(task);
    // An assignment sends its results through its port, so the pool may already be terminating.
    if (!("port" in task)) saveCache();
    return result;
  };
}
