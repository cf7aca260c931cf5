/**
 * Finds the lowest capacity that meets a throttling target. A dimension is the reads or the writes
 * of a table or GSI, and each trial is a plan that bisects all dimensions at once. `least` is a
 * fixed capacity or an auto scaling minimum.
 */

import type { CapacityPlan, CapacitySeries } from "../../properties/capacity/capacity-plan.ts";
import { sumBy } from "../capacity/plan/timeline.ts";
import { autoScaled, type Capacities, type Dimension, holdCapacity } from "./dimensions.ts";
import type { Trial } from "./trials.ts";

export interface CapacitySearch {
  readonly dimensions: readonly Dimension[];
  /** A trial with ample capacity, in which any throttling has another cause. */
  readonly baseline: Trial;
  readonly target: number;
  readonly run: (capacities: Capacities) => Trial;
}

/** A bisection stops when its bounds are this close, as a fraction. */
const precision = { fixed: 0.02, scaling: 0.15 };

export function findLowestFixed(search: CapacitySearch, ample: Capacities): Capacities | undefined {
  const { run } = search;
  // Capacity below the mean demand fails once the burst capacity is used up. A trial ends before
  // growing reads have reached their peak, so it cannot show that less than the peak is enough.
  const bounds = search.dimensions.map(({ mean, peak, grows, retained }, index) => ({
    failing: retained
      ? ample[index]!.least
      : Math.ceil((grows ? peak : mean * (1 - search.target)) - 1e-6) - 1,
    passing: ample[index]!.least,
  }));
  const toCapacities = (units: readonly number[]): Capacities =>
    search.dimensions.map((each, index) => each.retained ?? holdCapacity(each, units[index]!));
  // The first guess is the peak, which is the answer for a steady workload.
  let guesses = search.dimensions.map(({ peak }) => Math.ceil(peak * 1.01));
  while (bounds.some((bound) => !isNarrow(bound, precision.fixed))) {
    const units = bounds.map((bound, index) =>
      isNarrow(bound, precision.fixed) ? bound.passing : clampInside(bound, guesses[index]!),
    );
    const passes = checkDimensions(search, run(toCapacities(units)));
    for (const [index, bound] of bounds.entries()) {
      if (units[index] !== bound.passing)
        bound[passes[index] ? "passing" : "failing"] = units[index]!;
    }
    guesses = bounds.map(midpoint);
  }
  // The dimensions passed separately, so their combination is checked and raised if necessary.
  for (const factor of [1, 1.05, 1.2]) {
    const best = toCapacities(
      bounds.map(({ passing }, index) => Math.min(passing * factor, ample[index]!.least)),
    );
    if (run(best).plan.throttledShare <= search.target) return best;
  }
  return undefined;
}

/**
 * A higher target utilization is cheaper but needs a higher minimum to survive spikes. For each
 * target, this bisects the minimum, and keeps each dimension's cheapest passing policy.
 */
export function tuneAutoScaling(
  search: CapacitySearch,
  start: Capacities,
  targets: readonly number[],
  getLowestMinimum: (dimension: Dimension) => number,
): Capacities | undefined {
  const { dimensions, run } = search;
  const best = start.map((capacity) => ({ capacity, mean: capacity.least }));
  for (const target of targets) {
    const bounds = dimensions.map((each, index) => {
      const passing = Math.ceil(best[index]!.mean);
      const canSave = each.retained === undefined && each.mean / target < best[index]!.mean * 0.97;
      return { failing: canSave ? getLowestMinimum(each) - 1 : passing, passing };
    });
    const isDone = (bound: Bounds): boolean => isNarrow(bound, precision.scaling);
    for (let step = 0; !bounds.every(isDone); step += 1) {
      const capacities = bounds.map((bound, index) =>
        isDone(bound)
          ? best[index]!.capacity
          : autoScaled(
              step === 0 ? bound.failing + 1 : midpoint(bound),
              dimensions[index]!.maximum,
              target,
            ),
      );
      const trial = run(capacities);
      const passes = checkDimensions(search, trial);
      for (const [index, bound] of bounds.entries()) {
        if (isDone(bound)) continue;
        const capacity = capacities[index]!;
        const mean = meanProvisioned(getSeries(trial.plans[0]!, dimensions[index]!));
        const isCheaper = mean < best[index]!.mean;
        if (passes[index] && isCheaper) best[index] = { capacity, mean };
        // A higher minimum only costs more, so the search continues below a policy that saves nothing.
        bound[passes[index] || !isCheaper ? "passing" : "failing"] = capacity.least;
      }
    }
  }
  if (best.every(({ capacity }, index) => capacity === start[index])) return undefined;
  return best.map(({ capacity }) => capacity);
}

