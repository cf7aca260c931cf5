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
  readonly scenario?: Scenario;
}

/** @throws UsageError if this version wrote the file, and an edit has made it invalid */
export async function rerunShrunk(
  io: Io,
  shrunk: ScenarioFile,
  sources: RunSources,
): Promise<ShrunkRerun> {
  try {
    const scenario = await loadStoredScenario(io, shrunk, sources);
    return { scenario, outcome: replayScenario(scenario, shrunk) };
  } catch (error) {
    return { outcome: describeUnrepeatedScenario(shrunk, explainUnrepeatable(shrunk, error)) };
  }
}

/** The stored timeline is all that is left of a failure that only another version reproduces. */
export function formatTimeline(shrunk: ScenarioFile, { outcome, scenario }: ShrunkRerun): string {
  if (scenario === undefined || (isOtherVersion(shrunk) && !outcome.reproduced))
    return `The file records this failure.\n${formatShrunkScenario(shrunk)}`;
  return formatShrunkScenario({ ...shrunk, timeline: describeFileTimeline(scenario, shrunk) });
}

export function formatOutcomeLine({ reproduced, now, sentence }: ScenarioReplay, paint: Paint) {
  const label = reproduced ? "reproduced" : now === null ? "not repeated" : "not reproduced";
  return `${paint.verdict[reproduced ? "holds" : "broken"](paint.bold(label))} — ${printable(sentence)}\n`;
}
