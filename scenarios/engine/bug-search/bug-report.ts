import type { Scenario } from "../scenario.ts";
import { shrink } from "../shrinking/shrink.ts";
import { inEveryOrder, type ModelChecked } from "./every-order.ts";
import { guidedByCoverage } from "./guided-search.ts";
import { type InjectedBug, reproductionOf, withBug } from "./injected-bug.ts";
import { type BugRun, runReproduction } from "./run-reproduction.ts";
import { searches, seedBySeed } from "./search.ts";

/** How soon each kind of search finds one bug. Plain data; events are what a search costs. */
export interface BugReport {
  readonly caughtBy: string;
  /** In its reproduction scenario; `seeds` is null if it was not found within the budget. */
  readonly reproduction: Effort;
  /** Under random faults, if it is searched for there: until any check breaks. */
  readonly randomFaults: GeneralEffort | null;
  /** The same, with servers in an order of urgency that changes twice. */
  readonly priorities: GeneralEffort | null;
  /** Under faults made from those of runs with new coverage. */
  readonly guided: GeneralEffort | null;
  /** Every order of events in a small group; null: not tried. */
  readonly everyOrder: ModelChecked | null;
  /** Other checks that broke beside the one that must. */
  readonly alsoBroken: readonly string[];
  /** What breaks in the same scenario, with the same seed, without the bug: must be empty. */
  readonly falseAlarms: readonly string[];
  /** The smallest run that still breaks the check; null: not found, or not shrunk. */
  readonly shrunk: ShrunkRun | null;
}

/** Medians of several searches. */
export interface Effort {
  readonly seeds: number | null;
  readonly events: number | null;
  /** The first seed that found it. */
  readonly seed: number | null;
}

/** Of a search that was not made for the bug. */
export interface GeneralEffort extends Effort {
  readonly broken: readonly string[];
}

export interface ShrunkRun {
  readonly operations: number;
  readonly faults: number;
  readonly events: number;
  /** µs */
  readonly length: number;
}

export interface SearchOptions {
  /** Seeds of one search. */
  readonly most: number;
  readonly searches: number;
  /** Events of shrinking; 0: none. */
  readonly shrinkBudget: number;
  /** Also under random faults, and guided. */
  readonly randomFaults: boolean;
  /** Also in every order of events, where a small group can show it. */
  readonly everyOrder: boolean;
}

/** Orders of urgency in a run: few bugs take more than three things to come in a certain order. */
const depth = 3;

/** Searches for one bug in every way that its system offers, checks for false alarms, and shrinks it. */
export function reportOn(bug: InjectedBug, options: SearchOptions): BugReport {
  const caughtBy = bug.caughtBy.name;
  const effort = { count: options.searches, most: options.most };
  const wrong = reproductionOf(bug, true);
  const found = searches(() => seedBySeed(wrong, caughtBy), effort);
  const general = options.randomFaults ? bug.underRandomFaults?.() : undefined;
  const generally = (begin: typeof seedBySeed, more: Partial<Scenario> = {}) => {
    if (general === undefined) return null;
    const scenario = { ...withBug(bug, general), ...more };
    const isFound = ({ broken }: BugRun) => broken.length > 0;
    const all = searches(() => begin(scenario, caughtBy), effort, isFound);
    return { ...effortOf(all), broken: all.broken };
  };
  const group = options.everyOrder ? bug.smallGroup?.() : undefined;
  const sound = reproductionOf(bug, false);
  return {
    caughtBy,
    reproduction: effortOf(found),
    randomFaults: generally(seedBySeed),
    priorities: generally(seedBySeed, { priorities: depth }),
    guided: generally(guidedByCoverage),
    everyOrder: group === undefined ? null : inEveryOrder(group, bug.name),
    alsoBroken: found.broken.filter((name) => name !== caughtBy),
    falseAlarms: runReproduction(sound, caughtBy, found.found?.seed ?? 1).broken,
    shrunk: shrunkOf(wrong, sound, caughtBy, found.found, options.shrinkBudget),
  };
}

const effortOf = ({ seeds, events, found }: ReturnType<typeof searches>): Effort => ({
  seeds: seeds ?? null,
  events: events ?? null,
  seed: found?.seed ?? null,
});

function shrunkOf(
  scenario: Scenario,
  sound: Scenario,
  property: string,
  found: ReturnType<typeof searches>["found"],
  budget: number,
): ShrunkRun | null {
  if (found === undefined || budget === 0) return null;
  const target = { scenario, chosen: scenario.cases[0]!, property, seed: found.seed, changes: {} };
  const shrunk = shrink(
    { ...target, correctSystem: sound.cases[0]!.system },
    found.at ?? scenario.duration,
    budget,
  );
  if (shrunk === undefined) return null;
  const { script, result } = shrunk;
  return {
    operations: script.operations.length,
    faults: script.faults.length,
    events: result.events,
    length: script.length,
  };
}
