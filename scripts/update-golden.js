/**
 * Usage: node scripts/update-golden.js [PATH | SCENARIO]...
 *
 * Rewrites the files that tests store: all of them, those of the tests under a path, or those that a
 * scenario changes.
 */

import { posix } from "node:path";
import { closest } from "fastest-levenshtein";
import { listSources } from "./paths.js";
import { hasGoldenTests, listScenarioNames } from "./select-golden.js";
import { runTestFiles } from "./test-batches.js";
import { estimateSeconds, readTimes } from "./test-tiers.js";

const args = process.argv.slice(2).map((arg) => posix.normalize(arg.replaceAll("\\", "/")));
const testFiles = listSources().filter((path) => path.endsWith(".test.ts") && hasGoldenTests(path));
const scenarios = listScenarioNames();
const names = args.filter((arg) => scenarios.includes(arg));
const paths = args.filter((arg) => !names.includes(arg)).flatMap(findTestFiles);
const times = readTimes();

process.env.UPDATE_GOLDEN = "1";
if (paths.length > 0) update(paths, "golden");
if (names.length > 0 || args.length === 0) {
  update(testFiles, names.length > 0 ? `golden:${names}` : "golden");
  // Some lists are built from other stored files, such as the outcomes of the scenarios.
  update(testFiles, "golden:");
}

/**
 * @param {readonly string[]} selected
 * @param {string} selection
 */
function update(selected, selection) {
  const files = [...new Set(selected)].map((path) => ({
    path,
    seconds: 2 + (selection === "golden" ? estimateSeconds(times, path, "all") : 0),
  }));
  const { hasPassed, results } = runTestFiles(files, selection, []);
  if (!hasPassed) process.exitCode = 1;
  for (const { outcome, path, title } of results)
    if (outcome === "failed" || outcome === "skipped")
      console.error(`${outcome.toUpperCase().padEnd(8)} ${path} › ${title}`);
}

/** @param {string} prefix */
function findTestFiles(prefix) {
  const found = testFiles.filter((path) => path.startsWith(prefix));
  if (found.length > 0) return found;
  const nearest = closest(prefix, [...scenarios, ...testFiles, ...testFiles.map(posix.dirname)]);
  console.error(
    `"${prefix}" is no scenario, and no test there stores a file: did you mean ${nearest}?`,
  );
  return process.exit(254);
}
