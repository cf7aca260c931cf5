/** Reads a short summary of each stored run, sweep and comparison for the list page. */

import { existsSync, statSync } from "node:fs";
import { join } from "node:path";
import { getRelativePath } from "../../../aws/files/portable-path.ts";
import type { StoredEntry } from "../../../reports/stored/stored-view.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { countOf } from "../../../sim/parts/text/number-text.ts";
import { readFirstLine, relativeUrl, tryReadFile, walkFolders } from "../../files/folders.ts";
import { listInputPaths } from "../../formats/stored-inputs.ts";
import { UsageError } from "../../process/usage-error.ts";
import { formatRunOptions } from "../../run-store/replay-command.ts";
import { parseRunFile } from "../../run-store/run-file.ts";
import { compare, parseResultsHeader, readResults } from "../sweep/results-file.ts";
import { summarizeSweep } from "../sweep/summary.ts";
import { readOutcome } from "./stored-outcome.ts";

/** Returns all entries under `folder`: first the sweeps by name, then the runs, newest first. */
export function listStoredEntries(folder: string): readonly StoredEntry[] {
  const entries = [...walkFolders(folder)].flatMap((each) => readEntries(each, folder));
  const sweepRank = ({ kind }: StoredEntry): number => (kind === "sweep" ? 1 : 0);
  return entries.sort(
    (one, other) =>
      sweepRank(other) - sweepRank(one) ||
      compare(other.date ?? "", one.date ?? "") ||
      compare(one.name, other.name) ||
      compare(one.page ?? "", other.page ?? ""),
  );
}

/** Returns the entries of one folder, which may contain both a run and a sweep. */
function readEntries(folder: string, root: string): readonly StoredEntry[] {
  return [readRunEntry(folder, root), readSweepEntry(folder, root)].filter(
    (entry) => entry !== undefined,
  );
}

function readRunEntry(folder: string, root: string): StoredEntry | undefined {
  const text = tryReadFile(join(folder, "config.json"));
  const run = text === undefined ? undefined : tryParseJson(text);
  if (text === undefined || !isObject(run) || run.tool !== "quorate") return undefined;
  const dateAndPage = { ...parseFolderDate(folder), ...findPage(folder, "report.html", root) };
  if ("comparison" in run) {
    const { verdict } = readOutcome(join(folder, "results.json"));
    return { ...toComparisonEntry(run.comparison), ...(verdict && { verdict }), ...dateAndPage };
  }
  return readOrReportError("run", getRelativePath(root, folder), () => {
    const storedRun = parseRunFile(text, "config.json").run;
    return {
      kind: "run",
      name: storedRun.shrunk?.from ?? storedRun.scenario,
      seeds: String(storedRun.seed),
      options: formatRunOptions(storedRun),
      paths: listInputPaths({ name: storedRun.scenario }, storedRun),
      ...readOutcome(join(folder, "results.json")),
      ...dateAndPage,
    };
  });
}

function toComparisonEntry(comparison: unknown): StoredEntry {
  const { scenario, seed, seeds, systems } = isObject(comparison) ? comparison : {};
  const names = Array.isArray(systems) ? systems.join(", ") : "";
  return {
    kind: "comparison",
    name: String(scenario),
    seeds: isObject(seeds) ? `${seeds.first} to ${seeds.last}` : String(seed),
    options: "",
    paths: listInputPaths({ name: String(scenario) }, {}),
    sentence: names,
  };
}

function readSweepEntry(folder: string, root: string): StoredEntry | undefined {
  const path = join(folder, "results.jsonl");
  const headerLine = readFirstLine(path);
  if (!headerLine.includes('"is":"sweep"')) return undefined;
  return readOrReportError("sweep", getRelativePath(root, folder), () => {
    const header = parseResultsHeader(headerLine, "results.jsonl");
    const { scenarios, seeds, manner: sharedOptions } = header;
    const summaryPath = join(folder, "summary.json");
    return {
      kind: "sweep",
      name: scenarios.length === 1 ? scenarios[0]! : countOf(scenarios.length, "scenario"),
      seeds: `${seeds.first} to ${seeds.last}`,
      options: formatRunOptions(sharedOptions),
      paths: scenarios.flatMap((name) => listInputPaths({ name }, sharedOptions)),
      ...(isCurrent(summaryPath, path) ? readOutcome(summaryPath) : computeOutcome(path)),
      ...findPage(folder, "sweep.html", root),
    };
  });
}

/** `merge` replaces a folder's results, and leaves the summary of the earlier ones. */
const isCurrent = (summary: string, results: string): boolean =>
  existsSync(summary) && statSync(summary).mtimeMs >= statSync(results).mtimeMs;

/** Computes the outcome of merged shards, which have results but no summary.json of their own. */
function computeOutcome(path: string): Pick<StoredEntry, "verdict" | "sentence"> {
  const { head, lines } = readResults(path, "results.jsonl");
  const { verdict, sentence } = summarizeSweep(head, lines);
  return { verdict, sentence };
}

/**
 * Returns the entry that `read` produces. If the file is invalid, returns an entry with the error
 * message instead, so that the other files can still be listed.
 */
function readOrReportError(
  kind: StoredEntry["kind"],
  name: string,
  read: () => StoredEntry,
): StoredEntry {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    return { kind, name, seeds: "", options: "", sentence: error.message };
  }
}

/** Parses the timestamp in a default folder name, such as "20261223T231034.120Z". */
function parseFolderDate(folder: string): Pick<StoredEntry, "date"> {
  const [, year, month, day, hour, minute, second] =
    /(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)\.\d{3}Z(?:-\d+)?$/.exec(folder) ?? [];
  return year === undefined ? {} : { date: `${year}-${month}-${day} ${hour}:${minute}:${second}` };
}

function findPage(folder: string, name: string, root: string): Pick<StoredEntry, "page"> {
  const path = join(folder, name);
  return existsSync(path) ? { page: relativeUrl(root, path) } : {};
}
