/** Combines the results of a run's cases into its verdict. `answerRun` adds the sentences. */

import type { RunRecording } from "../../../properties/results/run-result.ts";
import { worstVerdict } from "../../../properties/results/verdict.ts";
import { combineFingerprints } from "../../../sim/kernel/trace/fingerprint.ts";
import type { Scenario } from "../scenario.ts";
import { guardFaultEffects } from "./evaluate/fault-effects.ts";
import { guardOmittedSystems } from "./evaluate/omitted-systems.ts";
import type { PrepareOptions } from "./prepare/prepare.ts";
import type { CaseRun } from "./run-case.ts";
import { tool, version } from "./version.ts";

export function buildResult(
  scenario: Scenario,
  { seed, changes }: PrepareOptions,
  configHash: string,
  runs: readonly CaseRun[],
): RunRecording["result"] {
  const results = runs.map(({ recording }) => recording.result);
  if (scenario.file?.requireFaultEffects !== false) guardFaultEffects(results);
  guardOmittedSystems(scenario, results[0]!);
  const verdict = worstVerdict(results.map((result) => result.verdict));
  return {
    tool,
    version,
    scenario: scenario.name,
    question: scenario.question,
    source: scenario.source,
    seed,
    configHash,
    ...(scenario.file?.hash && { descriptionHash: scenario.file.hash }),
    fingerprint: combineFingerprints(results.map(({ fingerprint }) => fingerprint)),
    verdict,
    sentence: "",
    events: results.reduce((sum, { events }) => sum + events, 0),
    virtualTime: results.reduce((max, { virtualTime }) => Math.max(max, virtualTime), 0),
    replay: formatReplayCommand(scenario.name, seed, changes),
    ...describeOverrides(changes),
    ...listClaimMetrics(scenario),
    cases: results,
  };
}

/**
 * Lists the overridden settings. Injected bugs are excluded, because each case lists them with a
 * description.
 */
function describeOverrides(
  changes: Readonly<Record<string, string>>,
): Pick<RunRecording["result"], "changes"> {
  const overrides = Object.entries(changes).filter(([name]) => name !== "bug");
  const text = overrides.map(([name, value]) => `${name}=${value}`).join(", ");
  return overrides.length === 0 ? {} : { changes: [{ name: "changed settings", text }] };
}

/**
 * Lists the distinct names of the metrics that are printed for the scenario's claims, which are the
 * statements that it demonstrates.
 */
function listClaimMetrics({
  figures: metricsByClaim = {},
}: Scenario): Pick<RunRecording["result"], "figures"> {
  const names = [...new Set(Object.values(metricsByClaim).flat())];
  return names.length === 0 ? {} : { figures: names };
}

export function formatReplayCommand(
  scenario: string,
  seed: number,
  changes: Readonly<Record<string, string>>,
): string {
  const overrides = Object.entries(changes).map(([name, text]) => ` --set ${name}=${text}`);
  return `npx quorate run ${scenario} --seed ${seed}${overrides.join("")}`;
}
