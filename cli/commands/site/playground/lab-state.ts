/** Opens a link, and applies the lab's edits to its scenario file. */

import {
  defaultLabSeed,
  type KeyEdit,
  type LabEdit,
  type LabLink,
  type LabRequest,
  type LabState,
} from "../../../../reports/browser/lab-protocol.ts";
import { probeCase } from "../../../../scenarios/engine/placement.ts";
import { answersQuestion } from "../../../../scenarios/engine/runner/evaluate/answer.ts";
import { type Scenario, withCaseSetup } from "../../../../scenarios/engine/scenario.ts";
import { InputError } from "../../../../scenarios/inputs/parsing.ts";
import { writeControlValues } from "../../../../scenarios/scenario-file/control-values.ts";
import { copyScenarioFile } from "../../../../scenarios/scenario-file/copy.ts";
import { EntryError } from "../../../../scenarios/scenario-file/entry.ts";
import { joinWithAnd } from "../../../../sim/faults/fault-formatting.ts";
import { convertLabLink, listLinkChanges } from "../../../migrations/lab-links.ts";
import { parseSeed } from "../../../options/seed.ts";
import { writeSameRun } from "../../run/same-run-file.ts";
import { type Catalog, findCatalogEntry, findOriginal } from "./lab-catalog.ts";
import { restoreComments } from "./lab-comments.ts";
import { editScenarioText, listCasesWithShownFaults } from "./lab-edits.ts";
import { expandEdit } from "./lab-features.ts";
import { type LabFile, parseChangedFile, parseLabFile } from "./lab-file.ts";
import { keepLayout } from "./lab-layout.ts";

export interface LoadedState {
  readonly state: LabState;
  readonly scenario: Scenario;
  readonly seed: number;
  /** Absent for a scenario that cannot be edited. */
  readonly file?: LabFile;
  /** The name of the built-in scenario, unless the user has changed it. */
  readonly builtIn?: string | undefined;
  /** Names the parts of the link that could not be applied. */
  readonly warning?: string | undefined;
}

export async function loadState(request: LabRequest, catalog: Catalog): Promise<LoadedState> {
  // A state is a link without parameters to convert.
  const link: LabLink = request.link ?? { ...request.state, v: "4" };
  const entry = link.scenario === undefined ? undefined : findCatalogEntry(catalog, link.scenario);
  if (entry && "load" in entry)
    return loadReadOnly((await entry.load()).default, link, request.edits);
  let file = await openFile(entry ? copyScenarioFile(entry.text) : link.file!, link);
  for (const edit of request.edits) file = await applyEdit(file, edit);
  // The placement probe makes parsing slow, and comments do not change the scenario.
  if (link.file !== undefined) file = { ...file, text: restoreComments(link.file, file.text) };
  const original = await findOriginal(catalog, file);
  return {
    state: { file: file.text },
    scenario: original?.answer
      ? { ...file.scenario, answer: original.answer }
      : leadWithShownCase(file),
    seed: getSeed(file),
    file,
    builtIn: original?.name,
  };
}

/** A click may leave the other cases as they were, so they must not supply the answer. */
function leadWithShownCase({ scenario, text }: LabFile): Scenario {
  const { cases, lead, answer } = scenario;
  const edited = listCasesWithShownFaults(text);
  if (edited.length === 0 || edited.length === cases.length || answersQuestion(answer))
    return scenario;
  const shown = edited[0]!;
  const contrast = [...(lead?.cases ?? []), cases[1]!.name].find((name) => name !== shown);
  return { ...scenario, lead: { ...lead, cases: [shown, contrast!] } };
}

function loadReadOnly(scenario: Scenario, link: LabLink, edits: readonly LabEdit[]): LoadedState {
  const { name } = scenario;
  const newSeed = edits.findLast((edit) => edit.kind === "seed")?.value;
  const seed = parseSeed(newSeed ?? link.seed ?? String(defaultLabSeed), "the seed");
  if (edits.some(({ kind }) => kind !== "seed")) throw new InputError(`${name} cannot be edited`);
  const changes = listLinkChanges(link);
  const warning =
    changes.length > 0 ? `This run omits the link's ${joinWithAnd(changes)}.` : undefined;
  return { state: { scenario: name, seed: String(seed) }, scenario, seed, builtIn: name, warning };
}

const getSeed = ({ scenario }: LabFile): number => scenario.file!.seed ?? defaultLabSeed;

const parseEdited = (before: string, edited: string): Promise<LabFile> =>
  parseLabFile(keepLayout(before, edited));

const editKeys = ({ text }: LabFile, edit: KeyEdit): Promise<LabFile> =>
  parseEdited(text, editScenarioText(text, [edit]));

/** Writes the link's parameters into the file. */
async function openFile(text: string, link: LabLink): Promise<LabFile> {
  const given = Object.fromEntries(new URLSearchParams(link.set));
  const converted = await convertLabLink(text, link, given, parseChangedFile);
  const file = await parseEdited(text, await writeLinkedValues(converted.text, converted.values));
  return link.seed === undefined ? file : setSeed(file, link.seed);
}

/** A link's values have the meaning of `--set`, so that it gives the run of the page that has it. */
async function writeLinkedValues(text: string, values: Readonly<Record<string, string>>) {
  if (Object.keys(values).length === 0) return text;
  const changed = await parseChangedFile(text, values);
  const written = await writeSameRun(text, changed, values, parseChangedFile);
  return written ?? writeControlValues(text, changed, values);
}

async function setSeed(file: LabFile, value: string): Promise<LabFile> {
  const seed = parseSeed(value, "the seed");
  if (seed === getSeed(file)) return file;
  return editKeys(file, { kind: "keys", changes: [[["seed"], seed]] });
}

async function applyEdit(file: LabFile, edit: LabEdit): Promise<LabFile> {
  if (edit.kind === "seed") return setSeed(file, edit.value);
  try {
    if (edit.kind === "value")
      return await parseEdited(
        file.text,
        writeControlValues(file.text, file.scenario, { [edit.name]: edit.value }),
      );
    const edited = await editKeys(file, expandEdit(edit, file));
    return edit.kind === "add" || "entry" in edit ? await keepStart(edited, file) : edited;
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    // The position refers to a text that the user does not see.
    const reason = error instanceof EntryError ? error.reason : error.message;
    throw new InputError(`cannot apply the change: ${reason}`);
  }
}

/** Faults can change these defaults, but the roles that the user sees must stay where they are. */
async function keepStart(edited: LabFile, before: LabFile): Promise<LabFile> {
  const [shown, next] = [getStart(before.scenario), getStart(edited.scenario)];
  if (shown.placement === next.placement && shown.timerPhases === next.timerPhases) return edited;
  // A written placement turns off the probe, which also chooses the timer phases.
  const keys = shown.timerPhases === "fixed" ? shown : { placement: shown.placement };
  const changes = Object.entries(keys).map(([key, value]) => [["topology", key], value] as const);
  return editKeys(edited, { kind: "keys", changes });
}

function getStart(scenario: Scenario) {
  const shownCase = scenario.cases[0]!;
  const { placement = "fixed", timerPhases = "random" } = {
    ...withCaseSetup(scenario, shownCase).topology,
    ...probeCase(scenario, shownCase).changes,
  };
  return { placement, timerPhases };
}
