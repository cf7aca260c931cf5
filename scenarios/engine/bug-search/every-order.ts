import { type ExploreOptions, explore } from "../model-checker/explore.ts";
import { smallGroupOf } from "../model-checker/small-group.ts";
import type { Scenario } from "../scenario.ts";

/** What it took to find a bug by trying every order of events of three replicas. */
export interface ModelChecked {
  /** Different states, of all bounds tried; null: it was not found. */
  readonly states: number | null;
  /** Of the shortest way there. */
  readonly steps: number | null;
  /** The check that breaks at its end. */
  readonly property: string | null;
}

/** Tried one after the other: what needs neither a late timer nor a crash is found soonest without. */
const ladder: readonly ExploreOptions["bounds"][] = [
  { firings: 0, crashes: 0, losses: 0 },
  { firings: 1, crashes: 0, losses: 0 },
  { firings: 1, crashes: 1, losses: 0 },
];

/** States of one bound: some seconds. */
const mostStates = 100_000;

/** Searches the scenario's small group with this bug, and two operations. */
export function inEveryOrder(scenario: Scenario, bug: string): ModelChecked {
  const group = smallGroupOf(scenario, 3, { bug });
  const limit = { depth: Number.POSITIVE_INFINITY, states: mostStates };
  let states = 0;
  for (const bounds of ladder) {
    const found = explore(group, { operations: 2, bounds, limit, order: "sent" });
    states += found.states;
    const { broken } = found;
    if (broken !== undefined) {
      return { states, steps: broken.steps.length, property: broken.property };
    }
  }
  return { states: null, steps: null, property: null };
}
