import { type ExploreOptions, explore } from "../model-checker/explore.ts";
import { buildSmallGroup } from "../model-checker/small-group.ts";
import type { Scenario } from "../scenario.ts";

/** The cost of finding a bug by exploring every event ordering of three replicas. */
export interface ModelCheckCost {
  /** Distinct states, summed over all bounds tried. Null if the bug was not found. */
  readonly states: number | null;
  /** Length of the shortest counterexample. */
  readonly steps: number | null;
  /** The check that the counterexample fails. */
  readonly property: string | null;
}

/**
 * Limits on timer firings, crashes and message losses, to try in order. A bug that needs neither a
 * late timer nor a crash is found fastest without them.
 */
const increasingBounds: readonly ExploreOptions["bounds"][] = [
  { firings: 0, crashes: 0, losses: 0 },
  { firings: 1, crashes: 0, losses: 0 },
  { firings: 1, crashes: 1, losses: 0 },
];

/** State limit for each bound. Reaching it takes a few seconds. */
const maxStates = 100_000;

/** Model-checks the scenario's small group with this bug injected and two client operations. */
export function modelCheckBug(scenario: Scenario, bug: string): ModelCheckCost {
  const group = buildSmallGroup(scenario, 3, { bug });
  const limit = { depth: Number.POSITIVE_INFINITY, states: maxStates };
  let states = 0;
  for (const bounds of increasingBounds) {
    const result = explore(group, { operations: 2, bounds, limit, order: "sent" });
    states += result.states;
    const { broken } = result;
    if (broken !== undefined) {
      return { states, steps: broken.steps.length, property: broken.property };
    }
  }
  return { states: null, steps: null, property: null };
}
