/**
 * Finds the cheapest provisioned capacity that meets the throttling target. The reads and the
 * writes of the table and of each GSI are separate dimensions, and each plan advances a bisection
 * of all of them at once.
 */

import type { CapacityPlan, CapacitySeries } from "../../properties/capacity-plan.ts";
import { configure } from "../../sim/systems/dynamodb/config.ts";
import type { DescribedCapacity, DescribedScaling } from "../engine/described-table.ts";
import { type Change, combineChanges, type Trial, type TrialRunner } from "./trials.ts";
import { createWarmingRunner } from "./warm-throughput.ts";

interface Dimension {
  /** The position in `CapacityPlan.resources`, where 0 is the table. */
  readonly resource: number;
  readonly name: string;
  readonly direction: "read" | "write";
  /** The demand in units per second: on average, and in the busiest minute. */
  readonly mean: number;
  readonly peak: number;
  /** The capacity of a dimension that the workload does not use, which is left as it is. */
  readonly kept: DescribedScaling | undefined;
}

/** The capacity of each dimension. */
type Capacities = readonly DescribedScaling[];

export interface ProvisionedOptions {
  /** A plan that shows the demand, with as little throttling as possible. */
  readonly demand: CapacityPlan;
  /** Changes that every configuration includes. */
  readonly sharding: Change | undefined;
  /** Tries only the usual configurations, without a search. */
  readonly isQuick: boolean;
  /** Called with a sentence if a kind of configuration is not found. */
  readonly onSkipped: ((sentence: string) => void) | undefined;
}

/** The default target utilization of auto scaling, which is also the usual headroom. */
const defaultTarget = 0.7;

/** A bisection stops when its bounds are this close, as a fraction. */
const precision = { fixed: 0.02, scaling: 0.15 };

/** @throws RangeError if the workload needs more capacity than a quota allows */
export function searchProvisioned(
  runner: TrialRunner,
  options: ProvisionedOptions,
): readonly Trial[] {
  const dimensions = listDimensions(runner, options.demand);
  const { sharding, onSkipped } = options;
  const runWarm = createWarmingRunner(runner, options.demand, options.isQuick);
  const toChange = (what: string, capacities: Capacities): Change => {
    const change = { what, flags: toFlags(dimensions, capacities) };
    return sharding === undefined ? change : combineChanges(change, sharding);
  };
  const run = (what: string, capacities: Capacities): Trial => runWarm(toChange(what, capacities));
  // Warm throughput has a one-time charge, so a result includes it only if it needs it.
  const confirm = (what: string, capacities: Capacities): Trial => {
    const cold = runner.run(toChange(what, capacities));
    return runner.meetsTarget(cold) ? cold : run(what, capacities);
  };
  const choose = (capacity: (dimension: Dimension, at: number) => DescribedScaling): Capacities =>
    dimensions.map((dimension, at) => dimension.kept ?? capacity(dimension, at));

  // Headroom stops at the default quota, unless the peak itself needs a higher one.
  const { tableQuota } = configure();
  const isCapped = ({ peak }: Dimension): boolean =>
    peak <= tableQuota && peak / defaultTarget > tableQuota;
  const generous = choose((one) => fixed(isCapped(one) ? tableQuota : one.peak / defaultTarget));
  const withHeadroom = dimensions.some(isCapped)
    ? "fixed capacity at the table quota"
    : "fixed capacity with the peak at 70 % utilization";
  const safe = run(withHeadroom, generous);
  const usual = choose(({ mean }, at) => scaled(mean, generous[at]!.most, defaultTarget));
  const trials = [safe, run("auto scaling from the mean demand", usual)];
  if (options.isQuick) return trials;

  // If another limit makes the target unreachable, capacity must at least not add to the throttling.
  const target = Math.max(runner.maxThrottled, safe.plan.throttledShare);
  const search = { dimensions, safe: safe.plan, target };
  const [lowestName, tunedName] = ["lowest fixed capacity", "tuned auto scaling"];
  const lowest = findLowestFixed(search, generous, (units) => run(lowestName, units));
  if (lowest !== undefined) trials.push(confirm(lowestName, lowest));
  if (!trials.some(runner.meetsTarget)) {
    onSkipped?.("The search found no fixed capacity that meets the target.");
  } else if (lowest === undefined) {
    onSkipped?.("The search found no lower fixed capacity that meets the target.");
  }
  const best = lowest ?? generous;
  // Auto scaling cannot save anything on a steady workload.
  if (dimensions.every(({ mean, kept }, at) => kept || best[at]!.most <= mean * 1.15 + 1)) {
    return trials;
  }
  const policies = tuneAutoScaling(search, best, (units) => run(tunedName, units));
  const tuned = policies && confirm(tunedName, policies);
  if (tuned === undefined || !runner.meetsTarget(tuned)) {
    onSkipped?.(
      "Tuning found no auto scaling policy that meets the target for less than fixed capacity.",
    );
  }
  return tuned === undefined ? trials : [...trials, tuned];
}

