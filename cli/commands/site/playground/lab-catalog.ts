/** Applies the lab's faults and controls to a scenario of the catalog. */

import {
  type LabEdit,
  type LabState,
  linkedValues,
} from "../../../../reports/browser/lab-protocol.ts";
import { resolveScenarioAlias } from "../../../../scenarios/catalog/aliases.ts";
import { editScenario } from "../../../../scenarios/engine/overrides/edit-scenario.ts";
import { replaceFaults } from "../../../../scenarios/engine/overrides/fault-replacement.ts";
import type { Scenario } from "../../../../scenarios/engine/scenario.ts";
import { InputError, tryParseJson } from "../../../../scenarios/inputs/parsing.ts";
import { copyScenarioFile } from "../../../../scenarios/scenario-file/copy.ts";
import { readSchedule } from "../../../../sim/faults/read-schedule.ts";
import { didYouMean } from "../../../../sim/parts/text/nearest.ts";
import { editFaultList } from "./lab-edits.ts";
import { rejectUnknownControls } from "./lab-file.ts";

export type Catalog = Readonly<Record<string, () => Promise<CatalogModule>>>;

interface CatalogModule {
  readonly default: Scenario;
  /** The playground has only the text of the files with controls. */
  readonly text?: string;
}

export const copyCatalogFile = async (catalog: Catalog, name: string): Promise<string> =>
  copyScenarioFile((await catalog[name]!()).text!);

export interface CatalogChoice {
  readonly scenario: Scenario;
  readonly state: LabState;
  /** The faults that replace the scenario's own, if there are any. */
  readonly entries?: readonly unknown[];
}

export async function loadCatalogScenario(
  catalog: Catalog,
  labState: LabState,
  edits: readonly LabEdit[],
  values: Readonly<Record<string, string>>,
): Promise<CatalogChoice> {
  const name = resolveScenarioAlias(labState.scenario!);
  if (!Object.hasOwn(catalog, name))
    throw new InputError(`unknown scenario "${name}"${didYouMean(name, Object.keys(catalog))}`);
  const listed = (await catalog[name]!()).default;
  rejectUnknownControls(
    listed,
    Object.fromEntries(Object.entries(values).filter(([each]) => !linkedValues.test(each))),
  );
  const scenario = await editScenario(listed, values);
  const state = { ...labState, scenario: name };
  if (state.faults === undefined) return { scenario, state };
  const faults = edits.length === 0 ? state.faults : editFaultList(state.faults, edits);
  const entries = tryParseJson(faults);
  if (!Array.isArray(entries)) throw new InputError("invalid faults: expected a JSON list");
  const specs = readSchedule(entries);
  return { scenario: replaceFaults(scenario, specs), state: { ...state, faults }, entries };
}
