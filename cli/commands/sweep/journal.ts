/**
 * A sweep's journal has one line per finished run, appended as runs finish. A killed sweep resumes
 * from it and ignores a partially written last line.
 */

import {
  closeSync,
  fsyncSync,
  openSync,
  readFileSync,
  rmSync,
  truncateSync,
  writeSync,
} from "node:fs";
import type { Verdict } from "../../../properties/results/verdict.ts";
import { isObject, type JsonObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { parseLine, type SeedLine } from "../../formats/seed-line.ts";
import { withReleaseCommit } from "../../migrations/releases.ts";
import { UsageError } from "../../process/usage-error.ts";
import type { StoredVersion } from "../../process/version.ts";

/**
 * Versions differ in their checks and models. A run of another version could therefore be a false
 * pass, so it is repeated and compared.
 */
export interface VersionProgress extends StoredVersion {
  /** The verdict of each finished run, by `identifyRun`. */
  readonly verdicts: ReadonlyMap<string, Verdict>;
}

/** A variant's position is left out, because versions can plan different cells. */
export const identifyRun = ({ scenario, seed, variant }: SeedLine): string =>
  JSON.stringify([scenario, seed, variant?.values, variant?.baseline]);

export interface Journal {
  /** The runs that an earlier sweep of the same plan completed. */
  readonly earlierRuns: readonly SeedLine[];
  /** The progress of the same command under another version. */
  readonly otherVersion?: VersionProgress | undefined;
  append(line: SeedLine): void;
  close(): void;
  /** Closes and deletes the journal, once the results file contains all of its lines. */
  discard(): void;
}

/**
 * The journal is synced to disk after this many lines. Every line survives a process kill, but a
 * power failure can lose the unsynced lines.
 */
const linesPerSync = 64;

/**
 * Opens or creates the journal at `path`.
 *
 * @param header identifies the plan and the program; a journal with a different header is replaced
 */
export function openJournal(path: string, header: string): Journal {
  const texts = readLines(path);
  const { earlierRuns, bytes } =
    texts.length > 1 && texts[0] === header ? readRuns(texts, path) : { earlierRuns: [], bytes: 0 };
  if (bytes > 0) truncateSync(path, bytes);
  const file = openSync(path, bytes > 0 ? "a" : "w");
  if (bytes === 0) writeSync(file, `${header}\n`);
  let unsynced = 0;
  const close = (): void => {
    fsyncSync(file);
    closeSync(file);
  };
  return {
    earlierRuns,
    otherVersion: readVersionProgress(texts, header, path),
    append(line) {
      writeAll(file, Buffer.from(`${JSON.stringify(line)}\n`));
      unsynced = (unsynced + 1) % linesPerSync;
      if (unsynced === 0) fsyncSync(file);
    },
    close,
    discard() {
      close();
      rmSync(path, { force: true });
    },
  };
}

/** True if the file is a sweep's journal, even one that was truncated after a few bytes. */
export function isJournal(path: string): boolean {
  const beginning = '{"tool":"quorate","is":"journal"';
  const content = readLines(path).slice(0, 2).join("\n").slice(0, beginning.length);
  return beginning.startsWith(content);
}

/** Writes the whole buffer, because a single write call may write only part of it. */
function writeAll(file: number, bytes: Uint8Array): void {
  for (let done = 0; done < bytes.length;) done += writeSync(file, bytes, done);
}

interface JournalContents {
  readonly earlierRuns: readonly SeedLine[];
  /** The length of the complete lines in the file, or 0 if the journal belongs to another plan. */
  readonly bytes: number;
}

/** The fields of a header that come from the command line, and not from the version. */
const commandFields = ["scenarios", "seeds", "manner", "vary", "baseline", "shard", "compared"];

function readVersionProgress(
  texts: readonly string[],
  header: string,
  path: string,
): VersionProgress | undefined {
  const [earlier, current] = [texts[0] ?? "", header].map(tryParseJson);
  if (!isObject(earlier) || !isObject(current)) return undefined;
  const { version, commit } = earlier;
  if (typeof version !== "string" || version === current.version) return undefined;
  // Versions parse and mask a table differently, so only its path is compared.
  const format = (head: JsonObject) =>
    JSON.stringify([Boolean(head.matrix), commandFields.map((name) => head[name])], (key, value) =>
      key === "table" && isObject(value) ? value.from : value,
    );
  if (format(earlier) !== format(current)) return undefined;
  const { earlierRuns } = readRuns(texts, path);
  const verdicts = new Map(earlierRuns.map((line) => [identifyRun(line), line.verdict]));
  if (verdicts.size === 0) return undefined;
  return withReleaseCommit({ version, ...(typeof commit === "string" && { commit }), verdicts });
}

function readRuns(texts: readonly string[], path: string): JournalContents {
  const earlierRuns: SeedLine[] = [];
  let bytes = Buffer.byteLength(texts[0]!) + 1;
  // Any text after the last newline is an incomplete line.
  for (const text of texts.slice(1, -1)) {
    try {
      earlierRuns.push(parseLine(text, path));
    } catch (error) {
      if (error instanceof UsageError) break;
      throw error;
    }
    bytes += Buffer.byteLength(text) + 1;
  }
  return { earlierRuns, bytes };
}

/** Decodes each line separately, because a large journal does not fit into one string. */
function readLines(path: string): readonly string[] {
  try {
    const bytes = readFileSync(path);
    const lines: string[] = [];
    let start = 0;
    for (let end = bytes.indexOf("\n"); end !== -1; end = bytes.indexOf("\n", start)) {
      lines.push(bytes.toString("utf8", start, end));
      start = end + 1;
    }
    return [...lines, bytes.toString("utf8", start)];
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return [];
    throw error;
  }
}