interface Search {
  readonly dimensions: readonly Dimension[];
  /** A plan with ample capacity, in which any throttling has another cause. */
  readonly safe: CapacityPlan;
  readonly target: number;
}

function findLowestFixed(
  search: Search,
  generous: Capacities,
  run: (capacities: Capacities) => Trial,
): Capacities | undefined {
  // Less than this works only until the burst capacity is used up.
  const bounds = search.dimensions.map(({ mean, kept }, at) => ({
    failing: kept ? generous[at]!.most : Math.ceil(mean * (1 - search.target) - 1e-6) - 1,
    passing: generous[at]!.most,
  }));
  const toCapacities = (units: readonly number[]): Capacities =>
    search.dimensions.map(({ kept }, at) => kept ?? fixed(units[at]!));
  // The first guess is the peak, which is the answer for a steady workload.
  let guesses = search.dimensions.map(({ peak }) => Math.ceil(peak * 1.01));
  while (bounds.some((bound) => !isNarrow(bound, precision.fixed))) {
    const units = bounds.map((bound, at) =>
      isNarrow(bound, precision.fixed) ? bound.passing : within(bound, guesses[at]!),
    );
    const passes = checkDimensions(search, run(toCapacities(units)).plan);
    for (const [at, bound] of bounds.entries()) {
      if (units[at] !== bound.passing) bound[passes[at] ? "passing" : "failing"] = units[at]!;
    }
    guesses = bounds.map(midpoint);
  }
  // The dimensions passed separately, so their combination is checked and raised if necessary.
  for (const factor of [1, 1.05, 1.2]) {
    const best = toCapacities(bounds.map(({ passing }) => passing * factor));
    if (run(best).plan.throttledShare <= search.target) return best;
  }
  return undefined;
}

/**
 * A higher target utilization is cheaper but needs a higher minimum to survive spikes. For each
 * target, this bisects the minimum, and keeps each dimension's cheapest passing policy.
 */
function tuneAutoScaling(
  search: Search,
  lowestFixed: Capacities,
  run: (capacities: Capacities) => Trial,
): Capacities | undefined {
  const { dimensions } = search;
  const best = lowestFixed.map((capacity) => ({ capacity, mean: capacity.most }));
  const maximums = dimensions.map(({ peak }, at) => Math.max(lowestFixed[at]!.most, peak));
  for (const target of [0.9, defaultTarget, 0.5, 0.3]) {
    const bounds = dimensions.map(({ mean, kept }, at) => {
      const passing = Math.ceil(best[at]!.mean);
      const canSave = kept === undefined && mean / target < best[at]!.mean * 0.97;
      // A minimum far below the mean demand saves almost nothing more.
      return { failing: canSave ? Math.floor(mean / 8) : passing, passing };
    });
    const isDone = (bound: Bounds): boolean => isNarrow(bound, precision.scaling);
    for (let step = 0; !bounds.every(isDone); step += 1) {
      const capacities = bounds.map((bound, at) =>
        isDone(bound)
          ? best[at]!.capacity
          : scaled(step === 0 ? bound.failing + 1 : midpoint(bound), maximums[at]!, target),
      );
      const { plan } = run(capacities);
      const passes = checkDimensions(search, plan);
      for (const [at, bound] of bounds.entries()) {
        if (isDone(bound)) continue;
        const capacity = capacities[at]!;
        const mean = meanProvisioned(getSeries(plan, dimensions[at]!));
        const isCheaper = mean < best[at]!.mean;
        if (passes[at] && isCheaper) best[at] = { capacity, mean };
        // A higher minimum only costs more, so the search continues below a policy that saves nothing.
        bound[passes[at] || !isCheaper ? "passing" : "failing"] = capacity.least;
      }
    }
  }
  if (best.every(({ capacity }, at) => capacity === lowestFixed[at])) return undefined;
  return best.map(({ capacity }) => capacity);
}

/**
 * Returns whether each dimension stays within its part of the throttling target. The parts are
 * proportional to demand. All write dimensions share one result, because a write needs capacity in
 * each of them, and the first one that throttles hides a shortage in the others.
 */
