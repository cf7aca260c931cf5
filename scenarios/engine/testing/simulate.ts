import type {
  RunRecording,
  RunResult,
  SimulationResult,
} from "../../../properties/results/run-result.ts";
import { type OptionKeys, validateOptions } from "../../../sim/parts/settings/options.ts";
import { applySetupRule } from "../overrides/setup-rule.ts";
import { underRandomFaults } from "../overrides/under-random-faults.ts";
import { type RunOptions, runWithObservers } from "../run.ts";
import { acceptScenario, readScenario, type Scenario } from "../scenario.ts";
import { withShortStack } from "./error-stack.ts";
import { rejectFileVariation, warnOfSingleRun } from "./unused-input.ts";

export interface SimulateOptions {
  /** The seed for all randomness. Defaults to the `seed` of a scenario file, or else 1. */
  readonly seed?: number;
  /** Setting overrides as strings, such as { leaderLease: "1s", "client.timeout": "500ms" }. */
  readonly settings?: Readonly<Record<string, string>>;
  /** A bug to inject, such as "ack-before-quorum". */
  readonly bug?: string;
  /** Adds random faults of this intensity (1 is normal). Numeric expectations are then dropped. */
  readonly randomFaults?: number;
  /** Handles every event twice, on frozen state, to detect impure handlers. Much slower. */
  readonly check?: boolean;
  /** A run that exceeds this many events has the verdict "unknown". Defaults to no limit. */
  readonly maxEvents?: number;
}

export const simulationKeys: OptionKeys<Omit<SimulateOptions, "seed">> = {
  settings: true,
  bug: true,
  randomFaults: true,
  check: true,
  maxEvents: true,
};

const ownCheckAdvice = "add holds(check) to a case's expect, or pass checks to everyScenarioHolds";

/**
 * Runs a scenario in this process and checks it. It uses no files or clock, and the same arguments
 * give the same result on any machine. It makes one run, so `settings` must fix a file's `vary`.
 *
 * @throws RangeError with a user-facing message for an invalid option, setting, machine or workload
 */
export function simulate(scenario: Scenario, options: SimulateOptions = {}): SimulationResult {
  const accepted = withShortStack(() => {
    const read = acceptScenario(scenario);
    rejectFileVariation("simulate", read, options.settings ?? {});
    return read;
  });
  const result = simulateQuietly(accepted, options);
  warnOfSingleRun(scenario, options, result);
  return result;
}

/** For a caller that has accepted the scenario, and warns about its runs itself. */
export const simulateQuietly = (scenario: Scenario, options: SimulateOptions): SimulationResult =>
  withShortStack(() => run(scenario, options, () => []).result as SimulationResult);

/** Runs a draw of a property test, which reads no metric of most of its runs. */
export const simulateDraw = (
  scenario: Scenario,
  seed: number,
  observe: Parameters<typeof runWithObservers>[2],
): RunResult =>
  withShortStack(() => run(scenario, { seed }, observe, { defersMetrics: true }).result);

/** Repeats a run of `simulateQuietly` for its report, which names `replay` as the way to repeat it. */
export function recordRun(scenario: Scenario, options: SimulateOptions, replay: string) {
  const recorded = {
    record: true,
    testsCauses: "shown",
    hashStates: false,
  } as const;
  const recording = run(scenario, options, () => [], recorded);
  return { ...recording, result: { ...recording.result, replay } };
}

function run(
  scenario: Scenario,
  options: SimulateOptions,
  observe: Parameters<typeof runWithObservers>[2],
  internal?: Partial<RunOptions>,
): RunRecording {
  validateOptions("simulate", options, { seed: true, ...simulationKeys });
  const { seed = scenario.file?.seed ?? 1, check = false, maxEvents } = options;
  if (typeof check === "object") throw new RangeError(`check is a boolean: ${ownCheckAdvice}`);
  const settings = collectSettings(options);
  return runWithObservers(
    applySetupRule(applyRandomFaultOption(scenario, options), settings),
    {
      seed,
      settings,
      mode: check ? "check" : "fast",
      record: false,
      ...(maxEvents === undefined ? {} : { maxEvents }),
      ...internal,
    },
    observe,
  ).recording;
}

/** Returns the setting overrides, including the bug. */
export function collectSettings({
  settings = {},
  bug,
}: SimulateOptions): Readonly<Record<string, string>> {
  if (bug === undefined) return settings;
  if ((settings.bug ?? bug) === bug) return { ...settings, bug };
  throw new RangeError(
    `got both the option bug and the setting bug: to inject both, write bug: "${bug},${settings.bug}"`,
  );
}

export const applyRandomFaultOption = (
  scenario: Scenario,
  { randomFaults }: Pick<SimulateOptions, "randomFaults">,
): Scenario =>
  randomFaults === undefined ? scenario : underRandomFaults(readScenario(scenario), randomFaults);
