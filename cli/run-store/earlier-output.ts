/**
 * Removes what earlier commands wrote into an output folder, so that no old page or summary appears
 * to describe new results. A command calls this only when it has a result to store, because bad
 * input must leave the folder as it was. Files are recognized by their content, so the user's own
 * files stay.
 */

import { readdirSync, rmdirSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { overviewNavigation, renderHeaderTag } from "../../reports/layout/page-header.ts";
import { isObject, tryParseJson } from "../../scenarios/inputs/parsing.ts";
import { toFileNamePart } from "../catalog/user-scenario/path.ts";
import {
  listSubfolders,
  readFileStart,
  readQuorateJson,
  relativeUrl,
  tryReadFile,
} from "../files/folders.ts";

/** This file is written last, so its presence marks a complete run. */
export const completionMarker = "config.json";

export const runFileNames: readonly string[] = [
  "report.html",
  "results.json",
  "history.jsonl",
  "history.txt",
  "trace.jsonl",
  "trace.bin",
  completionMarker,
];

export const readMarker = (folder: string) => readQuorateJson(join(folder, completionMarker));

/** A comparison of many seeds also writes runs.csv. */
export const hasOwnCsv = (folder: string): boolean =>
  "seeds" in Object(readMarker(folder)?.comparison);

export const isStudyCsv = (path: string): boolean =>
  /^scenario,.*,lowerBounds\b/.test(readFileStart(path));

export interface ClearOptions {
  /** The absolute paths of the command's input files, which stay. */
  readonly inputs?: readonly string[];
  /** The same command has just written the sweep in the folder. */
  readonly keepsSweep?: boolean;
  /** An interrupted overview left no page, so only the next overview can claim its folders. */
  readonly isOverview?: boolean;
}

/**
 * Removes an earlier run, comparison or overview, and the page and summaries of an earlier sweep.
 * The sweep's results can take hours to produce, so only another sweep removes them.
 */
export function clearEarlierOutput(folder: string, options: ClearOptions = {}): void {
  const { inputs = [], keepsSweep, isOverview } = options;
  const overview = join(folder, "overview.html");
  const hasOverview = isPageOf("run", overview);
  const runFolders = hasOverview || isOverview ? listOverviewFolders(folder) : [];
  const files = [
    ...listParentOverview(folder),
    ...(hasOverview ? listOverviewPages(overview) : []),
    ...(keepsSweep ? [] : listSweepSummaries(folder)),
    ...[folder, ...runFolders].flatMap(listRunFiles),
  ];
  removeFiles(files, inputs);
  for (const each of runFolders) removeIfEmpty(each);
}

/** Removes the pages of an earlier site, which all have the site's navigation bar. */
export function clearEarlierSite(folder: string): void {
  const pages = [folder, join(folder, "docs"), join(folder, "docs", "generated")]
    .flatMap(listFiles)
    .filter((path) => path.endsWith(".html"));
  removeFiles(pages.filter((path) => tryReadFile(path)?.includes(siteNavigationTag)));
}

const siteNavigationTag = '<nav class="site-nav" aria-label="Site">';

export function removeFiles(paths: readonly string[], inputs: readonly string[] = []): void {
  for (const path of paths) if (!inputs.includes(path)) rmSync(path, { force: true });
}

export function removeIfEmpty(folder: string): void {
  try {
    rmdirSync(folder);
  } catch {
    // The folder is missing, or has files of the user.
  }
}

/** Lists the files that were derived from the folder's `results.jsonl`. */
export function listSweepSummaries(folder: string): readonly string[] {
  if (!readFileStart(join(folder, "results.jsonl")).startsWith('{"tool":"quorate","is":"sweep"'))
    return [];
  const hasField = (field: string) => (path: string) => {
    const value = tryParseJson(tryReadFile(path) ?? "");
    return isObject(value) && field in value && "runs" in value;
  };
  return Object.entries({
    "sweep.html": (path: string) => isPageOf("sweep", path),
    "runs.csv": isStudyCsv,
    "summary.json": hasField("planned"),
    "timing.json": hasField("seconds"),
  }).flatMap(([name, isOwn]) => [join(folder, name)].filter(isOwn));
}

const isPageOf = (command: string, path: string): boolean =>
  tryReadFile(path)?.includes(renderHeaderTag(command).markup) === true;

/** The marker is last, so that an interrupted removal leaves the other files recognizable. */
const listRunFiles = (folder: string): readonly string[] =>
  readMarker(folder) === undefined
    ? []
    : [...(hasOwnCsv(folder) ? ["runs.csv"] : []), ...runFileNames].map((name) =>
        join(folder, name),
      );

const listOverviewFolders = (folder: string): readonly string[] =>
  listSubfolders(folder)
    .map((name) => join(folder, name))
    .filter((path) => {
      const [, name] = /^\d+-(.+)$/.exec(basename(path)) ?? [];
      const scenario = name && readMarker(path)?.scenario;
      return typeof scenario === "string" && toFileNamePart(scenario) === name;
    });

export const isOverviewPlayground = (path: string): boolean =>
  tryReadFile(path)?.includes(overviewNavigation.markup) === true;

/** The overview is last, so that an interrupted removal leaves the folder recognizable. */
const listOverviewPages = (overview: string): readonly string[] => [
  ...[join(dirname(overview), "playground.html")].filter(isOverviewPlayground),
  overview,
];

/** Lists the overview that links to the run in this folder, if there is one. */
function listParentOverview(folder: string): readonly string[] {
  const page = join(dirname(folder), "overview.html");
  const link = `href="${relativeUrl(dirname(folder), join(folder, "report.html"))}`;
  return isPageOf("run", page) && tryReadFile(page)?.includes(link) ? listOverviewPages(page) : [];
}

function listFiles(folder: string): readonly string[] {
  try {
    return readdirSync(folder).map((name) => join(folder, name));
  } catch {
    return [];
  }
}
