import { fileURLToPath } from "node:url";

/**
 * The arguments that make a new Node process load our sources from the tests' compile cache.
 * Unlike `--import`, `--require` also applies to a thread that evaluates text.
 */
export const cacheArguments: readonly string[] = [
  "--require",
  fileURLToPath(new URL("compile-cache.js", import.meta.url)),
];

/** The arguments with which a test starts the command-line program in a new Node process. */
export const cliArguments: readonly string[] = [
  ...cacheArguments,
  fileURLToPath(new URL("../cli/main.ts", import.meta.url)),
];
