/** Divides the full tier into shards, and remembers which files have passed on the current source. */

import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { output, root } from "./paths.js";
import { splitByTime } from "./test-batches.js";
import { sumSeconds } from "./test-tiers.js";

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

/** Any edit of the work tree discards the progress, because tests also read docs and data. */
export function openProgress(
  folder = fileURLToPath(root),
  file = new URL("full-tier.json", output),
) {
  const source = hashWorkTree(folder);
  const stored = existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
  /** @type {string[]} */
  const passed = stored.source === source ? stored.passed : [];
  return {
    listPending: (/** @type {readonly TestFile[]} */ files) =>
      files.filter(({ path }) => !passed.includes(path)),
    /** A file counts only if none of its tests was skipped. */
    add(/** @type {readonly import("./test-tiers.js").TestResult[]} */ results) {
      if (hashWorkTree(folder) !== source) return;
      const paths = new Set(results.map(({ path }) => path));
      for (const { path, outcome } of results) if (outcome === "skipped") paths.delete(path);
      passed.push(...paths);
      writeFileSync(file, JSON.stringify({ source, passed }));
    },
  };
}

/** @param {string} folder */
function hashWorkTree(folder) {
  const args = ["ls-files", "-z", "--cached", "--others", "--exclude-standard"];
  const paths = execFileSync("git", args, { cwd: folder, encoding: "utf8" }).split("\0");
  const hash = createHash("sha256").update(process.env.PROPERTY_SEED ?? "");
  for (const path of paths.sort()) {
    const file = join(folder, path);
    if (statSync(file, { throwIfNoEntry: false })?.isFile())
      hash.update(path).update(readFileSync(file));
  }
  return hash.digest("hex");
}
