/**
 * Guided search: faults like those of runs that came to something new, rather than fresh ones each
 * time. A run's faults follow from its seed and what has been learned before it, so that a search
 * takes the same course each time. (The idea is that of fuzzers such as AFL, with moves of roles in the
 * place of branches of a program.) Sixteen runs are chosen at a time, from all that came before them:
 * otherwise the search would depend on which worker finished first.
 */

import { oneIn, pick } from "../../../properties/generators/draw.ts";
import { mutateSchedule } from "../../../properties/generators/mutate-schedule.ts";
import { systemTiming } from "../../../properties/system-checks.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { streamsOf } from "../../../sim/kernel/random/random.ts";
import { underRandomFaults } from "../overrides/under-random-faults.ts";
import { randomFaultsOf } from "../runner/random-faults.ts";
import type { Scenario } from "../scenario.ts";

export interface Guide {
  /** The faults of the run with this seed, on top of the scenario's own. */
  faultsFor(seed: number): readonly FaultSpec[];
  /** `fresh`: how much a run under these faults was the first to reach. */
  learn(faults: readonly FaultSpec[], fresh: number): void;
}

interface Entry {
  readonly faults: readonly FaultSpec[];
  readonly fresh: number;
  /** How often others were made of it. */
  uses: number;
}

/** One run in so many draws random faults of its own, whatever has been learned. */
const freshOneIn = 4;

export function guideOf(asked: Scenario): Guide {
  const scenario = withRandomFaults(asked);
  const { zones } = scenario.topology;
  const {
    system,
    duration = scenario.duration,
    faults: planned = scenario.faults,
  } = scenario.cases[0]!;
  const clients = zones.reduce((sum, zone) => sum + (zone.clients ?? 0), 0);
  const { machines } = system.deploy({ zones, clients });
  const context = { timing: systemTiming(system), planned };
  const ground = {
    ...context,
    ...scenario.swarm,
    machines,
    zones: zones.map(({ name }) => name),
    duration,
  };
  const corpus: Entry[] = [];
  return {
    faultsFor(seed) {
      const random = streamsOf(seed)("guide");
      if (corpus.length === 0 || oneIn(random, freshOneIn)) {
        return randomFaultsOf(scenario, { machines }, duration, seed, context);
      }
      const parent = corpus.reduce((best, entry) => (worth(entry) > worth(best) ? entry : best));
      parent.uses += 1;
      const mutated = mutateSchedule(parent.faults, pick(random, corpus).faults, ground, random);
      return mutated.length > 0 ? mutated : parent.faults;
    },
    learn(faults, fresh) {
      if (fresh > 0) corpus.push({ faults, fresh, uses: 0 });
    },
  };
}

/** A scenario that draws no faults of its own loses its numeric expectations: see `modifyCase`. */
const withRandomFaults = (scenario: Scenario): Scenario =>
  scenario.swarm === undefined && scenario.priorities === undefined
    ? underRandomFaults(scenario, 1)
    : scenario;

/** Whoever brought much, and has not been tried much, comes first. */
const worth = ({ fresh, uses }: Entry): number => Math.sqrt(fresh) / (1 + uses);

/** The scenario under these faults, on top of its own, and no others. */
export function underFaults(scenario: Scenario, faults: readonly FaultSpec[]): Scenario {
  const { swarm: _, priorities: __, ...rest } = withRandomFaults(scenario);
  return {
    ...rest,
    guidedFaults: faults.length,
    faults: [...scenario.faults, ...faults],
    cases: rest.cases.map((chosen) =>
      chosen.faults === undefined ? chosen : { ...chosen, faults: [...chosen.faults, ...faults] },
    ),
  };
}
