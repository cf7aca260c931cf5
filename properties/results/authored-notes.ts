import { groupBy } from "../../sim/parts/collections/group-by.ts";
import { getCaseLabel } from "./lead.ts";
import type { RunResult } from "./run-result.ts";

/** A note starts with the labels of its cases, unless every case has it. */
export const listAuthoredCaseNotes = (run: RunResult): readonly string[] =>
  [...groupBy(run.cases, ({ note }) => note ?? "")].flatMap(([note, own]) => {
    if (note === "") return [];
    const labels = own.map((each) => getCaseLabel(run, each));
    return own.length < run.cases.length ? `${labels.join("; ")}: ${note}` : note;
  });

/** Lists the notes of the cases, and those of the controls whose values were changed. */
export const listAuthoredNotes = (run: RunResult): readonly string[] => [
  ...listAuthoredCaseNotes(run),
  ...new Set(run.controls?.flatMap((each) => (each.value !== each.default && each.note) || [])),
];
