/**
 * The contract between a system and the bug search. `scenarios/systems/<name>/bugs.ts` exports the
 * system's catalogue by default: every bug that its protocol has on a switch, with the check that must
 * catch it.
 */

import type { Property } from "../../../properties/property.ts";
import { holds, type Scenario } from "../scenario.ts";

export interface InjectedBug {
  /** Its switch: `--set bug=<name>`. */
  readonly name: string;
  /** What the protocol does wrong, in a sentence. */
  readonly statement: string;
  /** The check that must catch it. */
  readonly caughtBy: Property;
  /**
   * The smallest scenario that shows it. Only its first case counts. The search switches the bug on and
   * adds `caughtBy` to what is expected; without the bug nothing may break.
   */
  reproduction(): Scenario;
  /**
   * Of a bug in the replication protocol itself: a scenario that was not made for it, under random
   * faults of all kinds. Absent: it is searched for in its reproduction alone.
   */
  underRandomFaults?(): Scenario;
  /** A scenario whose small group the model checker can search for it. Absent: none can show it. */
  smallGroup?(): Scenario;
  /** The part of the system that it is in, where its bugs are listed by part. */
  readonly part?: string;
}

/**
 * A system's bugs. The first one is its canary: it breaks its check on every seed, and a search that
 * misses it proves that the checks do not work.
 */
export type BugCatalogue = readonly [InjectedBug, ...InjectedBug[]];

/** The bug's reproduction scenario with the bug switched on, or the same without it. */
export const reproductionOf = (bug: InjectedBug, isOn: boolean): Scenario =>
  isOn ? withBug(bug, bug.reproduction()) : expecting(bug, bug.reproduction());

/** The first case of the scenario, with the bug switched on. */
export function withBug(bug: InjectedBug, scenario: Scenario): Scenario {
  const { cases, ...rest } = expecting(bug, scenario);
  return {
    ...rest,
    cases: cases.map((each) => ({ ...each, system: each.system.with({ bug: bug.name }) })),
  };
}

/** Invariants watch every run; any other check has to be asked for. */
function expecting({ caughtBy }: InjectedBug, scenario: Scenario): Scenario {
  const [first] = scenario.cases;
  if (first === undefined) throw new RangeError(`${scenario.name} has no case`);
  const isExpected = first.expect.some(({ property }) => property.name === caughtBy.name);
  const expect =
    isExpected || caughtBy.kind === "invariant" ? first.expect : [...first.expect, holds(caughtBy)];
  return { ...scenario, cases: [{ ...first, expect }] };
}
