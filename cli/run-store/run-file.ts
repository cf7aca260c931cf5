/** `config.json`: everything it takes to run a run again, and what it came to. */

import { createHash } from "node:crypto";
import * as v from "valibot";
import type { FingerprintParts } from "../../scenarios/engine/runner/case-fingerprint.ts";
import { isObject } from "../../scenarios/inputs/parsing.ts";
import type { LoadTexts } from "../../scenarios/inputs/workload/told-load.ts";
import { readSchedule } from "../../sim/faults/read-schedule.ts";
import type { FaultSpec } from "../../sim/faults/schedule.ts";
import { parseDuration } from "../../sim/parts/duration-text.ts";
import {
  between,
  count,
  listOf,
  oneOfThese,
  onlyOf,
  parseJson,
  partsOf,
  positive,
  text,
  texts,
  wholeFrom,
} from "../reading/stored-parts.ts";
import { UsageError } from "../usage-error.ts";
import { type GivenTable, givenTable } from "./stored-table.ts";

/** The load a run read from a file, or the name of one that comes with quorate. */
export interface WorkloadSource {
  /** As given: a path, or "preset:NAME". */
  readonly from: string;
  /** Of the file's bytes, in hexadecimal; absent for a preset. */
  readonly sha256?: string;
  readonly scale: number;
}

/** A fault schedule that a run read from a file. */
export interface GivenSchedule {
  readonly from: string;
  readonly faults: readonly FaultSpec[];
}

export interface RunFile {
  readonly tool: "quorate";
  readonly version: string;
  readonly commit?: string;
  readonly scenario: string;
  readonly seed: number;
  readonly mode: "fast" | "check";
  readonly changes: Readonly<Record<string, string>>;
  readonly workload?: WorkloadSource;
  /** Intensity of the faults drawn on top of the scenario's own; absent: none. */
  readonly weather?: number;
  /** Faults in place of the scenario's own, as they were in the file; absent: its own. */
  readonly schedule?: GivenSchedule;
  /** How many orders of urgency were drawn for the servers; absent: none. */
  readonly pct?: number;
  /** In place of the scenario's own; absent: its own. */
  readonly table?: GivenTable;
  /** What was told of the load, by the flags' names, as it was typed; absent: it is the scenario's. */
  readonly load?: LoadTexts;
  /** The load is cut to this virtual length: "5s"; absent: whole. */
  readonly for?: string;
  /** Control runs were left out. */
  readonly mainOnly?: true;
  readonly maxEvents?: number;
  readonly configHash: string;
  readonly fingerprint: string;
  readonly cases: readonly CaseMark[];
}

/** What one case came to. */
export interface CaseMark {
  readonly name: string;
  readonly fingerprint: string;
  readonly events: number;
  /** Absent in runs of version 0.1.0. */
  readonly parts?: FingerprintParts;
}

/** A run file as read, and whether it is as it was written. */
export interface ReadRunFile {
  readonly run: RunFile;
  readonly edited: boolean;
}

export function formatRunFile(run: RunFile): string {
  return `${JSON.stringify({ ...run, checksum: checksum(run) }, undefined, 2)}\n`;
}

/** Options of a run that have parts of their own; a sweep's plan has them too. */
export const runOptionParts = {
  changes: texts,
  weather: v.exactOptional(between(0.01, 100)),
  schedule: v.exactOptional(
    onlyOf({ from: text, faults: v.custom<readonly FaultSpec[]>(isSchedule, "a list of faults") }),
  ),
  pct: v.exactOptional(wholeFrom(1, 999)),
  table: v.exactOptional(givenTable),
  load: v.exactOptional(texts),
  for: v.exactOptional(v.custom<string>(isLength, 'a length such as "5s"')),
  mainOnly: v.exactOptional(v.literal(true, "true")),
  maxEvents: v.exactOptional(wholeFrom(1)),
};

/** Others beside them are left out: the checksum is over these. */
const runParts = onlyOf({
  tool: v.literal("quorate"),
  version: text,
  commit: v.exactOptional(text),
  scenario: text,
  seed: count,
  mode: oneOfThese(["fast", "check"]),
  ...runOptionParts,
  workload: v.exactOptional(onlyOf({ from: text, sha256: v.exactOptional(text), scale: positive })),
  configHash: text,
  fingerprint: text,
  cases: listOf(
    onlyOf({
      name: text,
      fingerprint: text,
      events: count,
      parts: v.exactOptional(onlyOf({ events: text, history: text, storage: text })),
    }),
  ),
});

/**
 * @param name the file's, for messages
 * @throws UsageError for a text that is no run file, saying which part of it is wrong
 */
export function parseRunFile(content: string, name: string): ReadRunFile {
  const document = parseJson(content, name);
  if (!isObject(document)) {
    throw new UsageError(`${name} is not a run of quorate: expected a JSON object`);
  }
  if (document.tool !== "quorate") {
    throw new UsageError(`${name} is not a run of quorate: expected "tool" to be "quorate"`);
  }
  if ("comparison" in document) {
    throw new UsageError(
      `${name} is a comparison: expected \`${document.replay}\` to see it again`,
    );
  }
  const run: RunFile = partsOf(runParts, document, name);
  return { run, edited: document.checksum !== checksum(run) };
}

/** Tells an edited file from a changed program. No secret: it guards against nothing else. */
const checksum = (run: RunFile): string =>
  createHash("sha256").update(JSON.stringify(run, inOrderOfName)).digest("hex").slice(0, 16);

/** For `JSON.stringify`: the order in which an object's parts were written down means nothing. */
const inOrderOfName = (_: string, value: unknown): unknown =>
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

function isLength(value: unknown): boolean {
  return typeof value === "string" && (parseDuration(value) ?? 0) > 0;
}
