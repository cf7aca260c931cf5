/** Assigns every test to a tier, by the tags in its title. */

import { readFileSync } from "node:fs";

/** @typedef {"quick" | "check" | "full"} Tier `quick` is the part of the check that `npm test` runs. */
/** @typedef {{ path: string, title: string, seconds: number }} TestTime */
/** @typedef {TestTime & { outcome: "passed" | "failed" | "skipped" | "not run" }} TestResult */

const table = new URL("test-times.tsv", import.meta.url);

/** @param {string} title */
export const listRequirements = (title) =>
  [...title.matchAll(/\[needs ([^\]]+)\]/g)].map(([, name = ""]) => name);

/**
 * A test that needs only Linux stays in its tier, because no program has to be installed for it.
 *
 * @param {string} title
 */
const hasRequirements = (title) => listRequirements(title).some((name) => name !== "linux");

/**
 * Ignores the seed that fast-check appends to a title, and the tag of a test that stores a file.
 *
 * @param {{ path: string, title: string }} test
 */
export const toTestId = ({ path, title }) =>
  `${path}\t${title
    .replace(/ \(with seed=.*\)$| \[golden[^\]]*\]/g, "")
    .replaceAll(/\s+/g, " ")
    .trim()}`;

/** @param {readonly { seconds: number }[]} items */
export const sumSeconds = (items) => items.reduce((sum, { seconds }) => sum + seconds, 0);

/** @returns {TestTime[]} */
export const readTimes = () =>
  (readFileSync(table, "utf8").match(/.+/g) ?? []).map((line) => {
    const [, seconds, path = "", title = ""] = /^(\d+\.?\d*)\t(.+)\t(.+)$/.exec(line) ?? [];
    if (!seconds) throw new Error(`test-times.tsv: expected seconds, file and title in "${line}"`);
    return { path, title, seconds: Number(seconds) };
  });

/**
 * @param {{ title: string }} test
 * @returns {Tier}
 */
export function findTier({ title }) {
  if (title.includes("[check]")) return "check";
  return title.includes("[slow]") || hasRequirements(title) ? "full" : "quick";
}

/**
 * @param {Tier | undefined} tier
 * @param {string} selection a tier, "long" or "all"
 */
export const isSelected = (tier, selection) =>
  selection === "all" || (selection === "long" ? tier !== "quick" : tier === selection);
