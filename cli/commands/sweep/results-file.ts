/**
 * `results.jsonl`: what a sweep came to, a line for its plan and a line for every run, in the order of
 * scenario and seed. The same plan gives the same bytes, however often the sweep was interrupted, on
 * however many workers it ran, and in whatever parts.
 */

import { isObject, jsonIn } from "../../../scenarios/inputs/parsing.ts";
import { linesIn } from "../../../sim/parts/lines.ts";
import { count, listOf, objectOf, partsOf, text } from "../../reading/stored-parts.ts";
import { textPieces } from "../../reading/text-file.ts";
import { runOptionParts } from "../../run-store/run-file.ts";
import { replaceFile } from "../../run-store/write-file.ts";
import { systemReason, UsageError } from "../../usage-error.ts";
import { readVersion } from "../../version.ts";
import type { Plan } from "./plan.ts";
import { parseLine, type SeedLine } from "./seed-line.ts";

/** The first line. */
export interface Head extends Plan {
  readonly tool: "quorate";
  readonly is: "sweep";
  readonly version: string;
  readonly commit?: string;
}

export interface Results {
  readonly head: Head;
  readonly lines: readonly SeedLine[];
}

/** @throws Error of the system when the disk refuses */
export function headOf({ scenarios, seeds, manner, ...plan }: Plan): Head {
  const { number, commit } = readVersion();
  return {
    tool: "quorate",
    is: "sweep",
    version: number,
    ...(commit === undefined ? {} : { commit }),
    scenarios,
    seeds,
    manner,
    ...plan,
  };
}

/** Into place in one step: a file of this name is whole. */
export function writeResults(path: string, { head, lines }: Results): void {
  const texts = [head, ...inOrder(lines)].map((part) => `${JSON.stringify(part)}\n`);
  replaceFile(path, texts);
}

export const inOrder = (lines: readonly SeedLine[]): readonly SeedLine[] =>
  [...lines].sort(
    (one, other) => compare(one.scenario, other.scenario) || compare(one.seed, other.seed),
  );

/** The order in which runs are begun: the first seed of every scenario, then the second. */
export const inPlanOrder = (lines: readonly SeedLine[]): readonly SeedLine[] =>
  [...lines].sort(
    (one, other) => compare(one.seed, other.seed) || compare(one.scenario, other.scenario),
  );

function compare<T extends string | number>(one: T, other: T): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

/** @throws UsageError for a file that is no sweep's, or is damaged */
export function readResults(path: string, name: string): Results {
  const [first = "", ...rest] = readLines(path, name);
  const head = parseHead(first, name);
  // Behind the last line's end there is nothing; editors take that end away, or add empty lines.
  const lines = rest.flatMap((text, index) =>
    text.trim() === "" ? [] : [parseLine(text, `${name}, line ${index + 2},`)],
  );
  return { head, lines };
}

/** The results of a large sweep do not fit into one string. */
function readLines(path: string, name: string): readonly string[] {
  try {
    return [...linesIn(textPieces(path))].flat();
  } catch (error) {
    throw new UsageError(
      `cannot read ${name}: ${systemReason(error)}; expected the results.jsonl of a sweep`,
    );
  }
}

const headParts = objectOf({
  version: text,
  scenarios: listOf(text),
  seeds: objectOf({ first: count, last: count }),
  manner: objectOf(runOptionParts),
});

/** @throws UsageError for a line that no sweep's results begin with */
export function parseHead(first: string, name: string): Head {
  const head = jsonIn(first);
  if (!isObject(head) || head.tool !== "quorate" || head.is !== "sweep") {
    throw new UsageError(`${name} is not the results of a sweep: expected a results.jsonl`);
  }
  partsOf(headParts, head, `${name}, line 1,`);
  return head as unknown as Head;
}
