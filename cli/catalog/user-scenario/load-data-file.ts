/** Loads scenarios from YAML and JSON files, as in `quorate run mine.yaml`. */

import { resolve } from "node:path";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { InputError } from "../../../scenarios/inputs/parsing.ts";
import { parseScenario } from "../../../scenarios/inputs/scenario-file/scenario-file.ts";
import type { Io } from "../../io.ts";
import { printable } from "../../terminal/printable.ts";
import { UsageError } from "../../usage-error.ts";
import { readScenarioText } from "./scenario-text.ts";

/** A sweep loads its scenarios for every seed, and parsing simulates the start of each case. */
const loaded = new Map<string, { text: string; scenario: Scenario; notes: readonly string[] }>();

/**
 * The scenario is named after the given path, so that printed commands can find it again.
 *
 * @param err receives notes about the file; worker threads have none
 * @throws UsageError with the file, line and column
 */
export async function loadDataFile(
  directory: string,
  path: string,
  err?: Io["err"],
): Promise<Scenario> {
  const notes: string[] = [];
  const text = readScenarioText(resolve(directory, path), path, notes);
  let file = loaded.get(path);
  if (file?.text !== text) {
    try {
      const scenario = await parseScenario(text, {
        name: path,
        onNote: (note) => notes.push(note),
      });
      file = { text, scenario, notes };
    } catch (error) {
      throw error instanceof InputError ? new UsageError(error.message) : error;
    }
    loaded.set(path, file);
  }
  for (const note of file.notes) err?.write(`quorate: note: ${printable(note)}\n`);
  return file.scenario;
}
