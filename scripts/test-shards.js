/** Divides the full tier into shards, and remembers which files have passed on the current source. */

import { execFileSync } from "node:child_process";
import { createHash, randomUUID } from "node:crypto";
import { existsSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { output, root, sourceFolders } from "./paths.js";
import { splitByTime } from "./test-batches.js";
import { findTier, sumSeconds } from "./test-tiers.js";

/** @typedef {import("./test-batches.js").TestFile} TestFile */

const assumedCores = 2;
const shardMinutes = 10;

/** @param {readonly TestFile[]} selected */
export const listShards = (selected) =>
  splitByTime(selected, shardMinutes * 60 * assumedCores).map((files, index, { length }) => {
    const minutes = Math.ceil(sumSeconds(files) / 60 / assumedCores);
    const range = [...new Set([files[0]?.path, files.at(-1)?.path])].join(" to ");
    return { files, name: `shard ${index + 1} of ${length} (about ${minutes} min): ${range}` };
  });

/**
 * An edit of a test file discards only that file's pass. Any other edit discards all passes, because
 * tests also read docs and data.
 */
export function openProgress(
  folder = fileURLToPath(root),
  file = new URL("full-tier.json", output),
) {
  const opened = hashWorkTree(folder);
  /** @param {string} path */
  const toKey = (path, { testFiles } = opened) => `${testFiles.get(path)} ${path}`;
  /** @returns {Set<string>} */
  const readPasses = () => {
    const stored = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
    return new Set(stored.source === opened.source ? stored.passed : []);
  };
  return {
    /** @param {readonly TestFile[]} files */
    listPending(files) {
      const passes = readPasses();
      return files.filter(({ path }) => !passes.has(toKey(path)));
    },
    /**
     * A file counts only if all of its tests in the tier passed, and it was not edited meanwhile.
     *
     * @param {readonly import("./test-tiers.js").TestResult[]} results every test that the loaded files declared
     */
    add(results) {
      const current = hashWorkTree(folder);
      if (current.source !== opened.source) return;
      const passes = readPasses();
      for (const { path } of results)
        if (toKey(path) === toKey(path, current)) passes.add(toKey(path));
      for (const { path, title, outcome } of results)
        if (findTier(title) === "full" && outcome !== "passed") passes.delete(toKey(path));
      // Another test run may be reading the file.
      const temporary = new URL(`${file}.${randomUUID()}`);
      writeFileSync(temporary, JSON.stringify({ source: opened.source, passed: [...passes] }));
      renameSync(temporary, file);
    },
  };
}

/** @param {string} folder */
function hashWorkTree(folder) {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const paths = execFileSync("git", args, { cwd: folder, encoding: "utf8" }).split("\0");
  const source = createHash("sha256").update(process.env.PROPERTY_SEED ?? "");
  /** @type {Map<string, string>} */
  const testFiles = new Map();
  for (const path of paths.sort()) {
    const file = join(folder, path);
    if (!statSync(file, { throwIfNoEntry: false })?.isFile()) continue;
    if (path.endsWith(".test.ts") && sourceFolders.some((name) => path.startsWith(`${name}/`)))
      testFiles.set(path, createHash("sha256").update(readFileSync(file)).digest("hex"));
    else if (path !== "scripts/test-times.tsv") source.update(path).update(readFileSync(file));
  }
  return { source: source.digest("hex"), testFiles };
}
