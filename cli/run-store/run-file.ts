/**
 * Reads and writes `config.json`, which holds everything needed to repeat a run, and the
 * fingerprints (hashes) that verify the repetition.
 */

import { createHash } from "node:crypto";
import * as v from "valibot";
import type { FingerprintParts } from "../../scenarios/engine/runner/simulate/case-fingerprint.ts";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import type { WorkloadFlagValues } from "../../scenarios/inputs/workload/workload-flag-parser.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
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
import type { SecretPositions } from "../files/secret-positions.ts";
import { migrateRunFile } from "../migrations/run-files.ts";
import { UsageError } from "../process/usage-error.ts";
import {
  type FileTable,
  fileTableSchema,
  type UserTable,
  userTableSchema,
} from "../tables/stored-table.ts";
import { type StoredInputs, storedInputsSchema } from "./stored-inputs.ts";

export interface WorkloadSource {
  /** The value of `--workload`: a path or "preset:NAME". */
  readonly from: string;
  /** The hexadecimal hash of the file's bytes. Absent for a preset. */
  readonly sha256?: string;
  /** The factor by which the request rate is multiplied (`--scale`). */
  readonly scale: number;
  readonly secretPositions?: SecretPositions;
}

export interface UserFaultSchedule {
  readonly from: string;
  readonly faults: readonly FaultSpec[];
  /**
   * The position in the file of each fault's entry. Only a file with timeline entries has it,
   * because any other file may be a random or shrunk schedule.
   */
  readonly entries?: readonly number[];
  /** See `Case`. */
  readonly lateHeals?: readonly string[];
}

/** The shrunk file that a run took its case, requests and faults from. */
export interface ShrunkSource {
  readonly from: string;
  /** The file as it was read, because only its own version tells how to migrate it. */
  readonly text: string;
  /** The value of `--scenario`. */
  readonly scenario?: string;
}

export interface RunFile {
  readonly tool: "quorate";
  readonly version: string;
  readonly commit?: string;
  readonly scenario: string;
  readonly seed: number;
  readonly mode: "fast" | "check";
  /** The settings that were overridden with `--set`, as text by name. */
  readonly changes: Readonly<Record<string, string>>;
  readonly workload?: WorkloadSource;
  /** The intensity of the random faults added to the scenario's own. Absent if there are none. */
  readonly weather?: number;
  /** The faults from a schedule file, which replace the scenario's own. */
  readonly schedule?: UserFaultSchedule;
  /** The number of random priority orders for the servers (`--pct`), if any. */
  readonly pct?: number;
  /** The table that replaces the scenario's own, if any. */
  readonly table?: UserTable;
  /** The tables of scenario files, if `--parameter` applies to them. */
  readonly fileTables?: readonly FileTable[];
  /** The table and workload flags as typed, by name. Absent if there were none. */
  readonly load?: WorkloadFlagValues;
  /** The simulated duration to which the workload is shortened, such as "5s". */
  readonly for?: string;
  /** Set if control runs were skipped. */
  readonly mainOnly?: true;
  readonly maxEvents?: number;
  readonly shrunk?: ShrunkSource;
  readonly configHash: string;
  readonly fingerprint: string;
  readonly cases: readonly StoredCase[];
  /** Without it, a replay reads the scenario and the workload from their recorded paths. */
  readonly inputs?: StoredInputs;
  /**
   * The fingerprints hash the roles' private state, so a match proves that the events are the same,
   * but a mismatch proves nothing. Only a migration sets it.
   */
  readonly hasStateFingerprint?: true;
}

export interface StoredCase {
  readonly name: string;
  readonly fingerprint: string;
  readonly events: number;
  /** Fingerprints of the events, the history and the storage. A state fingerprint has none. */
  readonly parts?: FingerprintParts;
}

export interface ParsedRunFile {
  readonly run: RunFile;
  readonly edited: boolean;
}

export function formatRunFile(run: RunFile): string {
  return `${JSON.stringify({ ...run, checksum: checksum(run) }, undefined, 2)}\n`;
}

export const faultListSchema = v.custom<readonly FaultSpec[]>(isSchedule, "a list of faults");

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

function isSchedule(value: unknown): boolean {
  try {
    return readSchedule(value).length >= 0;
  } catch {
    return false;
  }
}

function isDuration(value: unknown): boolean {
  return typeof value === "string" && (parseDuration(value) ?? 0) > 0;
}
