/**
 * The contract between a system and the bug search. The default export of
 * `scenarios/bugs/<name>/catalog.ts` is the system's catalog: every bug that can be injected into
 * its protocol, with the check that must catch it.
 */

import type { Property } from "../../../properties/contracts/property.ts";
import { holds, type Scenario } from "../scenario.ts";

export interface InjectedBug {
  /** The name that enables the bug: `--set bug=<name>`. */
  readonly name: string;
  /** One sentence that describes what the protocol does wrong. */
  readonly statement: string;
  /** The check that must catch it. */
  readonly caughtBy: Property;
  /**
   * The smallest scenario that exposes the bug. Only its first case is used. The search injects the
   * bug and adds `caughtBy` to the expectations. Without the bug, no check may fail.
   */
  reproduction(): Scenario;
  /**
   * For bugs in the replication protocol: a general scenario with random faults of all kinds. If
   * omitted, only the reproduction is searched.
   */
  underRandomFaults?(): Scenario;
  /**
   * A scenario whose small group the model checker can search for the bug. Omitted if no small
   * group exposes it.
   */
  smallGroup?(): Scenario;
  /** The component that contains the bug, for systems that group their bugs by component. */
  readonly part?: string;
}

/**
 * A system's bugs. The first is the canary, which fails its check on every seed, so a search that
 * misses it shows that the checks do not work.
 */
export type BugCatalog = readonly [InjectedBug, ...InjectedBug[]];

/** Returns a function that makes a catalog entry from a system's description of the bug. */
export const createBugDefiner =
  <Name extends string, Options>(
    bugs: Readonly<Record<Name, { readonly mistake: string }>>,
    createReproduction: (options: Options) => Scenario,
  ) =>
  (name: Name, caughtBy: Property, options: Options): InjectedBug => ({
    name,
    statement: bugs[name].mistake,
    caughtBy,
    reproduction: () => createReproduction(options),
  });

export const buildReproduction = (bug: InjectedBug, injectBug: boolean): Scenario =>
  injectBug ? withBug(bug, bug.reproduction()) : withBugCheck(bug, bug.reproduction());

/** Returns the scenario with only its first case, and with the bug injected. */
export function withBug(bug: InjectedBug, scenario: Scenario): Scenario {
  const { cases, ...rest } = withBugCheck(bug, scenario);
  return {
    ...rest,
    cases: cases.map((each) => ({ ...each, system: each.system.with({ bug: bug.name }) })),
  };
}

/**
 * Adds the bug's check to the first case. Invariants run automatically, but other checks must be
 * listed.
 */
function withBugCheck({ caughtBy }: InjectedBug, scenario: Scenario): Scenario {
  const [first] = scenario.cases;
  if (first === undefined) throw new RangeError(`scenario ${scenario.name} has no cases`);
  const isExpected = first.expect.some(({ property }) => property.name === caughtBy.name);
  const expect =
    isExpected || caughtBy.kind === "invariant" ? first.expect : [...first.expect, holds(caughtBy)];
  return { ...scenario, cases: [{ ...first, expect }] };
}