function checkDimensions(
  { dimensions, safe, target }: Search,
  plan: CapacityPlan,
): readonly boolean[] {
  const spare = Math.max(0, target * plan.requests - safe.throttledRequests);
  const demand = sum(dimensions.map(({ mean }) => mean));
  const excess = (dimension: Dimension): number =>
    countThrottled(plan, dimension) -
    countThrottled(safe, dimension) -
    (spare * dimension.mean) / demand;
  const writeExcess = sum(dimensions.filter(({ direction }) => direction === "write").map(excess));
  return dimensions.map((one) => (one.direction === "write" ? writeExcess : excess(one)) <= 0);
}

/** Attributes the requests that failed to a dimension, by its share of the throttled attempts. */
function countThrottled(
  { limits, throttledRequests }: CapacityPlan,
  { name, resource, direction }: Dimension,
): number {
  const own = limits.filter(
    (limit) =>
      limit.direction === direction &&
      (resource === 0 ? limit.resourceKind === "table" : limit.resource === name),
  );
  const attempts = (list: typeof limits): number => sum(list.map((one) => one.throttledAttempts));
  return attempts(own) === 0 ? 0 : (throttledRequests * attempts(own)) / attempts(limits);
}

interface Bounds {
  failing: number;
  passing: number;
}

const isNarrow = ({ failing, passing }: Bounds, share: number): boolean =>
  passing - failing <= Math.max(1, passing * share);

const within = ({ failing, passing }: Bounds, units: number): number =>
  Math.min(passing - 1, Math.max(failing + 1, units));

/** The geometric mean, because the bounds can be orders of magnitude apart. */
const midpoint = (bounds: Bounds): number =>
  within(bounds, Math.round(Math.sqrt(Math.max(1, bounds.failing) * bounds.passing)));

/** Rounding errors in a rate must not add a whole unit. */
const toUnits = (rate: number): number => Math.max(1, Math.ceil(rate - 1e-6));

const fixed = (rate: number): DescribedScaling => ({ least: toUnits(rate), most: toUnits(rate) });

const scaled = (min: number, max: number, target: number): DescribedScaling => ({
  least: Math.min(toUnits(min), toUnits(max)),
  most: toUnits(max),
  target,
});

const sum = (values: readonly number[]): number => values.reduce((total, one) => total + one, 0);

const getSeries = (plan: CapacityPlan, { resource, direction }: Dimension): CapacitySeries =>
  plan.resources[resource]![direction];

const meanProvisioned = ({ provisioned = [] }: CapacitySeries): number =>
  sum(provisioned) / provisioned.length;

function listDimensions(
  { table }: TrialRunner,
  { resources, length }: CapacityPlan,
): readonly Dimension[] {
  return resources.flatMap((planned, resource) =>
    (["write", "read"] as const).map((direction) => {
      const { name } = planned;
      const { requestedUnits, peakRequested: peak } = planned[direction];
      const own = table.indexes?.find((index) => resource > 0 && index.name === name)?.capacity;
      const kept = requestedUnits > 0 ? undefined : getConfigured(own ?? table.capacity, direction);
      return { resource, name, direction, mean: requestedUnits / (length / 1e6), peak, kept };
    }),
  );
}

const getConfigured = (
  capacity: DescribedCapacity | undefined,
  direction: "read" | "write",
): DescribedScaling => capacity?.scaling?.[direction] ?? fixed(capacity?.[direction] ?? 1);

function toFlags(dimensions: readonly Dimension[], capacities: Capacities): Change["flags"] {
  const entries = dimensions.map((dimension, at) => ({
    ...dimension,
    text: format(capacities[at]!),
  }));
  const flags: Record<string, string> = {};
  for (const { resource, direction, text } of entries) {
    if (resource === 0) flags[direction === "write" ? "wcu" : "rcu"] = text;
  }
  for (const [direction, flag] of [
    ["write", "indexWcu"],
    ["read", "indexRcu"],
  ] as const) {
    const indexes = entries.filter((one) => one.resource > 0 && one.direction === direction);
    if (indexes.length === 0) continue;
    const isUniform = indexes.every(({ text }) => text === indexes[0]!.text);
    flags[flag] = isUniform
      ? indexes[0]!.text
      : indexes.map(({ name, text }) => `${name}=${text}`).join(",");
  }
  return flags;
}

function format({ least, most, target }: DescribedScaling): string {
  if (least === most) return `${least}`;
  return `${least}..${most}${target === undefined ? "" : `:${Math.round(target * 100)}%`}`;
}
