/** Random schedules, and a text form of their results that is the same for real servers. */

import seedrandom from "seedrandom";
import { type Engine, isolationLevels } from "../isolation.ts";
import { parseSchedule } from "./notation.ts";
import { playSchedule, type TableRow } from "./player.ts";

export const initialRows: ReadonlyMap<string, number> = new Map([
  ["x", 10],
  ["y", 20],
]);

export const listLevels = (engine: Engine): string[] => Object.keys(isolationLevels[engine]);

/**
 * Draws two or three transactions of one to three statements, each followed by a commit or
 * occasionally an abort. The rows a and z are missing at first. There are few values, so that
 * deletes by value match and some updates change nothing.
 */
export function drawSchedules(seed: string, count: number): string[] {
  const random = seedrandom(seed);
  const below = (limit: number): number => Math.floor(random() * limit);
  const oneOf = <T>(list: readonly T[]): T => list[below(list.length)]!;
  const drawStatement = (): string => {
    const key = oneOf(["x", "x", "y", "y", "a", "z"]);
    const value = oneOf([10, 20, 30, 40]);
    return oneOf([
      `r#(${key})`,
      `r#(${key})`,
      "r#(all)",
      `f#(${oneOf([key, key, key, "all"])})`,
      `w#(${key}=${value})`,
      `w#(${key}+10)`,
      "w#(all+10)",
      `i#(${key}=${value})`,
      `i#(${oneOf(["a", "z"])}=${value})`,
      `d#(${key})`,
      `d#(${value})`,
    ]);
  };
  return Array.from({ length: count }, () => {
    const transactions = Array.from({ length: 2 + below(2) }, (_, index) =>
      [...Array.from({ length: 1 + below(3) }, drawStatement), below(7) === 0 ? "a#" : "c#"].map(
        (step) => step.replace("#", `${index + 1}`),
      ),
    );
    const steps: string[] = [];
    for (;;) {
      const unfinished = transactions.filter(({ length }) => length > 0);
      if (unfinished.length === 0) return steps.join(" ");
      steps.push(oneOf(unfinished).shift()!);
    }
  });
}

export interface Transcript {
  /** Each step's result, such as "x=10", "waits, 1 changed" or "deadlock". */
  readonly results: readonly string[];
  readonly rows: string;
}

export const formatRows = (rows: readonly TableRow[]): string =>
  rows.map(([key, value]) => `${key}=${value}`).join(",") || "nothing";

/** Formats a successful step from the rows that it read or the number of rows that it matched. */
export function formatSuccess(step: string, rows: readonly TableRow[], count: number): string {
  if ("ca".includes(step[0]!)) return "done";
  return "rf".includes(step[0]!) ? formatRows(rows) : `${count} changed`;
}

export function simulate(engine: Engine, isolation: string, schedule: string): Transcript {
  const steps = parseSchedule(schedule);
  const { events, rows } = playSchedule(steps, { engine, isolation, rows: initialRows });
  const results = steps.map(({ text }, index) =>
    events
      .filter(({ step }) => step === index)
      .map((event) => {
        if (event.status === "done") return formatSuccess(text, event.rows, event.rows.length);
        return event.status === "waits" ? "waits" : event.error;
      })
      .join(", "),
  );
  return { results, rows: formatRows(rows) };
}
