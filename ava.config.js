import { availableParallelism } from "node:os";
import { setFlagsFromString } from "node:v8";
// Node unloads an addon with the last thread that uses it, and SWC crashes if it is loaded again.
import "@swc/core";
import { tuneV8 } from "./cli/process/v8-flags.ts";
import { generateSources } from "./scripts/generate-sources.js";
import { cacheArguments } from "./scripts/node-arguments.ts";
import { sourceFolders } from "./scripts/paths.js";

await generateSources();

// The flags are set before any worker starts, because each set has its own compile cache.
// Like a short run, tests execute much code briefly.
tuneV8("run");
// Most of a test's objects die with its run, and no core is free to help collect them.
setFlagsFromString("--min-semi-space-size=64");
setFlagsFromString("--no-parallel-scavenge");

// Set by scripts/run-tests.js.
const batches = process.env.TEST_BATCHES;
// ava reads this file only once, so each worker must then update the generated sources.
const isWatching = process.argv.some((arg) => /^(--watch(=true)?|-[a-z]*w[a-z]*)$/.test(arg));

export default {
  files: [batches ? `dist-test/${batches}/*.js` : `{${sourceFolders}}/**/*.test.ts`],
  sortTestFiles: (/** @type {string} */ a, /** @type {string} */ b) =>
    a.localeCompare(b, "en", { numeric: true }),
  concurrency: availableParallelism(),
  extensions: ["js", "ts"],
  nodeArguments: cacheArguments,
  require: ["./scripts/ava-setup.js"],
  environmentVariables: {
    AWS_EC2_METADATA_DISABLED: "true",
    TEST_WATCHING: isWatching ? "true" : "",
  },
  watchMode: {
    ignoreChanges: ["dist*/**", "store/**", "quorate-failures/**", "**/*.generated.ts"],
  },
  timeout: "15m",
};