/**
 * Returns whether each dimension stays within its part of the throttling target. The parts are
 * proportional to demand. All write dimensions share one result, because a write needs capacity in
 * each of them, and the first one that throttles hides a shortage in the others.
 */
function checkDimensions(search: CapacitySearch, { plans }: Trial): readonly boolean[] {
  const results = plans.map((plan, index) =>
    checkPlan(search, plan, search.baseline.plans[index]!),
  );
  // Burst capacity can hide an overload for the whole of a plan.
  const isOverloaded = ({ finalOverloads = [] }: CapacityPlan, { direction }: Dimension) =>
    finalOverloads.some(
      ({ unit, throttledShare = 0 }) =>
        (unit === "RCU") === (direction === "read") && throttledShare > search.target,
    );
  return search.dimensions.map(
    (each, index) =>
      results.every((passes) => passes[index]) &&
      (!isOverloaded(plans[0]!, each) || isOverloaded(search.baseline.plans[0]!, each)),
  );
}

function checkPlan(
  { dimensions, target }: CapacitySearch,
  plan: CapacityPlan,
  baseline: CapacityPlan,
): readonly boolean[] {
  const spareThrottles = Math.max(0, target * plan.requests - baseline.throttledRequests);
  const demand = sumBy(dimensions, ({ mean }) => mean);
  const excess = (dimension: Dimension): number =>
    countThrottled(plan, dimension) -
    countThrottled(baseline, dimension) -
    (spareThrottles * dimension.mean) / demand;
  const writes = dimensions.filter(({ direction }) => direction === "write");
  const writeExcess = sumBy(writes, excess);
  return dimensions.map((each) => (each.direction === "write" ? writeExcess : excess(each)) <= 0);
}

/** Attributes the requests that failed to a dimension, by its share of the throttled attempts. */
function countThrottled(
  { limits, throttledRequests }: CapacityPlan,
  { name, resource, direction }: Dimension,
): number {
  const dimensionLimits = limits.filter(
    (limit) =>
      limit.direction === direction &&
      (resource === 0 ? limit.resourceKind === "table" : limit.resource === name),
  );
  const attempts = (list: typeof limits) => sumBy(list, (limit) => limit.throttledAttempts);
  const ownAttempts = attempts(dimensionLimits);
  return ownAttempts === 0 ? 0 : (throttledRequests * ownAttempts) / attempts(limits);
}

/** The highest capacity that is known to fail, and the lowest that is known to pass. */
interface Bounds {
  failing: number;
  passing: number;
}

const isNarrow = ({ failing, passing }: Bounds, share: number): boolean =>
  passing - failing <= Math.max(1, passing * share);

const clampInside = ({ failing, passing }: Bounds, units: number): number =>
  Math.min(passing - 1, Math.max(failing + 1, units));

/** The geometric mean, because the bounds can be orders of magnitude apart. */
const midpoint = (bounds: Bounds): number =>
  clampInside(bounds, Math.round(Math.sqrt(Math.max(1, bounds.failing) * bounds.passing)));

const getSeries = (plan: CapacityPlan, { resource, direction }: Dimension): CapacitySeries =>
  plan.resources[resource]![direction];

const meanProvisioned = ({ provisioned = [] }: CapacitySeries): number =>
  sumBy(provisioned, (units) => units) / provisioned.length;
