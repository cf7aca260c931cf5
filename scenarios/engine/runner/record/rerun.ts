/** Replays a run with observers for the intervals that were chosen after it. */

import { runActivity } from "../../../../sim/kernel/activity.ts";
import { InvariantViolation } from "../../../../sim/kernel/assert.ts";
import type { Observer } from "../../../../sim/kernel/observer.ts";
import { createSimulation } from "../../../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../../../sim/kernel/time.ts";
import type { Assembled } from "../prepare/assemble.ts";
import { toSimulationOptions } from "../prepare/simulation-options.ts";
import { type Ending, repeatEnding } from "../simulate/run-ending.ts";

export interface RerunObserver {
  readonly recorder: { readonly observer: Observer };
  /** The run must be repeated up to this time, in µs. */
  readonly until: number;
}

export function rerunWithObservers(
  assembled: Assembled,
  seed: number,
  observers: readonly RerunObserver[],
  ending: Ending = { end: assembled.phases.end },
): void {
  const simulation = createSimulation({
    seed,
    ...toSimulationOptions(assembled),
    mode: "fast",
    observers: observers.map(({ recorder }) => recorder.observer),
  });
  const { loadEnds } = assembled.phases;
  const until = Math.min(ending.end, Math.max(0, ...observers.map((each) => each.until)));
  try {
    runActivity({ phase: "replaying for the report", until }, () => {
      simulation.runUntil(at(Math.min(until, loadEnds) as Duration));
      if (until <= loadEnds) return;
      simulation.endFaults();
      repeatEnding(simulation, assembled.phases, ending, until);
    });
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
  }
}
