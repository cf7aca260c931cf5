/**
 * Runs test files in a few large batches. A new worker spends seconds loading the simulator and
 * warming up the JIT compiler, which is more than most test files take to run.
 */

import { spawnSync } from "node:child_process";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { fileURLToPath } from "node:url";
import { output, root } from "./paths.js";
import { sumSeconds } from "./test-tiers.js";

/** @typedef {{ path: string, seconds: number }} TestFile */
/** @typedef {import("./test-tiers.js").TestResult} TestResult */

/**
 * Files share a worker only if their first match is the same. quorate/aws/register permanently
 * captures every SDK client of its worker, and the other AWS tests replace global timers and clocks.
 */
const isolatedGroups = [/^aws\/clock\/register\.test/, /^aws\//, /./];

/** These tests depend on real time and mostly wait, so they run after all others have finished. */
const realTimeFiles = [
  "cli/commands/test/test.test.ts",
  "cli/commands/test/verdicts.test.ts",
  "scenarios/validation/mongodb/real-replica-set.test.ts",
];

/**
 * Splits files into parts of about equal time. Neighbors stay together, as they run the same code.
 *
 * @param {readonly TestFile[]} files
 * @param {number} maxMeanSeconds
 */
export function splitByTime(files, maxMeanSeconds) {
  const total = sumSeconds(files);
  const length = Math.ceil(total / maxMeanSeconds);
  let end = 0;
  const indexes = files.map(({ seconds }) =>
    Math.floor((((end += seconds) - seconds / 2) / total) * length),
  );
  return [...new Set(indexes)].map((part) =>
    files.filter((_, index) => Object.is(indexes[index], part)),
  );
}

/**
 * @param {readonly TestFile[]} files
 * @param {string} selection a tier, "long" or "all"
 * @param {readonly string[]} flags for ava
 */
export function runTestFiles(files, selection, flags) {
  // Many slow tests only wait for a server, a browser or a disk, which would leave a core idle.
  const workers = availableParallelism() + (selection === "quick" ? 0 : 1);
  const hasFlag = (/** @type {RegExp} */ name) => flags.some((flag) => name.test(flag));
  const args = hasFlag(/^(-c|--concurrency)\b/) ? flags : [...flags, `--concurrency=${workers}`];
  // ava fails if no title matches, and a TAP stream has only one plan.
  const isOneRun = selection === "quick" || hasFlag(/^(-m|--match|-t|--tap)\b/);
  const deferred = files.filter(({ path }) => !isOneRun && realTimeFiles.includes(path));
  const others = files.filter((file) => !deferred.includes(file));
  const batchSeconds = Math.min(Math.max(sumSeconds(files) / workers, 20), 150);
  const batches = isolatedGroups
    .map((group) =>
      others.filter(({ path }) => isolatedGroups.find((each) => each.test(path)) === group),
    )
    .flatMap((group) => splitByTime(group, batchSeconds))
    // A free worker takes the next batch, so this order lets the cores finish together.
    .sort((a, b) => sumSeconds(b) - sumSeconds(a));
  const runs = [batches, splitByTime(deferred, batchSeconds)]
    .filter(({ length }) => length > 0)
    .map((each) => runBatches(each, selection, args));
  return {
    hasPassed: runs.every(({ hasPassed }) => hasPassed),
    results: runs.flatMap(({ results }) => results),
  };
}

/**
 * @param {readonly TestFile[][]} batches
 * @param {string} selection
 * @param {readonly string[]} flags
 * @returns {{ hasPassed: boolean, results: TestResult[] }}
 */
function runBatches(batches, selection, flags) {
  mkdirSync(output, { recursive: true });
  const folder = mkdtempSync(fileURLToPath(new URL("batches-", output)));
  const resultFiles = batches.map((files, index) => {
    const name = join(folder, `batch-${index + 1}`);
    const args = [files.map(({ path }) => path), selection, `${name}.json`];
    writeFileSync(
      `${name}.js`,
      `import { declareBatch } from "../../scripts/declare-tests.js";\n` +
        `await declareBatch(...${JSON.stringify(args)});\n`,
    );
    return `${name}.json`;
  });
  const ava = "node_modules/ava/entrypoints/cli.mjs";
  const { status } = spawnSync(process.execPath, [ava, ...flags], {
    cwd: root,
    stdio: "inherit",
    env: { ...process.env, TEST_BATCHES: basename(folder) },
  });
  const results = resultFiles
    .filter(existsSync)
    .flatMap((file) => JSON.parse(readFileSync(file, "utf8")));
  rmSync(folder, { recursive: true });
  return { hasPassed: status === 0, results };
}
