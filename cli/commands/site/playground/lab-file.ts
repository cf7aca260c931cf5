/** Parses the lab's scenario file with the command line's reader, within the lab's limits. */

import {
  defaultLabSeed,
  type FileError,
  labLimits,
} from "../../../../reports/browser/lab-protocol.ts";
import { findSettingName } from "../../../../scenarios/engine/overrides/setting-names.ts";
import { isPath } from "../../../../scenarios/engine/overrides/variants.ts";
import { probePlacements } from "../../../../scenarios/engine/placement.ts";
import type { Scenario } from "../../../../scenarios/engine/scenario.ts";
import { InputError, isObject } from "../../../../scenarios/inputs/parsing.ts";
import { listCaseSettings } from "../../../../scenarios/scenario-file/controls.ts";
import { parseScenarioDocument } from "../../../../scenarios/scenario-file/document.ts";
import { Entry, EntryError } from "../../../../scenarios/scenario-file/entry.ts";
import type { FileSetup } from "../../../../scenarios/scenario-file/file-setup.ts";
import { PositionError } from "../../../../scenarios/scenario-file/position-error.ts";
import {
  parseScenario,
  parseScenarioFile,
} from "../../../../scenarios/scenario-file/scenario-file.ts";
import { openSource } from "../../../../scenarios/scenario-file/scenario-reader.ts";
import { writeSeed } from "../../../../scenarios/scenario-file/write-seed.ts";
import { minutes } from "../../../../sim/kernel/time.ts";
import { hasName } from "../../../../sim/parts/settings/setting.ts";
import { formatDuration } from "../../../../sim/parts/text/duration-text.ts";
import { didYouMean } from "../../../../sim/parts/text/nearest.ts";
import { countText } from "../../../../sim/parts/text/number-text.ts";
import { listAllErrors } from "../../../catalog/user-scenario/file-errors/all-errors.ts";

type ControlValues = Readonly<Record<string, string>>;

const labFileName = "lab.yaml";

export interface LabFile {
  readonly text: string;
  readonly scenario: Scenario;
  /** That of the first case, if the file has cases. */
  readonly setup: FileSetup;
  readonly notes: readonly string[];
}

/** @throws InputError that starts with the file, line and column */
export async function parseLabFile(text: string): Promise<LabFile> {
  // The placement probe simulates the run up to its last fault, so the size must be checked before.
  const [setup] = readLabSetups(text);
  const notes: string[] = [];
  const onNote = (note: string) => notes.push(note);
  const scenario = await parseScenario(text, { name: labFileName, onNote });
  probePlacements(scenario);
  return { text, scenario, setup: setup!, notes };
}

/** Lists the errors that the reader finds without running the file. */
export async function listFileErrors(text: string): Promise<readonly FileError[]> {
  const options = { name: labFileName };
  try {
    readLabSetups(text);
    await parseScenario(text, options);
    return [];
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    if (!(error instanceof PositionError)) return [{ line: 1, column: 1, reason: error.message }];
    const errors =
      error instanceof EntryError ? await listAllErrors(error, text, options) : [error];
    return errors.map(({ position, reason }) => {
      const [line = 1, column = 1] = position.split(":").slice(1).map(Number);
      return { line, column, reason };
    });
  }
}

/** Without a seed, `run` would draw one. A file with a syntax error is returned as it is. */
export function addLabSeed(text: string): string {
  try {
    const { data } = parseScenarioDocument(text, labFileName);
    return isObject(data) && !("seed" in data) ? writeSeed(text, defaultLabSeed) : text;
  } catch (error) {
    if (error instanceof InputError) return text;
    throw error;
  }
}

/** Returns the file's scenario as `--set` changes it. */
export async function parseChangedFile(text: string, values: ControlValues = {}) {
  readLabSetups(text, values);
  const { scenario } = await parseScenarioFile(text, { name: labFileName }, values);
  rejectUnknownNames(scenario, Object.keys(values));
  return scenario;
}

function rejectUnknownNames({ file, cases }: Scenario, names: readonly string[]): void {
  const controls = file!.controls?.map(({ name }) => name) ?? [];
  const isSetting = (name: string) =>
    cases.flatMap(listCaseSettings).some((each) => hasName(each, findSettingName(cases, name)));
  const unknown = names.find(
    (name) => !controls.includes(name) && !isPath(name) && !isSetting(name),
  );
  if (unknown === undefined) return;
  const hint = controls.length > 0 ? didYouMean(unknown, controls) : ": the file has no controls";
  throw new InputError(`unknown control "${unknown}"${hint}`);
}

/**
 * Reads the table and the workload of each case without simulating anything.
 *
 * @throws InputError also if the run is too large for the lab
 */
function readLabSetups(text: string, values: ControlValues = {}): readonly FileSetup[] {
  const document = parseScenarioDocument(text, labFileName);
  const file = new Entry(document);
  if (isObject(file.value)) rejectFileReferences(file);
  const readTable = (reference: string) => {
    throw new InputError(
      `the lab cannot read the table file "${reference}": describe the table inline, such as table: {wcu: 100}, or use npx quorate run`,
    );
  };
  const setups = openSource({ text, document, options: { readTable } }, values).map(
    ({ setup }) => setup,
  );
  const requests = setups.flatMap(({ loads }) => loads).reduce((sum, it) => sum + it.requests, 0);
  for (const setup of setups) rejectLargeRun(file, setup, requests);
  return setups;
}

/** False if the file is too large for the lab, or needs other files. */
export function canOpenInLab(text: string): boolean {
  try {
    readLabSetups(text);
    return true;
  } catch (error) {
    if (error instanceof InputError) return false;
    throw error;
  }
}

function rejectFileReferences(file: Entry): void {
  for (const entry of file.entries("a mapping")) {
    if (["$schema", "question", "source", "table"].includes(entry.key)) continue;

    const values = isObject(entry.value) ? Object.values(entry.value) : [entry.value].flat();
    const path = values.find(
      (value) => typeof value === "string" && /\.(ya?ml|jsonl?|csv|gz|log|tf|ts|js)$/i.test(value),
    );
    if (path !== undefined)
      entry.fail(
        `${entry.key} refers to the file "${path}", but a scenario file cannot include other files: write the values here`,
      );
  }
}

function rejectLargeRun(file: Entry, { fields, load, layout }: FileSetup, perSystem: number): void {
  const systems = Array.isArray(fields.systems?.value) ? fields.systems.value.length : 1;
  const nodes = layout.zones.reduce((sum, zone) => sum + zone.machines, 0);
  const reject = (entry: Entry | undefined, size: string, limit: string): never =>
    (entry ?? file).fail(
      `${size}, but the lab runs at most ${limit}: use npx quorate run for larger scenarios`,
    );
  if (fields.vary) reject(fields.vary, "vary lists several configurations", "one");
  if (load.duration > minutes(labLimits.minutes)) {
    const size = `the workload lasts ${formatDuration(load.duration)}`;
    reject(fields.duration, size, `${labLimits.minutes}min`);
  }
  const requests = Math.round(perSystem * systems);
  if (requests > labLimits.requests) {
    const size = `the run has about ${countText(requests)} requests`;
    reject(fields.workload ?? fields.duration, size, countText(labLimits.requests));
  }
  if (nodes > labLimits.nodes)
    reject(fields.topology, `the cluster has ${nodes} nodes`, String(labLimits.nodes));
}
