import {
  type CoverageGuide,
  createCoverageGuide,
} from "../../../scenarios/engine/guided-search/guide.ts";
import type { Scenario } from "../../../scenarios/engine/scenario.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import type { FinishedRuns } from "./finished-runs.ts";
import type { SweepUnit } from "./plan.ts";

/** The faults for a batch of runs, starting at index `first` in the plan. */
interface FaultBatch {
  readonly first: number;
  readonly faults: readonly (readonly FaultSpec[])[];
}

/**
 * Faults are chosen for this many runs at a time, based on the coverage of all earlier runs. This
 * makes the search independent of the number of workers, and workers rarely wait for each other.
 */
const batchSize = 16;

/**
 * Generates the faults of a guided search in batches. The caller must finish one batch before
 * requesting the next.
 */
export function* generateGuidedFaults(
  scenarios: readonly Scenario[],
  units: readonly SweepUnit[],
  known: FinishedRuns,
): Generator<FaultBatch> {
  const guides = new Map<string, CoverageGuide>(
    scenarios.map((each) => [each.name, createCoverageGuide(each)]),
  );
  for (let first = 0; first < units.length; first += batchSize) {
    const chosen = units.slice(first, first + batchSize);
    const faults = chosen.map(({ scenario, seed }) => guides.get(scenario)!.faultsFor(seed));
    yield { first, faults };
    for (const [index, { scenario }] of chosen.entries()) {
      const newFeatureCount = known.at(first + index)?.reached?.length ?? 0;
      guides.get(scenario)!.learn(faults[index]!, newFeatureCount);
    }
  }
}
