/**
 * Usage: node scripts/check-build.js [OUTPUT...]
 *
 * Exits with 0 if the build and each further output are newer than all inputs. `npm start` then
 * skips the build, and so does `prepare`, which npm runs twice when it installs from a Git URL.
 */

import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { root, sourceFolders } from "./paths.js";

const folder = fileURLToPath(root);
const readChangeTime = (/** @type {string} */ path) =>
  statSync(join(folder, path), { throwIfNoEntry: false })?.ctimeMs ?? 0;

/** `build` writes this file last. */
const outputs = ["dist/entries/register.d.cts", ...process.argv.slice(2)];

// Deleting a file changes its folder, so the folders are inputs too.
const inputs = [
  "package.json",
  "docs/scenario.schema.json",
  "tsconfig.json",
  "tsconfig.build.json",
  "node_modules/.package-lock.json",
  ...sourceFolders.flatMap((name) => [
    name,
    ...readdirSync(join(folder, name), { recursive: true, encoding: "utf8" }).map((path) =>
      join(name, path),
    ),
  ]),
];

const builtAt = Math.min(...outputs.map(readChangeTime));
process.exitCode = inputs.every((path) => readChangeTime(path) < builtAt) ? 0 : 1;
