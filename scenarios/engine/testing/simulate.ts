import type { RunResult } from "../../../properties/result.ts";
import { underRandomFaults } from "../overrides/under-random-faults.ts";
import { runScenario } from "../run.ts";
import type { Scenario } from "../scenario.ts";

export interface SimulateOptions {
  /** The seed for all randomness. Default 1. */
  readonly seed?: number;
  /**
   * Setting overrides as strings, such as { leaderLease: "1s", "client.timeout": "500ms" }. `bug`
   * injects a bug.
   */
  readonly changes?: Readonly<Record<string, string>>;
  /** Adds random faults of this intensity (1 is normal). Numeric expectations are then dropped. */
  readonly weather?: number;
  /**
   * Handles every event twice, on frozen state, to detect impure handlers. About 50 times slower.
   */
  readonly check?: boolean;
  /** A run that exceeds this many events has the verdict "unknown". Defaults to no limit. */
  readonly maxEvents?: number;
}

/**
 * Runs a scenario in this process and checks it. It uses no files or clock, and the same arguments
 * give the same result on any machine.
 *
 * @throws RangeError with a user-facing message for an invalid setting, machine or workload
 */
export function simulate(scenario: Scenario, options: SimulateOptions = {}): RunResult {
  const { seed = 1, changes = {}, check = false, maxEvents } = options;
  return runScenario(applyRandomFaultOption(scenario, options), {
    seed,
    changes,
    mode: check ? "check" : "fast",
    record: false,
    ...(maxEvents === undefined ? {} : { maxEvents }),
  }).recording.result;
}

/** Adds random faults to the scenario if the `weather` option is set. */
export const applyRandomFaultOption = (
  scenario: Scenario,
  { weather }: Pick<SimulateOptions, "weather">,
): Scenario => (weather === undefined ? scenario : underRandomFaults(scenario, weather));
