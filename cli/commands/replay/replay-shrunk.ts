/** Reruns a shrunk scenario for `replay` and `trace`. */

import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import { isOtherVersion } from "../../process/version.ts";
import type { Io } from "../../terminal/io.ts";
import { printable } from "../../terminal/printable.ts";
import type { Paint } from "../../terminal/terminal.ts";
import {
  describeFileTimeline,
  describeUnrepeatedScenario,
  replayScenario,
  type ScenarioReplay,
} from "../shrink/replay-scenario.ts";
import type { ScenarioFile } from "../shrink/scenario-file.ts";
import { formatShrunkScenario } from "../shrink/shrink-failure.ts";
import type { RunSources } from "./run-sources.ts";
import { explainUnrepeatable, loadStoredScenario } from "./stored-version.ts";

export interface ShrunkRerun {
  readonly outcome: ScenarioReplay;
  /** Absent if another version wrote the file, and this version cannot run it. */
  readonly loaded?: { readonly scenario: Scenario; readonly stored: ScenarioFile };
}

/** @throws UsageError if this version wrote the file, and an edit has made it invalid */
export async function rerunShrunk(
  io: Io,
  shrunk: ScenarioFile,
  sources: RunSources,
): Promise<ShrunkRerun> {
  try {
    const loaded = await loadStoredScenario(io, shrunk, sources);
    return { loaded, outcome: replayScenario(loaded.scenario, loaded.stored) };
  } catch (error) {
    return { outcome: describeUnrepeatedScenario(shrunk, explainUnrepeatable(shrunk, error)) };
  }
}

/** The stored timeline is all that is left of a failure that only another version reproduces. */
export function formatTimeline(shrunk: ScenarioFile, { outcome, loaded }: ShrunkRerun): string {
  if (loaded === undefined || (isOtherVersion(shrunk) && !outcome.reproduced))
    return `The file records this failure.\n${formatShrunkScenario(shrunk)}`;
  const { scenario, stored } = loaded;
  return formatShrunkScenario({ ...stored, timeline: describeFileTimeline(scenario, stored) });
}

export function formatOutcomeLine({ reproduced, now, sentence }: ScenarioReplay, paint: Paint) {
  const label = reproduced ? "reproduced" : now === null ? "not repeated" : "not reproduced";
  return `${paint.verdict[reproduced ? "holds" : "broken"](paint.bold(label))} — ${printable(sentence)}\n`;
}
