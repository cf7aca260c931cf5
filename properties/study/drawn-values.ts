/** Summarizes the values that a property drew, key by key. */

import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import { countText, lengthText, plainText, trimZeros } from "../../sim/parts/text/number-text.ts";
import { quantile } from "../metrics/quantile.ts";
import type { DrawnKey } from "../results/property-report.ts";

/** A description as plain data, whose other values are texts. Its lists have only objects. */
export interface DrawnValues {
  readonly [key: string]: string | DrawnValues | readonly DrawnValues[];
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

const isList = (node: DrawnValues[string]): node is readonly DrawnValues[] => Array.isArray(node);

export function listDrawnValues(description: object): DrawnValues {
  const convert = (node: unknown): DrawnValues[string] => {
    if (!Array.isArray(node)) return isObject(node) ? listDrawnValues(node) : String(node);
    return node.every((each) => isObject(each) && !Array.isArray(each))
      ? node.map(listDrawnValues)
      : JSON.stringify(node).replaceAll('"', "").replaceAll(",", ", ");
  };
  return Object.fromEntries(
    Object.entries(description).flatMap(([key, node]) =>
      node === undefined ? [] : [[key, convert(node)]],
    ),
  );
}

/** For example, "{ at: 1s, crash: leader }". The table of expectations states a case's `expect`. */
function formatEntry(node: DrawnValues[string]): string {
  if (typeof node === "string") return node;
  if (isList(node)) return `[${node.map(formatEntry).join(", ")}]`;
  const fields = Object.entries(node).filter(([key]) => key !== "expect");
  return `{ ${fields.map(([key, child]) => `${key}: ${formatEntry(child)}`).join(", ")} }`;
}

/** Takes the entries that every run has out of each run's list. */
function separateSharedEntries(lists: readonly (readonly DrawnValues[])[]) {
  const remaining = lists.map((list) =>
    list.map((entry) => ({ entry, id: JSON.stringify(entry) })),
  );
  const shared = [...remaining[0]!].filter(({ id }) => {
    const positions = remaining.map((list) => list.findIndex((each) => each.id === id));
    if (positions.includes(-1)) return false;
    for (const [run, position] of positions.entries()) remaining[run]!.splice(position, 1);
    return true;
  });
  return {
    shared: shared.map(({ entry }) => entry),
    drawn: remaining.map((list) => list.map(({ entry }) => entry)),
  };
}

/** More distinct values than this become a range, or else are only counted. */
const maxListed = 6;

function summarizeTexts(path: string, byRun: readonly (readonly string[])[]): DrawnKey[] {
  const runs = byRun.filter(({ length }) => length > 0).length;
  if (runs === 0) return [];
  const [shared, ...others] = new Set(byRun.map((texts) => texts.join(", ")));
  const isConstant = byRun.length > 1 && others.length === 0;
  const counts = new Map<string, number>();
  for (const text of byRun.flat()) counts.set(text, (counts.get(text) ?? 0) + 1);
  return [{ path, runs, isConstant, values: isConstant ? shared! : describeValues(counts) }];
}

/**
 * The entries of a list, such as the faults, share their paths. An entry stays whole if it is in the
 * only run or in every run, because its values would otherwise seem to pair with those of others.
 */
function summarizeLists(path: string, byRun: readonly (readonly (readonly DrawnValues[])[])[]) {
  const lengths = byRun.map((lists) => lists.map(({ length }) => String(length)));
  const entries = byRun.map((lists) => lists.flat());
  const runs = byRun.length;
  if (runs === 1 && entries[0]!.length > 0)
    return entries[0]!.map((entry, index) => ({
      path: `${path}.${index}`,
      runs,
      isConstant: false,
      values: formatEntry(entry),
    }));
  const { shared, drawn } = separateSharedEntries(entries);
  return [
    ...summarizeTexts(`number of ${path}`, lengths),
    ...shared.map((entry) => ({ path, runs, isConstant: true, values: formatEntry(entry) })),
    ...summarizeObjects(`${path}.`, drawn),
  ];
}

function summarizeObjects(prefix: string, byRun: readonly (readonly DrawnValues[])[]): DrawnKey[] {
  return [...new Set(byRun.flat().flatMap(Object.keys))].flatMap((key) => {
    const select = <Node extends DrawnValues[string]>(
      test: (node: DrawnValues[string]) => node is Node,
    ) =>
      byRun.map((objects) =>
        objects
          .filter((each) => Object.hasOwn(each, key))
          .map((each) => each[key]!)
          .filter(test),
      );
    const path = prefix + key;
    return [
      ...summarizeTexts(
        path,
        select((node) => typeof node === "string"),
      ),
      ...summarizeLists(path, select(isList)),
      ...summarizeObjects(
        `${path}.`,
        select((node): node is DrawnValues => isObject(node) && !isList(node)),
      ),
    ];
  });
}

export class DrawnTotals {
  private readonly runs: DrawnValues[] = [];

  add(values: DrawnValues): void {
    this.runs.push(values);
  }

  summarize(): readonly DrawnKey[] {
    const keys = summarizeObjects(
      "",
      this.runs.map((each) => [each]),
    );
    const roots = keys.map(({ path }) => getRoot(path));
    // The kinds of fault precede their times.
    const rank = ({ path }: DrawnKey) =>
      2 * roots.indexOf(getRoot(path)) + Number(/\.(at|for|until)$/.test(path));
    return keys.sort((one, other) => rank(one) - rank(other));
  }
}

const getRoot = (path: string): string => path.replace("number of ", "").split(".")[0]!;

function describeValues(counts: ReadonlyMap<string, number>): string {
  const numbers = parseNumbers([...counts.keys()]);
  if (numbers && counts.size > maxListed) {
    const sorted = [...counts]
      .flatMap(([text, count]) => Array<number>(count).fill(numbers.parse(text)))
      .sort((one, other) => one - other);
    const [min, median, max] = [0, 0.5, 1].map((share) => numbers.format(quantile(sorted, share)));
    return `${min} to ${max}, median ${median}`;
  }
  const ordered = [...counts].sort(([one, count], [other, otherCount]) =>
    numbers ? numbers.parse(one) - numbers.parse(other) : otherCount - count,
  );
  const hasRepeats = ordered.some(([, count]) => count > 1);
  const listed = ordered
    .slice(0, maxListed)
    .map(([text, count]) =>
      hasRepeats ? `${text} (${count === 1 ? "once" : `${countText(count)} times`})` : text,
    );
  const others = counts.size - maxListed;
  return listed.join(", ") + (others > 0 ? `, and ${countText(others)} more` : "");
}

const numberWithUnit = /^-?\d+(?:\.\d+)?(?:e[+-]?\d+)?(\D*)$/;

/** Returns undefined unless all texts are durations, or numbers with one unit. */
function parseNumbers(texts: readonly string[]) {
  if (texts.every((text) => parseDuration(text) !== undefined))
    return { parse: (text: string) => parseDuration(text)!, format: lengthText };
  const [unit, ...others] = new Set(texts.map((text) => numberWithUnit.exec(text)?.[1]));
  if (unit === undefined || others.length > 0) return undefined;
  const format = (value: number) =>
    (Number.isInteger(value) ? countText(value) : trimZeros(plainText(value))) + unit;
  return { parse: Number.parseFloat, format };
}
