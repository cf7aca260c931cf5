/**
 * Defines the kinds of property that check a run. Observers can read all state but change none.
 * They inspect disks and histories instead of trusting what a replica believes.
 */

import type { History } from "../../sim/client/history.ts";
import { createUnsupportedError } from "../../sim/kernel/assert.ts";
import type { Step, World } from "../../sim/kernel/observer.ts";
import type { AnyRole } from "../../sim/kernel/role.ts";
import type { Subscription } from "../../sim/kernel/subscription.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import type { CaseFacts } from "../results/case-facts.ts";
import type { Measures } from "../results/measure.ts";
import type { Metrics } from "../results/metric-records/metric-records.ts";
import type { MetricScope } from "../results/metric-records/metric-scope.ts";
import type {
  CheckDescription,
  CheckedLimit,
  ComparedValue,
  FoundAnomaly,
  Verdict,
} from "../results/verdict.ts";
import { formatValue, isCount, rejectReturnValue } from "./check-errors.ts";

export type { RoleStep, RoleView, Step, World } from "../../sim/kernel/observer.ts";

/** Checks an invariant during one run. `defineInvariant` creates it. */
export interface Watcher {
  /**
   * Checks one step. Returns a sentence that describes the violation with its values, or undefined
   * if there is none.
   */
  after(step: Step): string | undefined;
  /**
   * Returns a watcher that handles all steps of this step's role, starting with this one. By
   * default, this watcher handles them.
   */
  of?(first: Step): Watcher;
  /** A final check at the end of the run. A run that stopped early can have unfinished work. */
  atEnd?(stoppedEarly?: boolean): string | undefined;
  /** The number of checks performed. If it is 0, the verdict is unknown. */
  readonly checked: number;
  /**
   * Why the watcher could not check part of the run. This makes the verdict unknown, unless the
   * watcher found a violation.
   */
  readonly stoppedBecause?: string | undefined;
  /** Returns a violation that the system allows, which is reported if there is no other. */
  findAllowed?(): Partial<Finding> | undefined;
}

/** A property that must hold after every step of every run. */
export interface Invariant extends CheckDescription {
  readonly kind: "invariant";
  /** The same as the name of the invariant's file. */
  readonly name: string;
  /** The sentence that reports print. */
  readonly statement: string;
  /** The paper or documentation that the property comes from. */
  readonly source: string;
  /** The roles whose steps the watcher receives. Defaults to all. */
  readonly watches?: readonly AnyRole[];
  /**
   * Further selects role instances. It is called once, at each instance's first step. Defaults to
   * all.
   */
  appliesTo?(first: Step): boolean;
  /** The steps that the watcher needs, at most one entry per role. Other roles deliver all steps. */
  readonly subscriptions?: readonly Subscription[];
  /**
   * Set if only some runs give the invariant anything to check, such as runs with throttling. It is
   * omitted from other runs unless the scenario names it.
   */
  readonly skipIfNothingChecked?: true;
  /**
   * Creates a watcher for one run. Watchers keep state, because a rule such as "one leader per
   * ballot" cannot be checked at a single instant.
   */
  watch(world: World): Watcher;
}

/** The result of a check. */
export interface Finding {
  readonly verdict: Verdict;
  /** The number of operations, replicas or instants that were checked. */
  readonly checked: number;
  /**
   * One sentence, with values, that states what was observed, what is wrong, or why the verdict is
   * unknown.
   */
  readonly reason: string;
  /** The verdict is unknown because the check gave up, not because there was nothing to check. */
  readonly isIncomplete?: true;
  /** Why the system allows this violation of an invariant. It fails only an explicit expectation. */
  readonly allowedBecause?: string;
  /** The number of violations, if the check counts them. */
  readonly count?: number;
  readonly anomaly?: FoundAnomaly;
  /** Set by a limit on a metric or an outage, if the run measured it. */
  readonly limit?: CheckedLimit;
  /** Set by every numeric limit whose value is finite. */
  readonly compared?: ComparedValue;
  /** How long after its estimated deadline a built-in guarantee was first seen to hold, in µs. */
  readonly lateBy?: number;
  /** The item whose history shows the violation. */
  readonly key?: string;
  /** The time of the first violation. */
  readonly at?: SimTime;
  /** The request numbers of the operations that show the violation. */
  readonly operations?: readonly number[];
  /**
   * The longest valid order of the operations that was found, by request number. The report draws
   * it.
   */
  readonly order?: readonly number[];
}

/** For a check that had nothing to examine. */
export const createUnknownFinding = (reason: string): Finding => ({
  verdict: "unknown",
  checked: 0,
  reason,
});

/** A property that is checked once, on the history that clients observed. */
export interface HistoryCheck extends CheckDescription {
  readonly kind: "history";
  /** Set if the check needs the final audit, which reads every key after all faults have healed. */
  readonly needsAudit?: true;
  /**
   * Set if the check bounds a time or a count. Such a check applies only under the scenario's own
   * faults and workload.
   */
  readonly isNumeric?: true;
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  check(history: History): Finding;
}

