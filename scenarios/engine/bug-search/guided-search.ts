import { guideOf, underFaults } from "../guided-search/guide.ts";
import type { Scenario } from "../scenario.ts";
import { runReproduction } from "./run-reproduction.ts";
import type { SeedRunner } from "./search.ts";

/** Makes each run's faults from those of runs with new coverage, as `quorate sweep --guided` does. */
export function guidedByCoverage(scenario: Scenario, caughtBy: string): SeedRunner {
  const guide = guideOf(scenario);
  const known = new Set<string>();
  return (seed) => {
    const faults = guide.faultsFor(seed);
    const run = runReproduction(underFaults(scenario, faults), caughtBy, seed, { coverage: true });
    const fresh = run.reached.filter((feature) => !known.has(feature));
    for (const feature of fresh) known.add(feature);
    guide.learn(faults, fresh.length);
    return run;
  };
}
