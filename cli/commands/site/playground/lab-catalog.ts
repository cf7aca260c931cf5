/** The built-in scenarios, as the lab opens them. */

import { resolveScenarioAlias } from "../../../../scenarios/catalog/aliases.ts";
import { findChoice } from "../../../../scenarios/engine/overrides/controls.ts";
import type { Scenario } from "../../../../scenarios/engine/scenario.ts";
import { InputError, isObject } from "../../../../scenarios/inputs/parsing.ts";
import { writeControlValues } from "../../../../scenarios/scenario-file/control-values.ts";
import { copyScenarioFile } from "../../../../scenarios/scenario-file/copy.ts";
import { parseScenarioDocument } from "../../../../scenarios/scenario-file/document.ts";
import { parseScenarioFile } from "../../../../scenarios/scenario-file/scenario-file.ts";
import { didYouMean } from "../../../../sim/parts/text/nearest.ts";
import type { LabFile } from "./lab-file.ts";

/** A scenario has no `text` if it is written in code, or if its file is too large for the lab. */
type CatalogEntry =
  | { readonly question: string; readonly text: string }
  | { readonly load: () => Promise<{ readonly default: Scenario }> };

export type Catalog = Readonly<Record<string, CatalogEntry>>;

export function findCatalogEntry(catalog: Catalog, requested: string) {
  const name = resolveScenarioAlias(requested);
  if (!Object.hasOwn(catalog, name))
    throw new InputError(`unknown scenario "${name}"${didYouMean(name, Object.keys(catalog))}`);
  return { name, ...catalog[name]! };
}

/**
 * Finds the built-in scenario from which a file differs only in its seed and the values of its
 * controls. The scenario's answer, which its copy omits, describes those setups and no others.
 */
export async function findOriginal(catalog: Catalog, file: LabFile) {
  for (const [name, entry] of Object.entries(catalog)) {
    if (!("text" in entry) || entry.question !== file.scenario.question) continue;
    const parse = async (values = {}) =>
      (await parseScenarioFile(entry.text, { name }, values)).scenario;
    const original = await parse();
    const values = readListedValues(file.scenario, original);
    const normalize = (text: string, scenario: Scenario) =>
      formatSorted(writeControlValues(text, scenario, values, 0));
    const copy = normalize(copyScenarioFile(entry.text), original);
    if (normalize(file.text, file.scenario) !== copy) continue;
    return { name, answer: (await parse(values)).answer };
  }
  return undefined;
}

/** Returns the file's value of each control, if the original's control lists that value. */
function readListedValues({ file }: Scenario, original: Scenario): Record<string, string> {
  return Object.fromEntries(
    (file!.controls ?? []).flatMap(({ name, default: value }) => {
      const listed = original.file!.controls?.find((each) => each.name === name);
      const choice = listed && findChoice(listed, value);
      return choice ? [[name, choice.value]] : [];
    }),
  );
}

export const formatSorted = (text: string): string =>
  JSON.stringify(parseScenarioDocument(text, "").data, (_, value) =>
    isObject(value)
      ? Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1))
      : value,
  );
