/** Runs a scenario of an overview again with other values of its controls, in the page's worker. */

import { renderSection } from "../../../reports/overview/page.ts";
import { renderOverviewPicture } from "../../../reports/overview/picture.ts";
import { addCatalogEntry, type CatalogEntry } from "../../../scenarios/catalog/catalog-file.ts";
import { mergeIdenticalCases } from "../../../scenarios/engine/overrides/merge-cases.ts";
import type { ScenarioOrigin } from "../../../scenarios/engine/overrides/variants.ts";
import { runScenario } from "../../../scenarios/engine/run.ts";
import { listAnswerCases } from "../../../scenarios/engine/runner/evaluate/answer.ts";
import { parseScenarioFile } from "../../../scenarios/scenario-file/scenario-file.ts";
import { type RunParameters, replayCommand } from "../../run-store/replay-command.ts";

/** The page contains this as JSON. */
export interface RerunSource {
  readonly parameters: RunParameters;
  readonly file: NonNullable<ScenarioOrigin["content"]>;
  /** Present for a named scenario. */
  readonly catalog?: CatalogEntry | undefined;
  readonly metrics?: readonly string[] | undefined;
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
  const { parameters, file, catalog, metrics } = source;
  const changes = { ...parameters.changes, ...values };
  const readTable = (from: string) => file.tables.find((each) => each.from === from)!.described;
  const parsed = await parseScenarioFile(file.text, { name: file.name, readTable }, changes);
  const named = catalog ? addCatalogEntry(parsed.scenario, catalog) : parsed.scenario;
  const scenario = mergeIdenticalCases(named, changes);
  const { recording } = runScenario(scenario, {
    ...{ seed: parameters.seed, changes, mode: "fast" },
    ...{ record: true, skipsWindows: true, hashStates: false },
  });
  const replay = replayCommand({ ...parameters, changes });
  // The controls show their own values. Such a run has no other changed setting.
  const result = { ...recording.result, replay, changes: [] };
  const picture = renderOverviewPicture(recording, listAnswerCases(scenario.answer, result.cases));
  return renderSection({ result, picture }, id, metrics).markup;
}
