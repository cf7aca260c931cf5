/** The combinations of values that a study runs. */

import type { FailureRates } from "../../../properties/fault-matrix/matrix-types.ts";
import type { Variant, Variation } from "../../../properties/results/study-result.ts";
import type { Workload } from "../../../sim/client/workload/workload.ts";
import { parseDuration } from "../../../sim/parts/text/duration-text.ts";
import type { DescribedTable } from "../described-table.ts";
import { type Control, expandControls } from "./controls.ts";

/** The options of a command that change a description before it is read. */
export interface DescriptionFlags {
  /** The table and workload flags, in camel case. */
  readonly load?: Readonly<Record<string, string>> | undefined;
  /** The table file of `--table`. */
  readonly table?: { readonly from: string; readonly described: DescribedTable } | undefined;
  /** The request log or preset of `--workload`, for whose first rate the table starts. */
  readonly replacement?: Workload | undefined;
  /** The settings that raise the quotas which the table must fit. */
  readonly quotas?: Readonly<Record<string, string>> | undefined;
  /** Other databases will run the workload, so those of the description need not support it. */
  readonly isMoved?: boolean | undefined;
  /** Leaves the table's capacity as it is described, for a plan that starts the table itself. */
  readonly skipsStart?: boolean;
}

/** What a scenario keeps of the YAML or JSON file that it was read from. */
export interface ScenarioOrigin {
  readonly vary: Variation;
  /** The values that replaced those of the file, by path. */
  readonly edits: Variant["values"];
  /** The values that flags gave, by path. Absent if there are none. */
  readonly flagEdits?: Variant["values"];
  /** An edit has replaced a value that a case has of its own. */
  readonly editsCaseValues?: true;
  readonly controls?: readonly Control[];
  readonly hasSeeds: boolean;
  /** The error for a command that simulates the file, if its workload is too large for a run. */
  readonly sizeError?: { readonly position: string; readonly reason: string } | undefined;
  readonly failureRates?: FailureRates;
  /** False if the expectations can hold although a fault had no effect. */
  readonly requireFaultEffects?: boolean;
  /** The file has `cases`, which need not share a workload or faults. */
  readonly hasCases?: true;
  /** By the name of each case, the file's keys with the changes of that case. */
  readonly caseKeys?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** The default seed of a single run. */
  readonly seed?: number;
  /** Identifies the file's values and its tables, whatever the comments and the layout. */
  readonly hash?: string;
  /** The file, and the tables that it refers to, as parsed. */
  readonly content?: {
    readonly name: string;
    readonly text: string;
    readonly tables: readonly { readonly from: string; readonly described: DescribedTable }[];
  };
}

export const maxCombinations = 500;

/** The keys of a scenario file with which a path can start. `client.NAME` is a setting. */
export const pathRoots =
  "systems table topology workload phases tenants faults randomFaults duration ending settings expect cases".split(
    " ",
  );

export const isPath = (name: string): boolean => pathRoots.includes(name.split(".")[0]!);

/** Includes the paths that the controls among the changes set. */
export const selectPaths = (
  changes: Variant["values"],
  file?: Pick<ScenarioOrigin, "controls">,
): Variant["values"] =>
  Object.fromEntries(
    Object.entries(expandControls(changes, file?.controls)).filter(([name]) => isPath(name)),
  );

/** Replaces controls with their targets, and leaves out the changes that the file already has. */
export const omitEdits = (
  changes: Variant["values"],
  {
    file,
    appliedPaths,
  }: { readonly file?: ScenarioOrigin; readonly appliedPaths?: readonly string[] },
): Variant["values"] =>
  Object.fromEntries(
    Object.entries(expandControls(changes, file?.controls)).filter(
      ([name, text]) => file?.edits[name] !== text && !appliedPaths?.includes(name),
    ),
  );

/** Returns the values that paths, controls and flags have replaced. */
export const listEdits = (file: ScenarioOrigin | undefined): Variant["values"] => ({
  ...file?.edits,
  ...file?.flagEdits,
});

/** Returns the file's `vary` without the names that `changes` fixes to one value. */
export const getFileVariation = (file: ScenarioOrigin | undefined, changes = {}): Variation =>
  Object.fromEntries(
    Object.entries(file?.vary ?? {}).filter(([name]) => !Object.hasOwn(changes, name)),
  );

/**
 * For a command or call that does not run a file's `vary`, and would otherwise use a value that the
 * file does not list.
 */
export function rejectVariation(
  file: ScenarioOrigin | undefined,
  changes: object,
  subject: string,
  advise: (name: string, firstValue: string) => string,
): void {
  const entries = Object.entries(getFileVariation(file, changes));
  if (entries.length === 0) return;
  const [name, values] = entries[0]!;
  const names = entries.map(([each]) => each).join(", ");
  throw new RangeError(`${subject} does not run vary (${names}): ${advise(name, values[0]!)}`);
}

/** The last name changes fastest, and each combination is followed by its baseline. */
export function listVariants(vary: Variation = {}, baseline = false): Variant[] {
  let grid: Variant["values"][] = [{}];
  for (const [name, texts] of Object.entries(vary))
    grid = grid.flatMap((values) => texts.map((text) => ({ ...values, [name]: text })));
  return grid.flatMap((values) => (baseline ? [{ values }, { values, baseline }] : [{ values }]));
}

export const formatValues = (values: Variant["values"]): string =>
  Object.entries(values)
    .map(([name, text]) => `${name}=${text}`)
    .join(", ");

/** @throws RangeError for an empty or repeated value, or too many combinations */
export function validateValues(vary: Variation): void {
  const count = Object.values(vary).reduce((product, { length }) => product * length, 1);
  if (count > maxCombinations)
    throw new RangeError(
      `the varied values have ${count} combinations: expected at most ${maxCombinations}`,
    );
  for (const [name, texts] of Object.entries(vary)) {
    if (texts.length === 0 || texts.some((text) => text.trim() === ""))
      throw new RangeError(`cannot vary ${name} over an empty value`);
    const meanings = texts.map((text) => Number(text) || `${parseDuration(text) ?? text}`);
    const repeated = texts.find((_, index) => meanings.indexOf(meanings[index]!) < index);
    if (repeated !== undefined)
      throw new RangeError(`${name} repeats the value ${repeated}: expected each value once`);
  }
}
