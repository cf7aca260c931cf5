/** Turns a generator of short runs into a scenario that `sweep`, `run` and `shrink` accept. */

import { getSystemTiming } from "../../../properties/contracts/system-checks.ts";
import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import { createStreams, type RandomStream } from "../../../sim/kernel/random/random.ts";
import type { Duration } from "../../../sim/kernel/time.ts";
import { modifyCase } from "../overrides/modified-case.ts";
import { prepare } from "../runner/prepare/prepare.ts";
import type { Case, Scenario, Transport } from "../scenario.ts";
import { fuzzPrefix } from "./prefix.ts";

/** One generated run. Random faults are added to `faults`, and the system's guarantees to `expect`. */
export interface FuzzRun
  extends Pick<Scenario, "topology" | "workload" | "tenants" | "client" | "duration">,
    Partial<
      Pick<Scenario, "faults" | "settle" | "finalReads" | "eventBudget" | "hasEarlyFinalReads">
    >,
    Pick<Case, "system">,
    Partial<Pick<Case, "expect" | "unchecked">> {
  /** Overrides for the random faults. */
  readonly randomFaults?: Partial<NonNullable<Scenario["randomFaults"]>>;
}

/**
 * Generates a run from the random stream alone, so the run cannot depend on which bug is injected.
 * A protocol that must tolerate lost, duplicated and reordered messages as well as connection resets
 * copies `transport` to its topology. Odd seeds get datagrams, and even seeds get connections.
 * `variationStream` is independent of `random`, so a draw from it leaves the rest of the run as it is.
 * `changes` has the user's settings, which are applied to the run afterward.
 */
export type FuzzGenerator = (
  random: RandomStream,
  transport?: Transport,
  variationStream?: RandomStream,
  changes?: Readonly<Record<string, string>>,
) => FuzzRun;

/** As `FuzzGenerator`, for a generator that needs every argument. */
export type RunGenerator = (
  random: RandomStream,
  transport: Transport,
  variationStream: RandomStream,
  changes: Readonly<Record<string, string>>,
) => FuzzRun;

/** How many runs a seed may draw to find one that accepts the user's settings. */
const maxDraws = 50;

export function fuzzScenario(target: string, generator: RunGenerator): Scenario {
  const generate: NonNullable<Scenario["generate"]> = (seed, changes) => {
    const random = createStreams(seed)("fuzz");
    const variationStream = createStreams(seed)("fuzz-variations");
    const transport = seed % 2 === 0 ? "connections" : "datagrams";
    for (let draws = 1; ; draws += 1) {
      const run = generator(random, transport, variationStream, changes);
      const drawnScenario = createDrawnScenario(target, run, random);
      try {
        return fitToSettings(drawnScenario, seed, changes);
      } catch (error) {
        if (!(error instanceof RangeError) || draws === maxDraws) throw error;
      }
    }
  };
  return { ...generate(1, {}), generate };
}

/**
 * Leaves enough time to recover, and enough events, with the user's settings.
 *
 * @throws RangeError if the drawn system rejects one of them
 */
function fitToSettings(
  drawn: Scenario,
  seed: number,
  { bug: _, ...changes }: Readonly<Record<string, string>>,
): Scenario {
  if (Object.keys(changes).length === 0) return drawn;
  // Only the settings matter here, and triggered faults would cost a run of their own.
  const { randomFaults: _randomFaults, ...withoutFaults } = drawn;
  const { system } = prepare(withoutFaults, { seed, changes })[0]!.assembled;
  return {
    ...drawn,
    settle: Math.max(drawn.settle!, getSystemTiming(system).recovery) as Duration,
    ...(drawn.eventBudget && { eventBudget: 10 * drawn.eventBudget }),
  };
}

function createDrawnScenario(
  target: string,
  { system, expect = [], unchecked = [], randomFaults, ...run }: FuzzRun,
  random: RandomStream,
): Scenario {
  const triggered = pick(random, ["never", "never", "also", "only"] as const);
  const { recovery } = getSystemTiming(system);
  return {
    name: `${fuzzPrefix}${target}`,
    question: "",
    source: "swarm testing (Groce et al., ISSTA 2012)",
    claims: [],
    seeds: { first: 1, count: 100 },
    faults: [],
    settle: recovery,
    finalReads: recovery,
    endsAfterFinalReads: true,
    randomFaults: {
      intensity: 1,
      dense: true,
      triggered,
      ...randomFaults,
    },
    ...(oneIn(random, 5) && { priorities: drawInteger(random, 2, 4) }),
    ...run,
    cases: [
      modifyCase(
        { system, expect, unchecked, modified: { isFuzzed: true, dropped: [] } },
        "faults",
      ),
    ],
  };
}
