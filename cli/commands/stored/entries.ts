/** What each stored run, sweep and comparison says of itself, in the few lines that a list needs. */

import { existsSync } from "node:fs";
import { join, relative } from "node:path";
import { countOf } from "../../../properties/number-text.ts";
import type { Verdict } from "../../../properties/property.ts";
import type { StoredEntry } from "../../../reports/stored/stored-view.ts";
import { isObject, jsonIn } from "../../../scenarios/inputs/parsing.ts";
import { optionText } from "../../run-store/replay-command.ts";
import { parseRunFile } from "../../run-store/run-file.ts";
import { UsageError } from "../../usage-error.ts";
import { parseHead, readResults } from "../sweep/results-file.ts";
import { summaryOf } from "../sweep/summary.ts";
import { addressOf, beginningOf, foldersBelow, textOf } from "./folders.ts";

/** Everything below `folder`: sweeps by their names, then runs, the latest first. */
export function storedEntries(folder: string): readonly StoredEntry[] {
  const found = [...foldersBelow(folder)].flatMap((each) => entriesOf(each, folder));
  const isSweep = ({ kind }: StoredEntry): number => (kind === "sweep" ? 1 : 0);
  return found.sort(
    (one, other) =>
      isSweep(other) - isSweep(one) ||
      compare(other.date ?? "", one.date ?? "") ||
      compare(one.name, other.name) ||
      compare(one.page ?? "", other.page ?? ""),
  );
}

const compare = (one: string, other: string): number => (one < other ? -1 : one > other ? 1 : 0);

/** A folder may have both a run and a sweep. */
function entriesOf(folder: string, top: string): readonly StoredEntry[] {
  return [runIn(folder, top), sweepIn(folder, top)].filter((entry) => entry !== undefined);
}

function runIn(folder: string, top: string): StoredEntry | undefined {
  const text = textOf(join(folder, "config.json"));
  const run = text === undefined ? undefined : jsonIn(text);
  if (text === undefined || !isObject(run) || run.tool !== "quorate") return undefined;
  const around = { ...dateOf(folder), ...pageIn(folder, "report.html", top) };
  if ("comparison" in run) return { ...comparisonOf(run.comparison), ...around };
  return unlessDamaged("run", relative(top, folder), () => {
    const asked = parseRunFile(text, "config.json").run;
    return {
      kind: "run",
      name: asked.scenario,
      seeds: String(asked.seed),
      options: optionText(asked),
      ...outcomeIn(join(folder, "results.json")),
      ...around,
    };
  });
}

function comparisonOf(written: unknown): StoredEntry {
  const { scenario, seed, systems } = isObject(written) ? written : {};
  const names = Array.isArray(systems) ? systems.join(", ") : "";
  return {
    kind: "comparison",
    name: String(scenario),
    seeds: String(seed),
    options: "",
    sentence: names,
  };
}

function sweepIn(folder: string, top: string): StoredEntry | undefined {
  const path = join(folder, "results.jsonl");
  if (!existsSync(path)) return undefined;
  const [first = ""] = beginningOf(path).split("\n");
  if (!first.includes('"is":"sweep"')) return undefined;
  return unlessDamaged("sweep", relative(top, folder), () => {
    const { scenarios, seeds, manner } = parseHead(first, "results.jsonl");
    const counts = join(folder, "summary.json");
    return {
      kind: "sweep",
      name: scenarios.length === 1 ? scenarios[0]! : countOf(scenarios.length, "scenario"),
      seeds: `${seeds.first} to ${seeds.last}`,
      options: optionText(manner),
      ...(existsSync(counts) ? outcomeIn(counts) : outcomeOf(path)),
      ...pageIn(folder, "sweep.html", top),
    };
  });
}

/** Of shards that were put together, which have their results alone. */
function outcomeOf(path: string): Pick<StoredEntry, "verdict" | "sentence"> {
  const { head, lines } = readResults(path, "results.jsonl");
  const { verdict, sentence } = summaryOf(head, lines);
  return { verdict, sentence };
}

/** A damaged file is no reason to leave the others out. */
function unlessDamaged(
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

/** Verdict and sentence stand first in both kinds of results, each on a line of its own. */
function outcomeIn(path: string): Pick<StoredEntry, "verdict" | "sentence"> {
  const beginning = beginningOf(path);
  const partOf = (name: string): unknown =>
    jsonIn(new RegExp(`^ {2}"${name}": (".*"),?$`, "m").exec(beginning)?.[1] ?? "");
  const [verdict, sentence] = [partOf("verdict"), partOf("sentence")];
  return {
    ...(isVerdict(verdict) ? { verdict } : {}),
    ...(typeof sentence === "string" ? { sentence } : {}),
  };
}

const isVerdict = (value: unknown): value is Verdict =>
  value === "holds" || value === "broken" || value === "unknown";

/** "20261223T231034.120Z", as folders are called that nobody named. */
function dateOf(folder: string): Pick<StoredEntry, "date"> {
  const [, year, month, day, hour, minute, second] =
    /(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)\.\d{3}Z(?:-\d+)?$/.exec(folder) ?? [];
  return year === undefined ? {} : { date: `${year}-${month}-${day} ${hour}:${minute}:${second}` };
}

function pageIn(folder: string, name: string, top: string): Pick<StoredEntry, "page"> {
  const path = join(folder, name);
  return existsSync(path) ? { page: addressOf(top, path) } : {};
}
