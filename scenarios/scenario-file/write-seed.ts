import { isMap, isScalar, parseDocument } from "yaml";
import type { RecordedInputs } from "../../properties/results/run-inputs.ts";
import { asObject } from "../inputs/parsing.ts";
import { rewriteScenarioFile } from "./copy.ts";
import { parseScenarioDocument } from "./document.ts";

/**
 * Returns the file with this seed, so that `run` repeats the run of a page that saves it.
 *
 * @throws InputError for a syntax error
 */
export function writeSeed(text: string, seed: number): string {
  const data = asObject(parseScenarioDocument(text, "").data);
  if (data.seed === seed) return text;
  // Changing only one line keeps the layout of the others.
  const { contents, directives } = parseDocument(text);
  if (isMap(contents) && !contents.flow && !directives.docEnd) {
    const old = contents.get("seed", true);
    if (isScalar(old) && typeof old.value === "number" && !old.anchor)
      return `${text.slice(0, old.range![0])}${seed}${text.slice(old.range![1])}`;
    const isIndented = /[ \u00a0]/.test(text[contents.range[0] - 1] ?? "");
    if (!("seed" in data) && !isIndented)
      return `${text}${text.endsWith("\n") ? "" : "\n"}seed: ${seed}\n`;
  }
  return rewriteScenarioFile(text, { ...data, seed });
}

/** Writes the seed into the scenario file that a report shows and saves. */
export function withFileSeed(inputs: RecordedInputs | undefined, seed: number): RecordedInputs {
  const file = inputs?.file;
  return file ? { ...inputs, file: { ...file, text: writeSeed(file.text, seed) } } : { ...inputs };
}
