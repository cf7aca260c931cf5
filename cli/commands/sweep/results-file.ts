/**
 * Reads and writes `results.jsonl`, which has one line for the sweep's plan and one per run, sorted
 * by scenario and seed. The same plan produces identical bytes regardless of interruptions, worker
 * count and sharding.
 */

import * as v from "valibot";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { splitIntoLines } from "../../../sim/parts/text/lines.ts";
import {
  count,
  listOf,
  looseObjectSchema,
  parseWithSchema,
  text,
} from "../../files/file-schemas.ts";
import { readTextChunks } from "../../files/text-file.ts";
import { parseLine, type SeedLine, uncheckedSchema } from "../../formats/seed-line.ts";
import { comparePoints, type SweepPlan } from "../../formats/sweep-plan.ts";
import { migrateSweepDefaults } from "../../migrations/sweep-defaults.ts";
import { migrateSweepHeader, migrateSweepResults } from "../../migrations/sweep-results.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";
import { readVersionFields } from "../../process/version.ts";
import { runOptionSchemas } from "../../run-store/run-file.ts";
import { displayPath } from "../../run-store/store.ts";
import type { Io } from "../../terminal/io.ts";

/** The first line of the file. */
export interface ResultsHeader extends SweepPlan {
  readonly tool: "quorate";
  /** Identifies the file type. */
  readonly is: "sweep";
  readonly version: string;
  readonly commit?: string;
  /** The question of the only scenario. */
  readonly question?: string;
  /** The hash of each YAML or JSON file, by name. Absent if the sweep has none. */
  readonly descriptions?: Readonly<Record<string, string>>;
}

export interface SweepResults {
  readonly head: ResultsHeader;
  readonly lines: readonly SeedLine[];
}

export function createResultsHeader(
  { scenarios, seeds, manner, ...plan }: SweepPlan,
  requested: readonly Scenario[],
): ResultsHeader {
  const hashes = scenarios.flatMap((name) => {
    const hash = requested.find((each) => each.name === name)?.file?.hash;
    return hash === undefined ? [] : [[name, hash]];
  });
  const question = requested.length === 1 && requested[0]!.question;
  return {
    tool: "quorate",
    is: "sweep",
    ...readVersionFields(),
    scenarios,
    seeds,
    manner,
    ...plan,
    ...(question && { question }),
    ...(hashes.length > 0 && { descriptions: Object.fromEntries(hashes) }),
  };
}

export function* formatResults({ head, lines }: SweepResults): Generator<string> {
  for (const part of [head, ...sortByScenarioAndSeed(lines)]) yield `${JSON.stringify(part)}\n`;
}

export const sortByScenarioAndSeed = (lines: readonly SeedLine[]): readonly SeedLine[] =>
  [...lines].sort((one, other) => comparePoints(one, other) || compare(one.seed, other.seed));

/** Sorts lines in start order: the first seed of every scenario, then the second, and so on. */
export const sortInPlanOrder = (lines: readonly SeedLine[]): readonly SeedLine[] =>
  [...lines].sort((one, other) => compare(one.seed, other.seed) || comparePoints(one, other));

export function compare<T extends string | number>(one: T, other: T): number {
  return one < other ? -1 : one > other ? 1 : 0;
}

/** @throws UsageError if the file is invalid or is not a sweep's results */
export const readResults = (path: string, name: string): SweepResults =>
  migrateSweepResults(readVerbatimResults(path, name));

/** Like `readResults`, for a reader that prints the commands to rerun the sweep. */
export async function readRerunnableResults(io: Io, path: string): Promise<SweepResults> {
  const { head, lines } = readResults(path, displayPath(io, path));
  return { head: await migrateSweepDefaults(io, head), lines };
}

/** Like `readResults`, for copying: the names stay those of the version in the header. */
export function readVerbatimResults(path: string, name: string): SweepResults {
  const texts = readLines(path, name);
  const head = parseVerbatimHeader(texts.next().value ?? "", name);
  // Skip blank lines. Editors may add them or remove the final newline.
  const lines = Array.from(texts, (text, index) =>
    text.trim() === "" ? [] : [parseLine(text, `${name}, line ${index + 2},`)],
  ).flat();
  return { head, lines };
}

/** Reads the file in chunks, because the results of a large sweep do not fit into one string. */
function* readLines(path: string, name: string): Generator<string, undefined> {
  try {
    for (const lines of splitIntoLines(readTextChunks(path))) yield* lines;
  } catch (error) {
    throw new UsageError(
      `cannot read ${name}: ${describeSystemError(error)}; expected the results.jsonl of a sweep`,
    );
  }
}

const headerSchema = looseObjectSchema({
  version: text,
  question: v.exactOptional(text),
  scenarios: listOf(text),
  seeds: looseObjectSchema({ first: count, last: count }),
  manner: looseObjectSchema(runOptionSchemas),
  vary: v.exactOptional(v.record(text, listOf(text), "a list of values for each name")),
  matrix: v.exactOptional(
    looseObjectSchema({
      cells: listOf(
        looseObjectSchema({
          file: v.pipe(text, v.regex(/^cells\/[\w-]+\.yaml$/, "a cell's file name")),
          text,
          row: text,
          column: text,
        }),
      ),
      question: v.exactOptional(text),
      brief: v.exactOptional(looseObjectSchema({ setup: text, notes: listOf(text) })),
      notes: listOf(text),
      unchecked: v.exactOptional(uncheckedSchema),
    }),
  ),
});

/** @throws UsageError if the line is not the header of a sweep's results */
export const parseResultsHeader = (headerLine: string, name: string): ResultsHeader =>
  migrateSweepHeader(parseVerbatimHeader(headerLine, name));

function parseVerbatimHeader(headerLine: string, name: string): ResultsHeader {
  const head = tryParseJson(headerLine);
  if (!isObject(head) || head.tool !== "quorate" || head.is !== "sweep") {
    throw new UsageError(`${name} is not a sweep results file: expected a results.jsonl`);
  }
  parseWithSchema(headerSchema, head, `${name}, line 1,`);
  const { rerun: _, ...stored } = head;
  return stored as unknown as ResultsHeader;
}
