/** The files of recorded measurements, with one row for each case. */

import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { isDeepStrictEqual } from "node:util";
import type { Shorthand } from "./configurations.ts";
import type { FileCase } from "./file-cases.ts";
import type { Summary } from "./summary.ts";

export type MeasurementKey = Shorthand | Pick<FileCase, "file" | "caseIndex">;

export type Measurement = MeasurementKey & {
  /** The name of the file, without its folder and extension. */
  readonly name?: string;
  readonly versions: Readonly<Record<string, string>>;
  readonly trials: readonly Summary[];
};

const toPath = (name: string): string =>
  fileURLToPath(new URL(`../../scenarios/validation/real-servers/${name}`, import.meta.url));

export const failoverPath = toPath("measurements.json");
export const availabilityPath = toPath("availability.json");

export const readMeasurements = (path: string): Measurement[] =>
  existsSync(path) ? JSON.parse(readFileSync(path, "utf8")) : [];

const listKeyFields = (key: MeasurementKey) =>
  "file" in key ? [key.file, key.caseIndex] : [key.system, key.settings, key.fault];

export const isSameCase = (one: MeasurementKey, other: MeasurementKey): boolean =>
  isDeepStrictEqual(listKeyFields(one), listKeyFields(other));

/** Adds the trials to their row. They always replace the trials of other versions of the servers. */
export function recordMeasurement(path: string, added: Measurement, replaces = false): void {
  const rows = readMeasurements(path);
  const index = rows.findIndex((row) => isSameCase(row, added));
  const row = rows[index];
  if (row === undefined) rows.push(added);
  else if (replaces || !isDeepStrictEqual(row.versions, added.versions)) rows[index] = added;
  else rows[index] = { ...row, trials: [...row.trials, ...added.trials] };
  writeFileSync(path, `[\n${rows.map(formatRow).join(",\n")}\n]\n`);
}

/** Writes one trial per line, which keeps the file short and its diffs readable. */
function formatRow({ trials, ...description }: Measurement): string {
  const lines = trials.map((trial) => `    ${JSON.stringify(trial)}`);
  return `  ${JSON.stringify(description).slice(0, -1)},"trials":[\n${lines.join(",\n")}\n  ]}`;
}
