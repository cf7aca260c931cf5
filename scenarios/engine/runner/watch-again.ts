/** The same run once more, for those who know by now what they want to see of it. */

import { InvariantViolation } from "../../../sim/kernel/assert.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { createSimulation } from "../../../sim/kernel/simulation.ts";
import { at, type Duration } from "../../../sim/kernel/time.ts";
import type { Assembled } from "./assemble.ts";
import { worldOf } from "./world-of.ts";

export interface Watching {
  readonly recorder: { readonly observer: Observer };
  /** Up to here, µs. */
  readonly until: number;
}

export function watchAgain(
  assembled: Assembled,
  seed: number,
  watching: readonly Watching[],
): void {
  const simulation = createSimulation({
    seed,
    ...worldOf(assembled),
    mode: "fast",
    observers: watching.map(({ recorder }) => recorder.observer),
  });
  const { loadEnds, end } = assembled.phases;
  const until = Math.min(end, Math.max(0, ...watching.map((each) => each.until)));
  try {
    simulation.runUntil(at(Math.min(until, loadEnds) as Duration));
    if (until <= loadEnds) return;
    simulation.endFaults();
    simulation.runUntil(at(until as Duration));
  } catch (error) {
    if (!(error instanceof InvariantViolation)) throw error;
  }
}
