import { historyLines } from "../../../properties/export/history-lines.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { splitIntoLines } from "../../../sim/parts/lines.ts";
import { readTextChunks } from "../../reading/text-file.ts";
import type { CasePair } from "./case-pairs.ts";
import { compareFile, type FileComparison } from "./file-comparison.ts";

type HistoryEntry = Readonly<Record<string, unknown>>;

/** What a client sent and received. The other fields are annotations for checkers. */
const comparedFields = [
  "time",
  "type",
  "request",
  "f",
  "key",
  "value",
  "condition",
  "siblings",
  "version",
  "units",
  "error",
  "page",
  "parts",
  "reasons",
];

/** Compares the rerun's requests and responses with the stored `history.jsonl`. A trace has no values. */
export const compareHistories = (path: string, pairs: readonly CasePair[]): FileComparison =>
  compareFile(path, () => {
    const rerun = listRerunEntries(pairs);
    for (const old of readEntries(path)) {
      const now = rerun.next().value;
      const field = comparedFields.find((name) => !isPreserved(old[name], now?.[name]));
      if (field !== undefined) return describeDifference(old, now, field);
    }
    // The file may be truncated. If the rerun really is longer, its event count shows that.
    if (!rerun.next().done) return { status: "unavailable", reason: "history.jsonl ends early" };
    return { status: "same", remarks: [] };
  });

function* readEntries(path: string): Generator<HistoryEntry> {
  let number = 0;
  for (const lines of splitIntoLines(readTextChunks(path))) {
    for (const line of lines) {
      number += 1;
      if (line.trim() === "") continue;
      const entry = tryParseJson(line);
      if (isObject(entry) && typeof entry.time === "number") yield entry;
      else throw new RangeError(`line ${number} is not a history entry`);
    }
  }
}

function* listRerunEntries(pairs: readonly CasePair[]): Generator<HistoryEntry, undefined> {
  for (const { stored, recording } of pairs) {
    const { operations, result } = recording;
    for (const line of historyLines(stored.name, operations, result.virtualTime)) {
      yield JSON.parse(line);
    }
  }
}

/** Deep equality, except that a later version may add fields to an object. */
function isPreserved(old: unknown, now: unknown): boolean {
  if (Array.isArray(old) && Array.isArray(now)) {
    return old.length === now.length && old.every((each, index) => isPreserved(each, now[index]));
  }
  if (!isObject(old) || !isObject(now)) return old === now;
  // An absent `result` is not a new field: it means that a transaction found no item.
  return [...Object.keys(old), "result"].every((name) => isPreserved(old[name], now[name]));
}

function describeDifference(
  old: HistoryEntry,
  now: HistoryEntry | undefined,
  field: string,
): FileComparison {
  const describe = (entry: HistoryEntry | undefined): string =>
    entry === undefined
      ? "the end of the history"
      : `r${entry.request} ${entry.type} ${entry.f} ${entry.key}, ${field} ${JSON.stringify(entry[field] ?? null)}`;
  const { case: name, time } = old;
  const location = { case: String(name), event: undefined, time: Number(time) };
  return {
    status: "different",
    difference: { ...location, first: describe(old), second: describe(now) },
  };
}
