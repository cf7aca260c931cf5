/** The tags in a test's title decide its tier. The times in test-times.tsv only balance the workers. */

import { readFileSync, writeFileSync } from "node:fs";
import { root } from "./paths.js";

/** @typedef {"quick" | "check" | "full"} Tier `quick` is the part of the check that `npm test` runs. */
/** @typedef {"passed" | "failed" | "skipped" | "not run"} Outcome */
/** @typedef {{ path: string, title: string, seconds: number, outcome: Outcome }} TestResult */
/** @typedef {Map<string, readonly number[]>} FileTimes the seconds of each test file, in the order of `tiers` */

/** @type {readonly Tier[]} */
const tiers = ["quick", "check", "full"];
const table = new URL("test-times.tsv", import.meta.url);
/** The mean time to import a test file, which is loaded even if the tier has none of its tests. */
const loadSeconds = 0.03;

/** @param {string} title */
export const listRequirements = (title) =>
  [...title.matchAll(/\[needs ([^\]]+)\]/g)].map(([, name = ""]) => name);

/**
 * `[needs linux]` does not change the tier, because no program has to be installed for it.
 *
 * @param {string} title
 * @returns {Tier}
 */
export function findTier(title) {
  if (title.includes("[check]")) return "check";
  const hasRequirements = listRequirements(title).some((name) => name !== "linux");
  return hasRequirements || title.includes("[slow]") ? "full" : "quick";
}

/**
 * The check tier loads only these files, which are a tenth of all. `npm test` loads the others.
 *
 * @param {string} path a test file
 */
export const hasCheckTag = (path) => readFileSync(new URL(path, root), "utf8").includes("[check]");

/**
 * @param {Tier} tier
 * @param {string} selection a tier, "long" or "all"
 */
export const isSelected = (tier, selection) =>
  selection === "all" || (selection === "long" ? tier !== "quick" : tier === selection);

/** @param {readonly { seconds: number }[]} items */
export const sumSeconds = (items) => items.reduce((sum, { seconds }) => sum + seconds, 0);

/**
 * @param {FileTimes} times
 * @param {string} path
 * @param {string} selection
 */
export const estimateSeconds = (times, path, selection) =>
  tiers.reduce(
    (sum, tier, index) => sum + ((isSelected(tier, selection) && times.get(path)?.[index]) || 0),
    loadSeconds,
  );

/** @returns {FileTimes} */
export function readTimes() {
  const [, ...lines] = readFileSync(table, "utf8").match(/.+/g) ?? [];
  const rows = lines.map((line) => line.split("\t"));
  return new Map(rows.map(([path = "", ...seconds]) => [path, seconds.map(Number)]));
}

/** @param {FileTimes} times */
export function writeTimes(times) {
  const rows = [...times].map(([path, seconds]) => [path, ...seconds.map((it) => +it.toFixed(1))]);
  writeFileSync(table, [["file", ...tiers], ...rows].map((row) => `${row.join("\t")}\n`).join(""));
}

/**
 * A time can only grow unless all of the file's tests in that tier passed.
 *
 * @param {FileTimes} times
 * @param {readonly TestResult[]} results every test that the loaded files declared
 * @param {readonly string[]} testFiles all that exist
 * @returns {FileTimes}
 */
export const updateTimes = (times, results, testFiles) =>
  new Map(
    testFiles.toSorted().map((path) => {
      const declared = results.filter((test) => test.path === path);
      const seconds = tiers.map((tier, index) => {
        const tests = declared.filter(({ title }) => findTier(title) === tier);
        const passed = tests.filter(({ outcome }) => outcome === "passed");
        const isComplete = declared.length > 0 && passed.length === tests.length;
        return Math.max(sumSeconds(passed), isComplete ? 0 : times.get(path)?.[index] || 0);
      });
      return [path, seconds];
    }),
  );
