/** Searches with `planCapacity` for the cheapest configuration that meets a throttling target. */

import type { CapacityPlan } from "../../properties/capacity-plan.ts";
import type { WorkloadFlagValues } from "../inputs/workload/workload-flag-parser.ts";
import { raiseMaximum, searchOnDemand } from "./on-demand-search.ts";
import type { PlanOptions } from "./plan/plan.ts";
import { searchProvisioned } from "./provisioned-search.ts";
import {
  type Change,
  combineChanges,
  createTrialRunner,
  type Trial,
  type TrialOptions,
  type TrialRunner,
  toCacheKey,
} from "./trials.ts";

/** 0.1%: low enough for most applications, while a rare spike need not be provisioned for. */
export const defaultMaxThrottled = 0.001;

export interface SearchOptions extends Omit<TrialOptions, "maxThrottled"> {
  /** The highest acceptable fraction of requests that are throttled after retries. Default: 0.001. */
  readonly maxThrottled?: number | undefined;
  /** Plans only about five obvious alternatives, without tuning them. */
  readonly quick?: boolean;
  /** Called with a sentence if a kind of configuration is ruled out or not found. */
  readonly onSkipped?: (sentence: string) => void;
}

export interface TriedConfiguration extends Change {
  /** All table and workload flags with which `plan` reproduces the result. */
  readonly load: WorkloadFlagValues;
  readonly throttledShare: number;
  readonly monthlyCost: number;
  readonly meetsTarget: boolean;
  readonly plan: CapacityPlan;
}

/**
 * Returns the alternatives to the current configuration. Those that meet the target come first, by
 * cost, with changes to the application after changes to the table. The rest follow by throttling.
 *
 * @throws InputError for an invalid flag, or RangeError for flags that do not fit the table
 */
export function searchCapacity(
  options: PlanOptions,
  { maxThrottled = defaultMaxThrottled, quick = false, onSkipped, ...rest }: SearchOptions = {},
): readonly TriedConfiguration[] {
  if (!(maxThrottled >= 0 && maxThrottled <= 1)) {
    throw new RangeError(`invalid maxThrottled ${maxThrottled}: expected a fraction from 0 to 1`);
  }
  const runner = createTrialRunner(options, { maxThrottled, ...rest });
  const { current } = runner;
  const { trials: onDemand, sharding } = searchOnDemand(runner);
  const demand = onDemand.at(-1)!.plan;
  const trials = [...onDemand];
  try {
    trials.push(...searchProvisioned(runner, { demand, sharding, isQuick: quick, onSkipped }));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    onSkipped?.(`Provisioned mode was not searched, because ${error.message}.`);
  }
  const maximum = raiseMaximum(runner, demand);
  if (maximum !== undefined) trials.push(runner.run(maximum));
  const compare = compareTrials(runner);
  const best = [current, ...trials].sort(compare)[0]!;
  const otherClass = switchTableClass(runner);
  const reclassed = runner.run(best === current ? otherClass : combineChanges(best, otherClass));
  trials.push(reclassed);
  if (!quick) {
    const saves = reclassed.plan.monthlyCost < best.plan.monthlyCost;
    if (saves) trials.push(runner.run(otherClass));
    trials.push(...listApplicationChanges(runner).map(runner.run));
  }
  const seen = new Set([toCacheKey(current.load)]);
  return trials
    .filter(({ load }) => !seen.has(toCacheKey(load)) && seen.add(toCacheKey(load)))
    .sort(compare)
    .map((trial) => ({
      ...trial,
      throttledShare: trial.plan.throttledShare,
      monthlyCost: trial.plan.monthlyCost,
      meetsTarget: runner.meetsTarget(trial),
    }));
}

function compareTrials({ meetsTarget }: TrialRunner): (one: Trial, other: Trial) => number {
  const rank = (trial: Trial): number =>
    meetsTarget(trial) ? Number(trial.changesApplication ?? false) : 2;
  // Shares within 0.1 percentage points count as equal, so that the cost decides.
  const throttling = (trial: Trial): number =>
    meetsTarget(trial) ? 0 : Math.round(trial.plan.throttledShare * 1_000);
  return (one, other) =>
    rank(one) - rank(other) ||
    throttling(one) - throttling(other) ||
    one.plan.monthlyCost - other.plan.monthlyCost;
}

const switchTableClass = ({ table }: TrialRunner): Change =>
  table.tableClass === undefined
    ? { what: "Standard-IA table class", flags: { tableClass: "standard-ia" } }
    : { what: "Standard table class", flags: { tableClass: "standard" } };

function listApplicationChanges({ table, current, isGenerated }: TrialRunner): readonly Change[] {
  const changes: Change[] = [];
  if (isGenerated && current.load.reads === "strong") {
    changes.push({ what: "eventually consistent reads", flags: { reads: "eventual" } });
  }
  if (table.indexes?.some(({ projection }) => projection !== "keys-only")) {
    changes.push({ what: "KEYS_ONLY index projections", flags: { projection: "keys-only" } });
  }
  return changes.map((change) => ({ ...change, changesApplication: true }));
}
