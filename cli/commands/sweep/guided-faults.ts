import { type Guide, guideOf } from "../../../scenarios/engine/guided-search/guide.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { KnownRuns } from "./known-runs.ts";
import type { Unit } from "./plan.ts";

/** Faults of some runs, from the place `first` of the plan on. */
interface Interval {
  readonly first: number;
  readonly faults: readonly (readonly FaultSpec[])[];
}

/**
 * So many runs are chosen at a time, from what all before them came to: on any number of workers the
 * search is the same, and they rarely wait for one another.
 */
const interval = 16;

/** Faults of all runs of a guided search; asked for the next ones when the last have been judged. */
export function* guidedFaults(
  scenarios: readonly Scenario[],
  units: readonly Unit[],
  known: KnownRuns,
): Generator<Interval> {
  const guides = new Map<string, Guide>(scenarios.map((each) => [each.name, guideOf(each)]));
  for (let first = 0; first < units.length; first += interval) {
    const chosen = units.slice(first, first + interval);
    const faults = chosen.map(({ scenario, seed }) => guides.get(scenario)!.faultsFor(seed));
    yield { first, faults };
    for (const [index, { scenario }] of chosen.entries()) {
      const fresh = known.at(first + index)?.reached?.length ?? 0;
      guides.get(scenario)!.learn(faults[index]!, fresh);
    }
  }
}
