/**
 * Usage: node scripts/run-tests.js quick|check|full|long|all [PATH...] [--record] [--AVA-FLAG=VALUE...]
 *
 * `long` is every test that is not quick. `--record` writes the measured times to test-times.tsv.
 * `full` also takes `--list` and `--shard=N`.
 */

import { posix } from "node:path";
import { closest } from "fastest-levenshtein";
import { listSources } from "./paths.js";
import { runTestFiles } from "./test-batches.js";
import { listShards, openProgress } from "./test-shards.js";
import { estimateSeconds, hasCheckTag, readTimes, updateTimes, writeTimes } from "./test-tiers.js";

const [selection = "", ...args] = process.argv.slice(2);
if (!["quick", "check", "full", "long", "all"].includes(selection))
  reject(`unknown tier "${selection}": expected quick, check, full, long or all`);
const flags = args.filter((arg) => arg.startsWith("-") && arg !== "--record");
const prefixes = args.filter((arg) => !arg.startsWith("-")).map(posix.normalize);
const testFiles = listSources().filter((path) => path.endsWith(".test.ts"));
const paths =
  prefixes.length === 0
    ? testFiles.filter((path) => selection !== "check" || hasCheckTag(path))
    : [...new Set(prefixes.flatMap(findTestFiles))].sort();

const times = readTimes();
const files = paths.map((path) => ({ path, seconds: estimateSeconds(times, path, selection) }));

/** @type {import("./test-tiers.js").TestResult[]} */
const results = [];
/** @type {string[]} printed last, because a CI service may keep only the end of the output */
const summary = [];
if (selection === "full") runShards();
else run(files, flags);
if (args.includes("--record")) writeTimes(updateTimes(times, results, testFiles));
for (const { outcome, path, title } of results)
  if (outcome === "failed" || outcome === "skipped")
    summary.push(`${outcome.toUpperCase().padEnd(8)} ${path} › ${title}`);
// CI installs everything that the check needs.
if (selection === "check" && results.some(({ outcome }) => outcome === "skipped"))
  process.exitCode = 1;
for (const line of summary) console.error(line);
const loaded = new Set(results.map(({ path }) => path));
const hasRunNothing =
  loaded.size === files.length && results.every(({ outcome }) => outcome === "not run");
if (hasRunNothing && !process.exitCode)
  reject(`the ${selection} tier has no test in ${prefixes.join(", ")}`);

/**
 * @param {typeof files} selected
 * @param {readonly string[]} avaFlags
 */
function run(selected, avaFlags) {
  const finished = runTestFiles(selected, selection, avaFlags);
  results.push(...finished.results);
  summary.push(...finished.problems.map((problem) => `FAILED   ${problem}`));
  if (!finished.hasPassed) process.exitCode = 1;
  return finished;
}

function runShards() {
  const shards = listShards(files);
  const chosen = flags
    .filter((flag) => flag !== "--list")
    .map(
      (flag) =>
        shards[Number(/^--shard=(\d+)$/.exec(flag)?.[1]) - 1] ??
        reject(
          `unknown flag "${flag}": expected --list, --record, or --shard=N with N from 1 to ${shards.length}`,
        ),
    );
  const progress = openProgress();
  for (const shard of chosen.length > 0 ? chosen : shards) {
    const pending = progress.listPending(shard.files);
    const isPartial = pending.length > 0 && pending.length < shard.files.length;
    const remaining = isPartial ? `, ${pending.length} of ${shard.files.length} files left` : "";
    if (pending.length === 0 || flags.includes("--list")) {
      console.log(`${pending.length === 0 ? "passed " : "pending"}  ${shard.name}${remaining}`);
      continue;
    }
    console.log(`running  ${shard.name}${remaining}`);
    const started = performance.now();
    const finished = run(pending, []);
    progress.add(finished.reliableResults);
    const seconds = Math.round((performance.now() - started) / 1_000);
    summary.push(`${finished.hasPassed ? "passed" : "FAILED"}   ${shard.name} (${seconds} s)`);
  }
}

/** @param {string} prefix */
function findTestFiles(prefix) {
  const found = testFiles.filter((path) => path.startsWith(prefix));
  if (found.length > 0) return found;
  const names = testFiles.flatMap((path) => [path, posix.dirname(path), path.replace(/\/.*/, "")]);
  return reject(
    `no test file starts with "${prefix}": did you mean ${closest(prefix, names)}? Write flags as --name=value.`,
  );
}

/**
 * @param {string} message
 * @returns {never}
 */
function reject(message) {
  console.error(message);
  process.exit(254);
}
