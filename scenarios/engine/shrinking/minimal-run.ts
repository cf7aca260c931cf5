/** Explains a failure with the minimal run that still fails the check. */

import { listFailuresToExplain } from "../../../properties/facts/violated-checks.ts";
import type { MinimalRun } from "../../../properties/results/minimal-run.ts";
import type { CaseResult, RunResult } from "../../../properties/results/run-result.ts";
import { omitEdits } from "../overrides/variants.ts";
import { runScenario } from "../run.ts";
import { resolveScenario, type Scenario } from "../scenario.ts";
import { formatScriptOperation } from "./operation-text.ts";
import { listRemovals, type Script } from "./script.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { type ShrinkResult, shrink } from "./shrink.ts";
import { listTimeline } from "./timeline.ts";
import { type ShrinkTarget, scriptOptions } from "./trial.ts";

export interface MinimalRunOptions {
  /** The setting overrides of the failing run. */
  readonly changes: Readonly<Record<string, string>>;
  /** Maximum total number of events in all trials. */
  readonly budget: number;
  onTrial?(runs: number): void;
}

/** Limits the attempts, because a failed attempt to shrink costs as much as a successful one. */
const maxFailuresTried = 2;

/** The requests of the original violation explain a failure better than a longer timeline does. */
const maxTimelineRequests = 12;

/**
 * Shrinks the first failed check that can be shrunk. Returns undefined if none can, or if reaching the
 * failure would exceed the budget.
 */
export function findMinimalRun(
  source: Scenario,
  { cases, seed }: Pick<RunResult, "cases" | "seed">,
  { changes, budget, onTrial }: MinimalRunOptions,
): MinimalRun | undefined {
  const scenario = resolveScenario(source, { seed, changes });
  for (const { result, check, index } of listFailuresToExplain(cases).slice(0, maxFailuresTried)) {
    const { name: property, at = result.virtualTime } = check;
    const eventsToFailure = (result.events * at) / Math.max(result.virtualTime, 1);
    if (eventsToFailure > budget) continue;
    const target = { scenario, chosen: scenario.cases[index]!, property, seed, changes };
    const shrunk = shrink(target, at, budget, onTrial);
    if (shrunk) return describeMinimalRun(target, result.name, shrunk);
  }
  return undefined;
}

function describeMinimalRun(target: ShrinkTarget, name: string, shrunk: ShrinkResult): MinimalRun {
  const { script, found, before, runs, isMinimal } = shrunk;
  const isReadable = isMinimal && script.operations.length <= maxTimelineRequests;
  return {
    case: name,
    property: target.property,
    reason: found.reason,
    ...(isReadable && { timeline: listTimeline(target, script, () => true) }),
    requests: script.operations.map(formatScriptOperation),
    faults: listRemovals(script).map(({ label }) => label),
    settings: testSettings(target, script),
    isLeast: isMinimal,
    before: { operations: before.operations, faults: before.faults + (before.steps ?? 0) },
    runs,
  };
}

function runScript(target: ShrinkTarget, script: Script): CaseResult {
  const { recording } = runScenario(
    scriptedScenario(target.scenario, target.chosen, script, target.property),
    { ...scriptOptions(target), testsCauses: false, hashStates: false },
  );
  return recording.result.cases[0]!;
}

/** Testing more settings would take longer than the shrinking itself. */
const maxSettingsTested = 8;

/** A changed setting is necessary if the minimal run passes without it. */
function testSettings(target: ShrinkTarget, script: Script): MinimalRun["settings"] {
  const { scenario, changes, property } = target;
  const settings = Object.entries(omitEdits(changes, scenario)).slice(0, maxSettingsTested);
  return settings.map(([name, value]) => {
    const { [name]: _, ...others } = changes;
    const result = runScript({ ...target, changes: others }, script);
    return { text: `${name}=${value}`, isNecessary: isPassed(result, property) };
  });
}

/** A minimal run may have only final reads, which can show a violation but support no pass. */
const isPassed = ({ properties, evidence }: CaseResult, property: string): boolean =>
  properties.some(
    ({ name, verdict, checked }) =>
      name === property && (verdict === "holds" || (verdict === "unknown" && checked === 0)),
  ) ||
  (evidence?.skipped ?? []).some(
    ({ name, cause }) => name === property && cause === "nothing-to-check",
  );
