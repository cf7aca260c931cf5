import { historyLines } from "../../../properties/export/history-lines.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { splitIntoLines } from "../../../sim/parts/text/lines.ts";
import { readTextChunks } from "../../files/text-file.ts";
import { createCaseReader } from "../../run-store/stored-cases.ts";
import type { CasePair } from "./case-pairs.ts";
import { compareFile, type FileComparison } from "./file-comparison.ts";

type HistoryEntry = Readonly<Record<string, unknown>>;

/**
 * The fields that record what a client sent and received. `f` is the operation name. All other
 * fields are annotations for checkers and are not compared.
 */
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

/**
 * Compares the rerun's requests and responses with the stored `history.jsonl`. This is needed
 * because a trace does not record values.
 */
export const compareHistories = (path: string, pairs: readonly CasePair[]): FileComparison =>
  compareFile(path, () => {
    const rerun = listRerunEntries(pairs);
    let next = rerun.next().value;
    // The events of one microsecond are matched by request. The fingerprint covers their order.
    const simultaneous = new Map<string, HistoryEntry>();
    for (const recorded of readEntries(path)) {
      const first = simultaneous.size === 0 ? next : undefined;
      while (first && next && next.time === first.time && next.case === first.case) {
        simultaneous.set(identifyEvent(next), next);
        next = rerun.next().value;
      }
      const id = identifyEvent(recorded);
      const replayed = simultaneous.get(id) ?? simultaneous.values().next().value;
      simultaneous.delete(id);
      const field = comparedFields.find((name) => !isPreserved(recorded[name], replayed?.[name]));
      if (field !== undefined) return describeDifference(recorded, replayed, field);
    }
    // The stored history is shorter than the rerun's. That does not count as a difference, because
    // the file may be truncated. If the rerun really is longer, its event count shows that.
    if (next !== undefined || simultaneous.size > 0)
      return { status: "unavailable", reason: "history.jsonl ends early" };
    return { status: "same", remarks: [] };
  });

const identifyEvent = ({ request, type }: HistoryEntry): string =>
  `${request} ${type === "invoke"}`;

function* readEntries(path: string): Generator<HistoryEntry> {
  const readCase = createCaseReader(path);
  let lineNumber = 0;
  for (const lines of splitIntoLines(readTextChunks(path))) {
    for (const line of lines) {
      lineNumber += 1;
      if (line.trim() === "") continue;
      const entry = tryParseJson(line);
      if (isObject(entry) && typeof entry.time === "number")
        yield { ...entry, case: readCase(String(entry.case)) };
      else throw new RangeError(`line ${lineNumber} is not a history entry`);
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
function isPreserved(recorded: unknown, replayed: unknown): boolean {
  if (Array.isArray(recorded) && Array.isArray(replayed)) {
    return (
      recorded.length === replayed.length &&
      recorded.every((each, index) => isPreserved(each, replayed[index]))
    );
  }
  if (!isObject(recorded) || !isObject(replayed)) return recorded === replayed;
  // Always compare `result`. If the stored entry lacks it, the transaction found no item, so it
  // cannot be treated as a newly added field.
  return [...Object.keys(recorded), "result"].every((name) =>
    isPreserved(recorded[name], replayed[name]),
  );
}

function describeDifference(
  recorded: HistoryEntry,
  replayed: HistoryEntry | undefined,
  field: string,
): FileComparison {
  const describe = (entry: HistoryEntry | undefined): string =>
    entry === undefined
      ? "the end of the history"
      : `r${entry.request} ${entry.type} ${entry.f} ${entry.key}, ${field} ${JSON.stringify(entry[field] ?? null)}`;
  const { case: name, time } = recorded;
  const location = { case: String(name), event: undefined, time: Number(time) };
  return {
    status: "different",
    difference: { ...location, first: describe(recorded), second: describe(replayed) },
  };
}
