/**
 * The folder of a suite's pages, which several processes write at once. Each property has an entry
 * file, and the index is rendered from the entries of each test file's latest run.
 */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join, parse, resolve } from "node:path";
import { performance } from "node:perf_hooks";
import { fileURLToPath } from "node:url";
import { findTestFile } from "../../aws/failure-text/test-file.ts";
import { getRelativePath } from "../../aws/files/portable-path.ts";
import { replaceFile } from "../../cli/files/write-file.ts";
import { renderSuitePage, type SuiteEntry } from "../../reports/study/suite-page.ts";
import type { PropertySummary } from "../../reports/summary/property-layout.ts";
import { listCallers } from "../../scenarios/engine/testing/error-stack.ts";

export const indexName = "index.html";
const entrySuffix = ".property.json";

/** Paths are relative to the folder, which the tests of several packages can share. */
interface StoredEntry extends Omit<SuiteEntry, "testFile"> {
  readonly source: string;
  readonly workingDirectory: string;
  /** False for a test that has no file, such as a script on standard input. */
  readonly hasFile: boolean;
  /** When the test file was loaded, and when the entry was written, in ms. */
  readonly loadedAt: number;
  readonly writtenAt: number;
}

/** A test's fake timers replace `Date` and the global `performance`, but not this object. */
const now = (): number => performance.timeOrigin + performance.now();

/** A test file has its own globals, which outlast `resetModules` in Jest and Vitest. */
const loadedAt = ((globalThis as Record<symbol, number>)[Symbol.for("quorate.loadedAt")] ??= now());

/** For other runners. The outermost caller is the test, unless a shared module defines that. */
function guessTestFile(): string {
  const caller = listCallers().findLast((frame) => /:\d+:\d+\)?$/.test(frame));
  const [, location = "test"] =
    /^ {4}at (?:async )?(?:.*? \()?(.*):\d+:\d+\)?$/.exec(caller ?? "") ?? [];
  return location.startsWith("file:") ? fileURLToPath(location) : location;
}

/** Returns undefined for a file that is missing, or that another process has only begun to write. */
function readEntry(path: string): StoredEntry | undefined {
  try {
    const entry = JSON.parse(readFileSync(path, "utf8"));
    return typeof entry.source === "string" ? entry : undefined;
  } catch {
    return undefined;
  }
}

/** Takes the name if it is free, or left over from an earlier run. */
function claim(path: string, text: string): boolean {
  try {
    writeFileSync(path, text, { flag: "wx" });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
    if ((readEntry(path)?.writtenAt ?? loadedAt) >= loadedAt) return false;
    replaceFile(path, [text]);
  }
  return true;
}

/** Returns the innermost directory that contains all the others. */
function findCommonDirectory([first = "", ...others]: readonly string[]): string {
  const isOutside = (path: string) => /^\.\.(\/|$)/.test(getRelativePath(common, path));
  let common = first;
  while (others.some(isOutside) && common !== dirname(common)) common = dirname(common);
  return common;
}

/** Lists the latest run of each test file that has not been renamed or deleted since. */
function listEntries(folder: string): readonly SuiteEntry[] {
  const all = readdirSync(folder)
    .filter((name) => name.endsWith(entrySuffix))
    .flatMap((name) => readEntry(join(folder, name)) ?? []);
  const current = all
    .filter((it) => !it.hasFile || existsSync(resolve(folder, it.source)))
    .filter(
      (it) => !all.some((other) => other.source === it.source && other.loadedAt > it.writtenAt),
    );
  const root = findCommonDirectory(current.map((it) => resolve(folder, it.workingDirectory)));
  return current
    .map((it) => ({ ...it, testFile: getRelativePath(root, resolve(folder, it.source)) }))
    .sort(
      (one, other) =>
        Number(one.testFile > other.testFile) - Number(one.testFile < other.testFile) ||
        one.position - other.position,
    );
}

/** Another process can replace the index with an older one, so each reads the entries again afterwards. */
function writeIndex(folder: string): void {
  for (let written = ""; ;) {
    const page = renderSuitePage(listEntries(folder));
    if (page === written) return;
    replaceFile(join(folder, indexName), [page]);
    written = page;
  }
}

/** The hash tells files apart. The rest is for readers, and short enough for any file system. */
function nameTestFile(source: string): string {
  const letters = [...parse(source).name.replace(/[^\p{L}\p{M}\p{N}]+/gu, "-")].slice(0, 50);
  const hash = createHash("sha256").update(source).digest("hex").slice(0, 12);
  return `${letters.join("")}-${hash}`.replace(/^-+/, "");
}

/** Lists the property at once, so that the index also shows one that a timeout ends. */
export function joinSuite(givenFolder: string, title: string | undefined) {
  // A symbolic link must not give one test file two identities.
  const folder = realpathSync(givenFolder);
  const file = findTestFile() ?? guessTestFile();
  const hasFile = existsSync(file);
  const source = getRelativePath(folder, hasFile ? realpathSync(file) : file);
  const workingDirectory = getRelativePath(folder, ".");
  for (let position = 1; ; position += 1) {
    const name = `${nameTestFile(source)}-${position}`;
    const path = join(folder, name + entrySuffix);
    const format = (summary?: PropertySummary) =>
      JSON.stringify({
        source,
        workingDirectory,
        hasFile,
        position,
        title,
        page: `${name}.html`,
        summary,
        loadedAt,
        writtenAt: now(),
      } satisfies StoredEntry);
    if (!claim(path, format())) continue;
    writeIndex(folder);
    return {
      page: join(givenFolder, `${name}.html`),
      finish(summary: PropertySummary): void {
        replaceFile(path, [format(summary)]);
        writeIndex(folder);
      },
    };
  }
}
