/**
 * Runs the workload of the healthy-day scenario with seed 1, for the duration that a benchmark
 * needs.
 */

import type { World } from "../properties/contracts/property.ts";
import { getSystemChecks } from "../properties/contracts/system-checks.ts";
import { recordHistory } from "../properties/recorders/history-recorder.ts";
import { monitorInvariants } from "../properties/recorders/invariant-monitor.ts";
import healthyDay from "../scenarios/catalog/generated/healthy-day.generated.ts";
import { selectInvariants } from "../scenarios/engine/runner/evaluate/select-checks.ts";
import { prepare } from "../scenarios/engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../scenarios/engine/runner/prepare/simulation-options.ts";
import type { Scenario } from "../scenarios/engine/scenario.ts";
import type { History } from "../sim/client/history.ts";
import { createSimulation, type Simulation } from "../sim/kernel/simulation.ts";
import type { System } from "../sim/kernel/system.ts";
import { at, type Duration, seconds } from "../sim/kernel/time.ts";
import { measureCpuSeconds } from "./measure.ts";

const seed = 1;

export interface HealthyRunOptions {
  readonly invariants?: boolean;
  readonly history?: boolean;
  readonly trace?: boolean;
  /** The system to simulate. Defaults to DynamoDB. */
  readonly system?: System;
  readonly mode?: "fast" | "check" | { readonly checkFrom: number; readonly checkUntil: number };
}

export interface HealthyRun {
  readonly simulation: Simulation;
  /**
   * Throws if an invariant was violated, because the measurements would then not describe a healthy
   * run.
   */
  assertSound(world: World): void;
  history(): History;
}

export const healthyDayFor = (load: Duration): Scenario => ({ ...healthyDay, duration: load });

export function createHealthyRun(load: Duration, options: HealthyRunOptions): HealthyRun {
  const scenario = healthyDayFor(load);
  const { system } = options;
  const scenarioToRun =
    system === undefined ? scenario : { ...scenario, cases: [{ system, expect: [] }] };
  const { assembled } = prepare(scenarioToRun, { seed, changes: {} })[0]!;
  const watch = monitorInvariants(options.invariants === true ? selectInvariants(assembled) : []);
  const history = recordHistory(getSystemChecks(assembled.system).readCommits?.());
  const simulation = createSimulation({
    seed,
    ...toSimulationOptions(assembled),
    mode: options.mode ?? "fast",
    keepTrace: options.trace ?? false,
    observers: [
      ...(options.invariants === true ? [watch.observer] : []),
      ...(options.history === true ? [history.observer] : []),
    ],
  });
  const assertSound = (world: World): void => {
    // An unknown verdict counts too, unless the invariant applies only to some runs (`skipIfNothingChecked`).
    const violation = watch
      .findings(world)
      .find(
        ({ invariant, finding }) =>
          finding.verdict === "broken" ||
          (finding.verdict === "unknown" && invariant.skipIfNothingChecked !== true),
      );
    if (violation === undefined) return;
    throw new Error(`${violation.invariant.name} does not hold: ${violation.finding.reason}`);
  };
  return { simulation, assertSound, history: history.history };
}

/** Returns events per CPU second while the workload runs, excluding setup and final checks. */
export function measureEventRate(virtualSeconds: number, options: HealthyRunOptions): number {
  const load = seconds(virtualSeconds);
  const { simulation, assertSound } = createHealthyRun(load, options);
  const cpuSeconds = measureCpuSeconds(() => simulation.runUntil(at(load)));
  assertSound(simulation.world);
  return simulation.events / cpuSeconds;
}
