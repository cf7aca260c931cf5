/**
 * Checks serializability by brute force: runs the committed transactions one after another on a
 * plain map, in every order. It shares no code with the simulated database or its parser.
 */

import type { Transcript } from "./random-schedules.test-helper.ts";

type Table = Map<string, number>;

/** True if some serial order gives every committed statement's result and the final rows. */
export function hasSerialOrder(
  schedule: string,
  { results, rows }: Transcript,
  initial: ReadonlyMap<string, number>,
): boolean {
  const steps = schedule.split(" ").map((text, index) => ({
    text,
    transaction: /\d+/.exec(text)![0],
    result: results[index]!.replace("waits, ", ""),
  }));
  const search = (table: Table, remaining: readonly string[]): boolean => {
    if (remaining.length === 0) return format(table, [...table.keys()]) === rows;
    return remaining.some((next) => {
      const copy = new Map(table);
      const others = remaining.filter((each) => each !== next);
      const own = steps.filter(({ transaction }) => transaction === next);
      return (
        own.every(({ text, result }) => execute(copy, text) === result) && search(copy, others)
      );
    });
  };
  const commits = steps.filter(({ text, result }) => text.startsWith("c") && result === "done");
  return search(
    new Map(initial),
    commits.map(({ transaction }) => transaction),
  );
}

const format = (table: Table, keys: readonly string[]): string =>
  keys
    .toSorted()
    .map((key) => `${key}=${table.get(key)}`)
    .join(",") || "nothing";

function execute(table: Table, step: string): string {
  const [, verb, target, operator, digits] = /^(\w)\d+(?:\((\w+)([=+])?(\d+)?\))?$/.exec(step)!;
  const value = Number(digits);
  if (verb === "c") return "done";
  if (verb === "i") {
    if (table.has(target!)) return "duplicate-key";
    table.set(target!, value);
    return "1 changed";
  }
  const keys = [...table.keys()].filter((key) =>
    ["all", key, `${table.get(key)}`].includes(target!),
  );
  if (verb === "r" || verb === "f") return format(table, keys);
  for (const key of keys) {
    if (verb === "d") table.delete(key);
    else table.set(key, operator === "=" ? value : table.get(key)! + value);
  }
  return `${keys.length} changed`;
}
