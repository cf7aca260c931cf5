import { pick } from "../../../properties/generators/draw.ts";
import { createStreams } from "../../../sim/kernel/random/random.ts";
import { underRandomFaults } from "../overrides/under-random-faults.ts";
import type { Scenario } from "../scenario.ts";
import { fuzzPrefix } from "./prefix.ts";

/**
 * Keeps a scenario's deployment, workload, timeline and required expectations, and adds the dense
 * and triggered faults of a bug search.
 */
export function searchFaults(scenario: Scenario): Scenario {
  const searched = underRandomFaults(scenario, scenario.randomFaults?.intensity ?? 1);
  const generate = (seed: number): Scenario => {
    const triggered = pick(createStreams(seed)("fuzz"), [
      "never",
      "never",
      "also",
      "only",
    ] as const);
    const randomFaults = { ...searched.randomFaults!, dense: true, triggered };
    return { ...searched, name: `${fuzzPrefix}${scenario.name}`, randomFaults };
  };
  return { ...generate(1), generate };
}
