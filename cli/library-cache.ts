/** Loads the library's bundle with a code cache. scripts/write-bundles.js compiles this to CommonJS. */

import { createRequire, Module } from "node:module";
import { dirname, join } from "node:path";
import { setTimeout } from "node:timers";
import { runInThisContext } from "node:vm";
import { loadWithCodeCache } from "./code-cache.ts";

/**
 * Registers main.cjs for the `require` that follows. It does nothing if the command line has loaded
 * the bundle, or in a sandbox such as Jest's, whose globals and mocks the bundle must share.
 */
export function preloadLibrary(parent: NodeJS.Module): void {
  if (runInThisContext("Object") !== Object || !(parent instanceof Module)) return;
  const file = join(dirname(parent.filename), "main.cjs");
  if (file in createRequire(file).cache) return;
  // The command line's own caches are valid only for its V8 flags.
  const { saveCache } = loadWithCodeCache(file, {
    name: "library",
    variant: process.argv[1] ?? "",
  });
  process.once("exit", saveCache);
  // AVA and Vitest end their workers without an exit event. A timer fires after a synchronous test.
  setTimeout(saveCache, 1_000).unref();
}
