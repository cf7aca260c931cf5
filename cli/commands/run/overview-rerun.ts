/** Runs a scenario of an overview again with other values of its controls, in the page's worker. */

import { addControlValues } from "../../../reports/overview/controls.ts";
import { type OverviewRun, renderSection } from "../../../reports/overview/page.ts";
import { renderOverviewPicture } from "../../../reports/overview/picture.ts";
import { addCatalogEntry, type CatalogEntry } from "../../../scenarios/catalog/catalog-file.ts";
import { mergeIdenticalCases } from "../../../scenarios/engine/overrides/merge-cases.ts";
import type { ScenarioOrigin } from "../../../scenarios/engine/overrides/variants.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { listAnswerCases } from "../../../scenarios/engine/runner/evaluate/answer.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { copyScenarioFile } from "../../../scenarios/scenario-file/copy.ts";
import { parseScenarioFile } from "../../../scenarios/scenario-file/scenario-file.ts";
import { writeSeed } from "../../../scenarios/scenario-file/write-seed.ts";
import type { RunParameters } from "../../formats/run-types.ts";
import { replayCommand } from "../../run-store/replay-command.ts";
import { writeSameRun } from "./same-run-file.ts";

type Changes = RunParameters["changes"];

/** The page contains this as JSON. */
export interface RerunSource {
  readonly parameters: RunParameters;
  readonly file: NonNullable<ScenarioOrigin["content"]>;
  /** Present for a named scenario. */
  readonly catalog?: CatalogEntry | undefined;
  readonly metrics?: readonly string[] | undefined;
  /** The link that opens the unchanged file in the playground. */
  readonly playground?: string | undefined;
}

interface RerunRequest {
  /** The ID of the scenario's section. */
  readonly id: string;
  readonly source: RerunSource;
  /** The controls that the reader has changed. */
  readonly values: Readonly<Record<string, string>>;
}

/** Returns the scenario's section as HTML. */
export async function rerunSection({ id, source, values }: RerunRequest): Promise<string> {
  const { parameters, playground, metrics } = source;
  const changes = { ...parameters.changes, ...values };
  const parsed = await parseSource(source, source.file.text, changes);
  const named = source.catalog ? addCatalogEntry(parsed, source.catalog) : parsed;
  const scenario = mergeIdenticalCases(named, changes);
  const { recording } = runScenario(scenario, {
    ...{ seed: parameters.seed, settings: changes, mode: "fast" },
    ...{ record: true, hashStates: false, testsCauses: "shown" },
  });
  const replay = replayCommand({ ...parameters, changes });
  // The controls show their own values. Such a run has no other changed setting.
  const result = { ...recording.result, replay, changes: [] };
  const picture = renderOverviewPicture(recording, listAnswerCases(scenario.answer, result.cases));
  const saved = await createChangedFile(source, parsed, changes);
  const link = playground && addControlValues(playground, changes);
  return renderSection({ result, picture, playground: link, isRerun: true, ...saved }, id, metrics)
    .markup;
}

async function parseSource({ file }: RerunSource, text: string, changes: Changes = {}) {
  const readTable = (from: string) => file.tables.find((each) => each.from === from)!.described;
  return (await parseScenarioFile(text, { name: file.name, readTable }, changes)).scenario;
}

/** Returns the original file instead if a file with these values would not give the same run. */
async function createChangedFile(
  source: RerunSource,
  scenario: Scenario,
  changes: Changes,
): Promise<Pick<OverviewRun, "file" | "isFileOriginal">> {
  const {
    file,
    catalog,
    parameters: { seed },
  } = source;
  const name = catalog ? `${file.name}.yaml` : file.name.replace(/^.*[/\\]/s, "");
  const parse = (text: string) => parseSource(source, text);
  const text = await writeSameRun(file.text, scenario, changes, parse, seed);
  if (text !== undefined) return { file: { name, text: copyScenarioFile(text) } };
  return {
    file: { name, text: writeSeed(copyScenarioFile(file.text), seed) },
    isFileOriginal: true,
  };
}
