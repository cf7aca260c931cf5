/**
 * The folder of a suite's pages, which several processes write at once. Each property has an entry
 * file, and the index is rendered from the entries of each test file's latest run. A run with a name
 * filter replaces only the entries of the properties that it ran.
 */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join, parse, resolve } from "node:path";
import { performance } from "node:perf_hooks";
import { findTestFile } from "../../aws/failure-text/test-file.ts";
import { getRelativePath } from "../../aws/files/portable-path.ts";
import { replaceFile } from "../../cli/files/write-file.ts";
import { renderSuitePage, type SuiteEntry } from "../../reports/study/suite-page.ts";
import type { PropertySummary } from "../../reports/summary/property-layout.ts";
import { findOutermostCaller, findRunningTest, readTestDeclaration } from "./running-test.ts";

export const indexName = "index.html";
const entrySuffix = ".property.json";

/** Paths are relative to the folder, which the tests of several packages can share. */
interface StoredEntry extends Omit<SuiteEntry, "testFile"> {
  readonly source: string;
  readonly workingDirectory: string;
  /** False for a test that has no file, such as a script on standard input. */
  readonly hasFile: boolean;
  /** Identifies the property in its file, whichever tests run. */
  readonly key: string;
  /** When the test file was last loaded without a filter, and when the entry was written, in ms. */
  readonly loadedAt: number;
  readonly writtenAt: number;
}

/** A test's fake timers replace `Date` and the global `performance`, but not this object. */
const now = (): number => performance.timeOrigin + performance.now();

/** A test file has its own globals, which outlast `resetModules` in Jest and Vitest. */
const loadedAt = ((globalThis as Record<symbol, number>)[Symbol.for("quorate.loadedAt")] ??= now());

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

/** Reads the latest run of each test file that has not been renamed or deleted since. */
function readEntries(folder: string): readonly StoredEntry[] {
  const all = readdirSync(folder)
    .filter((name) => name.endsWith(entrySuffix))
    .flatMap((name) => readEntry(join(folder, name)) ?? []);
  return all
    .filter((it) => !it.hasFile || existsSync(resolve(folder, it.source)))
    .filter(
      (it) => !all.some((other) => other.source === it.source && other.loadedAt > it.writtenAt),
    );
}

function listEntries(folder: string): readonly SuiteEntry[] {
  const current = readEntries(folder);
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

/** Returns the first position that the property may claim, with the fields that a filter changes. */
function placeProperty(folder: string, source: string, title: string | undefined) {
  const { name, filter } = findRunningTest();
  const ownKey = JSON.stringify([name ?? readTestDeclaration(), title]);
  if (filter === undefined) return { key: ownKey, first: 1, loadedAt };
  const entries = readEntries(folder)
    .filter((it) => it.source === source)
    .sort((one, other) => one.position - other.position);
  const select = (key: string) => entries.filter((it) => it.key === key);
  // Tests that a loop declares share their line. Such a property gets a row of its own, because it
  // must not replace the failure of another.
  const key = name !== undefined || select(ownKey).length === 1 ? ownKey : ownKey + filter;
  const earlier = select(key).find(({ writtenAt }) => writtenAt < loadedAt);
  return {
    key,
    first: earlier?.position ?? (entries.at(-1)?.position ?? 0) + 1,
    loadedAt: Math.max(0, ...entries.map((it) => it.loadedAt)),
  };
}

/** Lists the property at once, so that the index also shows one that a timeout ends. */
export function joinSuite(givenFolder: string, title: string | undefined) {
  // A symbolic link must not give one test file two identities.
  const folder = realpathSync(givenFolder);
  const file = findTestFile() ?? findOutermostCaller().file;
  const hasFile = existsSync(file);
  const source = getRelativePath(folder, hasFile ? realpathSync(file) : file);
  const workingDirectory = getRelativePath(folder, ".");
  const { first, ...place } = placeProperty(folder, source, title);
  for (let position = first; ; position += 1) {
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
        ...place,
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
