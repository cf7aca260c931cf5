/**
 * Coverage-guided fault search. Instead of drawing new faults for every run, it mutates the faults
 * of runs that reached new coverage. This is the approach of fuzzers such as AFL, with role
 * transitions in place of program branches.
 *
 * A run's faults depend only on its seed and on the earlier results, so a search is reproducible.
 * Runs are chosen in batches of 16, using the results of all earlier batches, so that the search
 * does not depend on which worker finishes first.
 */

import { getSystemTiming } from "../../../properties/contracts/system-checks.ts";
import { oneIn, pick } from "../../../properties/generators/draw.ts";
import { connectionFaultKinds } from "../../../properties/generators/fault-parameters.ts";
import { mutateSchedule } from "../../../properties/generators/mutate-schedule.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { underRandomFaults } from "../overrides/under-random-faults.ts";
import { buildNetworkSpec } from "../runner/prepare/network-spec.ts";
import { drawRandomFaults } from "../runner/prepare/random-faults.ts";
import type { Scenario } from "../scenario.ts";
import { withCaseSetup } from "../scenario.ts";

export interface CoverageGuide {
  /** Returns the faults to add to the scenario's own for this seed. */
  faultsFor(seed: number): readonly FaultSpec[];
  /** Records a result. `newCoverage` is the number of new coverage points that these faults reached. */
  learn(faults: readonly FaultSpec[], newCoverage: number): void;
}

interface CorpusEntry {
  readonly faults: readonly FaultSpec[];
  readonly newCoverage: number;
  mutationCount: number;
}

/** One in this many runs draws new random faults instead of mutating a corpus entry. */
const newScheduleOneIn = 4;

export function createCoverageGuide(original: Scenario): CoverageGuide {
  const scenario = withRandomFaults(original);
  if ((scenario.randomFaults?.triggered ?? "never") !== "never")
    throw new RangeError(
      "a guided search times faults by the clock: remove randomFaults.triggered, or --guided",
    );
  const { topology } = withCaseSetup(scenario, scenario.cases[0]!);
  const { zones } = topology;
  const {
    system,
    duration = scenario.duration,
    faults: planned = scenario.faults,
  } = scenario.cases[0]!;
  const clients = zones.reduce((sum, zone) => sum + (zone.clients ?? 0), 0);
  const deployment = system.deploy({ zones, clients });
  const { machines } = deployment;
  const { connections } = buildNetworkSpec(topology, deployment);
  const context = {
    timing: getSystemTiming(system),
    planned,
    ...(connections && { kinds: connectionFaultKinds }),
  };
  const mutationContext = {
    ...context,
    ...scenario.randomFaults,
    machines,
    zones: zones.map(({ name }) => name),
    duration,
  };
  const corpus: CorpusEntry[] = [];
  return {
    faultsFor(seed) {
      const random = createStreams(seed)("guide");
      if (corpus.length === 0 || oneIn(random, newScheduleOneIn)) {
        return drawRandomFaults(scenario, { machines }, duration, seed, context);
      }
      const parent = corpus.reduce((best, entry) =>
        scoreEntry(entry) > scoreEntry(best) ? entry : best,
      );
      parent.mutationCount += 1;
      const mutated = mutateSchedule(
        parent.faults,
        pick(random, corpus).faults,
        mutationContext,
        random,
      );
      return mutated.length > 0 ? mutated : parent.faults;
    },
    learn(faults, newCoverage) {
      if (newCoverage > 0) corpus.push({ faults, newCoverage, mutationCount: 0 });
    },
  };
}

/**
 * Enables random faults if the scenario has none, which drops its numeric expectations (see
 * `modifyCase`).
 */
const withRandomFaults = (scenario: Scenario): Scenario =>
  scenario.randomFaults === undefined && scenario.priorities === undefined
    ? underRandomFaults(scenario, 1)
    : scenario;

/** Favors entries that found a lot of new coverage and have rarely been mutated. */
const scoreEntry = ({ newCoverage, mutationCount }: CorpusEntry): number =>
  Math.sqrt(newCoverage) / (1 + mutationCount);

/** Returns the scenario with these faults added to its own, and with random faults turned off. */
export function withExtraFaults(scenario: Scenario, faults: readonly FaultSpec[]): Scenario {
  const { randomFaults: _, priorities: __, ...rest } = withRandomFaults(scenario);
  return {
    ...rest,
    guidedFaults: faults.length,
    faults: [...scenario.faults, ...faults],
    cases: rest.cases.map((chosen) =>
      chosen.faults === undefined ? chosen : { ...chosen, faults: [...chosen.faults, ...faults] },
    ),
  };
}
