/**
 * Reads and writes `config.json`, which holds everything needed to repeat a run, and the
 * fingerprints (hashes) that verify the repetition.
 */

import { createHash } from "node:crypto";
import * as v from "valibot";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import { parseDuration } from "../../sim/parts/text/duration-text.ts";
import {
  between,
  count,
  integerInRange,
  listOf,
  objectSchema,
  oneOfThese,
  parseJson,
  parseWithSchema,
  positive,
  text,
  texts,
} from "../files/file-schemas.ts";
import { faultListSchema } from "../formats/fault-list.ts";
import type { RunFile } from "../formats/run-types.ts";
import { storedInputsSchema } from "../formats/stored-inputs.ts";
import { migrateRunFile } from "../migrations/run-files.ts";
import { UsageError } from "../process/usage-error.ts";
import { fileTableSchema, userTableSchema } from "../tables/stored-table.ts";

export interface ParsedRunFile {
  readonly run: RunFile;
  readonly edited: boolean;
}

export function formatRunFile(run: RunFile): string {
  return `${JSON.stringify({ ...run, checksum: checksum(run) }, undefined, 2)}\n`;
}

/** The schemas of the run options, which a sweep's plan shares. */
export const runOptionSchemas = {
  changes: texts,
  weather: v.exactOptional(between(0.01, 100)),
  schedule: v.exactOptional(
    objectSchema({
      from: text,
      faults: faultListSchema,
      entries: v.exactOptional(v.array(integerInRange(0, Number.MAX_SAFE_INTEGER))),
      lateHeals: v.exactOptional(v.array(text)),
    }),
  ),
  pct: v.exactOptional(integerInRange(1, 999)),
  table: v.exactOptional(userTableSchema),
  fileTables: v.exactOptional(listOf(fileTableSchema)),
  load: v.exactOptional(texts),
  for: v.exactOptional(v.custom<string>(isDuration, 'a duration such as "5s"')),
  mainOnly: v.exactOptional(v.literal(true, "true")),
  maxEvents: v.exactOptional(integerInRange(1)),
};

/** Unknown fields are dropped, because the checksum covers only these fields. */
const runFileSchema = objectSchema({
  tool: v.literal("quorate"),
  version: text,
  commit: v.exactOptional(text),
  scenario: text,
  seed: count,
  mode: oneOfThese(["fast", "check"]),
  ...runOptionSchemas,
  workload: v.exactOptional(
    objectSchema({
      from: text,
      sha256: v.exactOptional(text),
      scale: positive,
      secretPositions: v.exactOptional(listOf(listOf(count))),
    }),
  ),
  shrunk: v.exactOptional(objectSchema({ from: text, text, scenario: v.exactOptional(text) })),
  inputs: v.exactOptional(storedInputsSchema),
  configHash: text,
  fingerprint: text,
  cases: listOf(
    objectSchema({
      name: text,
      fingerprint: text,
      events: count,
      parts: v.exactOptional(objectSchema({ events: text, history: text, storage: text })),
    }),
  ),
});

/**
 * @param name the file name, for error messages
 * @throws UsageError that names the invalid field
 */
export function parseRunFile(content: string, name: string): ParsedRunFile {
  const document = parseJson(content, name);
  if (!isObject(document)) {
    throw new UsageError(`${name} is not a Quorate run file: expected a JSON object`);
  }
  if (document.tool !== "quorate") {
    throw new UsageError(`${name} is not a Quorate run file: expected "tool" to be "quorate"`);
  }
  if ("comparison" in document) {
    throw new UsageError(
      `${name} describes a comparison, not a run: repeat it with \`${document.replay}\``,
    );
  }
  const run: RunFile = parseWithSchema(runFileSchema, document, name);
  // The playground computes no checksum, and writes null.
  const edited = document.checksum !== null && document.checksum !== checksum(run);
  return { run: migrateRunFile(run), edited };
}

/** Distinguishes an edited file from a changed program. It is not a security measure. */
const checksum = (run: RunFile): string =>
  createHash("sha256").update(JSON.stringify(run, sortKeys)).digest("hex").slice(0, 16);

/** A `JSON.stringify` replacer that makes the checksum independent of the order of keys. */
const sortKeys = (_: string, value: unknown): unknown =>
  isObject(value)
    ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
    : value;

function isDuration(value: unknown): boolean {
  return typeof value === "string" && (parseDuration(value) ?? 0) > 0;
}
