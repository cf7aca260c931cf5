/** Reads the text of a scenario file, for the command line and the playground. */

import { isObject, tryParseJson } from "../../../scenarios/inputs/parsing.ts";
import { limits } from "../../../scenarios/scenario-file/limits.ts";
import { shellQuote } from "../../../sim/parts/text/shell-quote.ts";
import { readTextChunks } from "../../files/text-file.ts";
import { describeSystemError, UsageError } from "../../process/usage-error.ts";

/** Reads no more than the parser needs to reject an oversized file. */
export function readScenarioText(file: string, path: string): string {
  let text = "";
  try {
    for (const chunk of readTextChunks(file)) {
      text += chunk;
      if (text.length > limits.characters) break;
    }
  } catch (error) {
    throw new UsageError(`cannot read ${path}: ${describeSystemError(error)}`);
  }
  rejectOtherFiles(text, path);
  return text;
}

/** Names the right command for the other JSON files that Quorate reads. */
function rejectOtherFiles(text: string, path: string): void {
  const data = tryParseJson(text);
  const quoted = shellQuote(path);
  if (isObject(data) && data.tool === "quorate") {
    throw new UsageError(
      `${path} is output of Quorate, not a scenario file: \`quorate replay ${quoted}\` repeats a stored run or a shrunk scenario${data.is === "scenario" ? ", and `run` checks it once" : ""}`,
    );
  }
  if (Array.isArray(data))
    throw new UsageError(
      `${path} is a list, not a scenario: pass a list of faults as --faults ${quoted}`,
    );
}