/**
 * A property that is checked once, on the final state after all faults have healed and the system
 * has settled.
 */
export interface FinalCheck extends CheckDescription {
  readonly kind: "final";
  /**
   * Set if the check bounds a time or a count. Such a check applies only under the scenario's own
   * faults and workload.
   */
  readonly isNumeric?: true;
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  check(world: World, marks: ReadonlyMap<string, number>): Finding;
}

/**
 * Requires a coverage mark (a named point in the code) to be reached at least `times` times. It
 * guards against runs that pass because nothing happened.
 */
export interface CoverageProperty extends CheckDescription {
  readonly kind: "sometimes";
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  /** The coverage mark that a role emits. */
  readonly mark: string;
  readonly times: number;
}

/**
 * A property that is checked on the metrics of a case (one variant of a scenario). It also receives
 * the metrics of the scenario's earlier cases, keyed by case name.
 */
export interface MetricCheck extends CheckDescription {
  readonly kind: "figure";
  /** Makes `holds` a required expectation, which no change of faults or workload drops. */
  readonly isRequired?: true;
  /** The check refers to another case, which must therefore run. */
  readonly usesEarlierCases?: true;
  readonly name: string;
  readonly statement: string;
  readonly source: string;
  check(
    measured: MetricCheckInput,
    earlierCases: ReadonlyMap<string, MetricCheckInput>,
    facts?: Pick<
      CaseFacts,
      "requests" | "minorityOutage" | "localOutage" | "endsInOutage" | "possibleOutage"
    > & {
      /** The acknowledged writes whose loss the run would not have shown. */
      readonly uncheckedWrites?: number;
      readonly metricScope?: MetricScope;
    },
  ): Finding;
}

export interface WithMetrics {
  readonly metrics: Metrics;
}

/** A case, as a metric check receives it. */
export interface MetricCheckInput extends WithMetrics {
  /** The form that JSON has, with a unit and bounds for each metric. The built-in limits read it. */
  readonly measures: Measures;
}

export type MetricCheckDefinition = Omit<MetricCheck, "kind">;

export type Property = Invariant | HistoryCheck | FinalCheck | MetricCheck | CoverageProperty;

export const descriptionKeys = {
  name: true,
  statement: true,
  source: true,
  label: true,
  aspect: true,
  violation: true,
  isGeneral: true,
  metric: true,
  upperLimit: false,
} as const;

/** A definition may be a spread of another check, which has `kind`. */
function defineCheck(caller: string, kind: string, definition: object, ownKeys: object) {
  const keys = { ...descriptionKeys, ...ownKeys, check: true, kind: false };
  validateOptions(caller, definition, keys);
  return { ...definition, kind } as never;
}

/** Defines a check of the history that clients observed. */
export const defineHistoryCheck = (check: Omit<HistoryCheck, "kind">): HistoryCheck =>
  defineCheck("defineHistoryCheck", "history", check, { needsAudit: true, isNumeric: true });

/** Defines a check of the final state. */
export const defineFinalCheck = (check: Omit<FinalCheck, "kind">): FinalCheck =>
  defineCheck("defineFinalCheck", "final", check, { isNumeric: true });

/** Defines a check of a case's metrics. */
export const defineMetricCheck = (check: MetricCheckDefinition): MetricCheck =>
  defineCheck("defineMetricCheck", "figure", check, { isRequired: true, usesEarlierCases: false });

/**
 * Runs a check that a user may have written.
 *
 * @throws RangeError if the check does not return a finding
 */
export function runCheck<Inputs extends unknown[]>(
  property: { readonly name: string; check(...inputs: Inputs): Finding },
  ...inputs: NoInfer<Inputs>
): Finding {
  const subject = `the check "${property.name}"`;
  if (typeof property.check !== "function")
    throw createUnsupportedError(`${subject} has no function named check`);
  const finding: Finding = property.check(...inputs);
  if (Object(finding) !== finding || Array.isArray(finding) || finding instanceof Promise)
    rejectReturnValue(subject, finding, "{ verdict, checked, reason }");
  const { verdict, checked, reason } = finding;
  const rejectField = (name: keyof Finding, expected: string): never => {
    throw createUnsupportedError(
      `${subject} returned { ${name}: ${formatValue(finding[name])} }: expected ${expected}`,
    );
  };
  if (verdict !== "holds" && verdict !== "broken" && verdict !== "unknown")
    rejectField("verdict", '"holds", "broken" or "unknown"');
  if (!isCount(checked)) rejectField("checked", "the number of things that it examined");
  if (typeof reason !== "string") rejectField("reason", "a sentence that states what it observed");
  return finding;
}
