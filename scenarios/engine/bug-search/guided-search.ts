import { createCoverageGuide, withExtraFaults } from "../guided-search/guide.ts";
import type { Scenario } from "../scenario.ts";
import { runReproduction } from "./run-reproduction.ts";
import type { SeedRunner } from "./search.ts";

/**
 * Creates a runner that mutates the faults of runs that reached new coverage, as `quorate sweep
 * --guided` does.
 */
export function createGuidedRunner(scenario: Scenario, caughtBy: string): SeedRunner {
  const guide = createCoverageGuide(scenario);
  const covered = new Set<string>();
  return (seed) => {
    const faults = guide.faultsFor(seed);
    const run = runReproduction(withExtraFaults(scenario, faults), caughtBy, seed, {
      coverage: true,
    });
    const newFeatures = run.reached.filter((feature) => !covered.has(feature));
    for (const feature of newFeatures) covered.add(feature);
    guide.learn(faults, newFeatures.length);
    return run;
  };
}
