/** Loads scenarios from YAML and JSON files, as in `quorate run mine.yaml`. */

import { resolve } from "node:path";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { InputError, isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { limits } from "../../../scenarios/inputs/scenario-file/limits.ts";
import { parseScenario } from "../../../scenarios/inputs/scenario-file/scenario-file.ts";
import type { Io } from "../../io.ts";
import { readTextChunks } from "../../reading/text-file.ts";
import { shellQuote } from "../../run-store/replay-command.ts";
import { printable } from "../../terminal/printable.ts";
import { describeSystemError, UsageError } from "../../usage-error.ts";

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
  const text = readStart(resolve(directory, path), path, notes);
  rejectOtherFiles(text, path);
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

/** Reads no more than the parser needs to reject an oversized file. */
function readStart(file: string, path: string, notes: string[]): string {
  let text = "";
  try {
    const onRemark = (remark: string) => notes.push(`${path}: ${remark}`);
    for (const chunk of readTextChunks(file, { onRemark })) {
      text += chunk;
      if (text.length > limits.characters) break;
    }
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${describeSystemError(error)}`);
  }
  return text;
}

/** Names the right command for the other JSON files that Quorate reads. */
function rejectOtherFiles(text: string, path: string): void {
  const data = tryParseJson(text);
  const quoted = shellQuote(path);
  if (isObject(data) && data.tool === "quorate") {
    throw new UsageError(
      `${path} is output of Quorate, not a scenario file: \`quorate replay ${quoted}\` repeats a stored run or a shrunk scenario`,
    );
  }
  if (Array.isArray(data))
    throw new UsageError(
      `${path} is a list, not a scenario: pass a list of faults as --faults ${quoted}`,
    );
}
