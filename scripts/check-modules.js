/** Runs `npm test` with V8's coverage, and fails if it leaves a module untested. Flags go to ava. */

import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync, rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { listSources } from "./compile.js";
import { listCoveredModules } from "./module-coverage.js";
import { root, toCompiledUrl } from "./paths.js";

/** Tests, benchmarks and build scripts are not part of the product. */
const developmentFiles = [
  /\.test(-helper)?\.ts$/,
  /^(bench|scripts|cli\/fixtures)\//,
  /^(cli\/catalog\/write-index|api\/compat\/released-entry-points)\.ts$/,
];

/** These cannot run with Node alone. The long tier tests them. */
const needOtherPrograms = new Set([
  "cli/commands/site/playground/worker.ts",
  "cli/commands/sweep/redis/batch-runner.ts",
  "cli/commands/sweep/redis/exchange.ts",
  "cli/commands/sweep/redis/dispatcher.ts",
  "cli/commands/sweep/redis/open-sweeps.ts",
  "cli/commands/sweep/redis/work.ts",
]);

const coverage = new URL("coverage/", root);
rmSync(coverage, { recursive: true, force: true });
const { status } = spawnSync(
  process.execPath,
  ["scripts/run-tests.js", "quick", ...process.argv.slice(2)],
  {
    cwd: root,
    stdio: "inherit",
    env: { ...process.env, NODE_V8_COVERAGE: fileURLToPath(coverage) },
  },
);

const covered = new Set(
  readdirSync(coverage).flatMap((name) =>
    listCoveredModules(JSON.parse(readFileSync(new URL(name, coverage), "utf8")).result),
  ),
);
const modules = listSources()
  .filter((path) => !developmentFiles.some((pattern) => pattern.test(path)))
  .map((path) => ({ path, url: toCompiledUrl(new URL(path, root).href) }))
  // A module that has only types compiles to nothing but its source map.
  .filter(({ url }) => !readFileSync(new URL(url), "utf8").startsWith("//# sourceMappingURL"));
const needsOtherProgram = (/** @type {string} */ path) =>
  needOtherPrograms.has(path) || path.startsWith("reports/browser/");
const untested = modules.filter(({ url }) => !covered.has(url)).map(({ path }) => path);

console.log(
  `The quick tests ran code in ${modules.length - untested.length} of ${modules.length} modules.`,
);
for (const path of untested) {
  console.log(
    `  ${path}: ${needsOtherProgram(path) ? "needs Redis or a browser" : "ERROR, no quick test calls this module"}`,
  );
}
process.exitCode = status === 0 && untested.every(needsOtherProgram) ? 0 : 1;
