/** Runs scripts to see whether the check still fails. */

import type { CaseResult, PropertyResult } from "../../../properties/results/run-result.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import type { RunOptions } from "../run.ts";
import { checksMetrics } from "../runner/evaluate/select-checks.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import { resultOnly, runCase } from "../runner/run-case.ts";
import type { Case, Scenario } from "../scenario.ts";
import type { Script } from "./script.ts";
import { scriptedScenario } from "./scripted-scenario.ts";
import { withSingleCheck } from "./single-check.ts";
import type { DrawRecorder } from "./stable-draws.ts";

/** The failing check and its run. */
export interface ShrinkTarget {
  readonly scenario: Scenario;
  readonly chosen: Case;
  /** The name of the failed check. */
  readonly property: string;
  readonly seed: number;
  /** The run's setting overrides. */
  readonly changes: Readonly<Record<string, string>>;
  /** The system without the injected bug. Needed only if the bug is not among `changes`. */
  readonly correctSystem?: Case["system"];
  /** Also shrinks a numeric expectation that the timeline violates. A study misses many of them. */
  readonly includesLimits?: boolean | undefined;
  /** Asked after each trial. True ends the search as if its budget were spent. */
  readonly isInterrupted?: (() => boolean) | undefined;
}

export interface FailingScript {
  readonly script: Script;
  /** The result of the failed check. */
  readonly found: PropertyResult;
  readonly result: CaseResult;
}

export interface TrialOptions {
  /** Runs only the target's check, and stops at this time in µs or at the end of the workload. */
  readonly stopAt?: number;
  readonly recorder?: DrawRecorder;
  readonly withoutBug?: boolean;
  readonly ignoresBudget?: boolean;
}

export interface Trials {
  /**
   * Runs the script and returns its failure. Returns undefined if the check does not fail, or if
   * the budget is spent.
   */
  findFailure(script: Script, options?: TrialOptions): FailingScript | undefined;
  readonly runs: number;
  /** The cost of the trials so far. Unlike time, it is the same on every machine. */
  readonly events: number;
  readonly spent: boolean;
}

/**
 * Creates the trial runner.
 *
 * @param budget in events; a trial that has started runs to its end
 *
 * @param onTrial receives the number of runs so far
 *
 * @param skipsMetrics records metrics only if a check reads them
 */
export function createTrials(
  target: ShrinkTarget,
  budget: number,
  onTrial?: (runs: number) => void,
  skipsMetrics = false,
): Trials {
  const { isInterrupted } = target;
  let maxEvents = Number.POSITIVE_INFINITY;
  const trials = {
    runs: 0,
    events: 0,
    spent: budget <= 0,
    findFailure(script: Script, options: TrialOptions = {}): FailingScript | undefined {
      if (trials.spent && !options.ignoresBudget) return undefined;
      const stormLimit = options.recorder ? undefined : maxEvents;
      const result = runScript(
        options.withoutBug ? removeBug(target) : target,
        script,
        options,
        stormLimit,
        skipsMetrics,
      );
      // Limit later trials to about ten times the events of the original run. A change can set off
      // a message storm, which must not run forever.
      if (options.recorder?.usesStreams) maxEvents = 100_000 + 10 * (result?.events ?? 0);
      trials.runs += 1;
      trials.events += result?.events ?? 0;
      trials.spent = trials.events >= budget || isInterrupted?.() === true;
      onTrial?.(trials.runs);
      const found = result?.properties.find((each) => isTargetFailure(each, target.property));
      return result === undefined || result.events > maxEvents || found === undefined
        ? undefined
        : { script, found, result };
    },
  };
  return trials;
}

export const isTargetFailure = (
  { name, expected, verdict }: PropertyResult,
  property: string,
): boolean => name === property && expected === "holds" && verdict === "broken";

export const hasInjectedBug = ({ changes, correctSystem }: ShrinkTarget): boolean =>
  changes.bug !== undefined || correctSystem !== undefined;

function removeBug(target: ShrinkTarget): ShrinkTarget {
  const { bug: _, ...changes } = target.changes;
  const { chosen, correctSystem = chosen.system } = target;
  return { ...target, changes, chosen: { ...chosen, system: correctSystem } };
}

/** Returns undefined if the script is not a valid run. */
function runScript(
  target: ShrinkTarget,
  script: Script,
  options: TrialOptions,
  maxEvents: number | undefined,
  maySkipMetrics: boolean,
): CaseResult | undefined {
  const { scenario, property, seed, changes } = target;
  const { stopAt = Number.POSITIVE_INFINITY, recorder } = options;
  try {
    const scripted = scriptedScenario(scenario, target.chosen, script, property, recorder);
    const { chosen, name, assembled } = prepare(scripted, { seed, changes })[0]!;
    const phases = { ...assembled.phases, end: Math.min(assembled.phases.end, stopAt) as Duration };
    // Only a complete run pays for the wait that confirms a failed recovery.
    if (Number.isFinite(stopAt)) phases.hasStrictDeadlines = true;
    const system = Number.isFinite(stopAt)
      ? withSingleCheck(assembled.system, property)
      : assembled.system;
    const skipsMetrics = maySkipMetrics && !checksMetrics(chosen, assembled);
    const caseOptions = { ...resultOnly, seed, maxEvents, skipsMetrics };
    return runCase(chosen, name, { ...assembled, system, phases }, caseOptions).recording.result;
  } catch (error) {
    // A changed script may be invalid, or may crash the protocol. Neither is the failure being shrunk.
    if (error instanceof RangeError || recorder === undefined) return undefined;
    throw error;
  }
}

export const scriptOptions = ({
  seed,
  changes,
}: Pick<ShrinkTarget, "seed" | "changes">): RunOptions => ({
  seed,
  settings: changes,
  mode: "fast",
  record: false,
});
