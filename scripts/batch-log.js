/** A batch logs its progress line by line, so that a crash can be traced to a test. */

import { existsSync, readFileSync } from "node:fs";

/** @typedef {import("./test-tiers.js").TestResult} TestResult */
/**
 * @typedef {object} LogEntry
 * @property {string} [started] a test, or a file that is being imported
 * @property {string} [brokenFile] a file that did not load, or whose hook failed
 * @property {TestResult[]} [results] one for every test of the files that loaded
 * @property {boolean} [hasEndedNormally]
 */

/**
 * An error outside a test could be that of any file, so it makes all results of the batch unreliable.
 *
 * @param {string} logFile
 * @param {readonly string[]} paths the batch's test files
 */
export function readBatchLog(logFile, paths) {
  const lines = existsSync(logFile) ? readFileSync(logFile, "utf8").split("\n").slice(0, -1) : [];
  /** @type {LogEntry[]} */
  const entries = lines.map((line) => JSON.parse(line));
  const results = entries.find((entry) => entry.results)?.results;
  const brokenFiles = entries.flatMap(({ brokenFile }) => brokenFile ?? []);
  const problems = brokenFiles.map((path) => `${path} did not load, or one of its hooks failed`);
  if (entries.at(-1)?.hasEndedNormally) {
    const reliableResults = results?.filter(({ path }) => !brokenFiles.includes(path)) ?? [];
    return { results: results ?? [], reliableResults, problems };
  }
  const last = entries.findLast(({ started }) => started)?.started;
  const interruption = last === undefined ? "did not start" : `ended early, in ${last}`;
  const reason = results ? "had an error outside its tests, or did not exit" : interruption;
  problems.push(`the batch of ${[...new Set([paths[0], paths.at(-1)])].join(" to ")} ${reason}`);
  return { results: results ?? [], reliableResults: [], problems };
}
