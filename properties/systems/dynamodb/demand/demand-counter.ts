/** Sums the capacity units of one table or partition per interval. */

import type { DemandSeries, ResourceDemand } from "../../../results/capacity-demand.ts";
import type { TrackedAttempt } from "./attempt-tracker.ts";

/** The positions of an interval's sums. Only `firstServed` and `consumed` are actual costs. */
const slot = { firstServed: 0, firstUnserved: 1, consumed: 2, throttled: 3, atLimit: 4 } as const;
const slotCount = 5;

export class DemandCounter {
  /** The number of attempts that the limit of this partition throttled. */
  throttledAtLimit = 0;
  private readonly sums: Float32Array;
  private served = 0;
  private servedUnits = 0;
  private servedEstimate = 0;

  constructor(intervals: number) {
    this.sums = new Float32Array(intervals * slotCount);
  }

  add(interval: number, attempt: TrackedAttempt, units: number, isAtLimit = false): void {
    const { sums } = this;
    const { isRetry, estimate, throttle } = attempt;
    const at = interval * slotCount;
    if (units > 0) {
      this.served += 1;
      this.servedUnits += units;
      this.servedEstimate += estimate;
      sums[at + slot.consumed]! += units;
      if (!isRetry) sums[at + slot.firstServed]! += units;
      return;
    }
    if (!isRetry) sums[at + slot.firstUnserved]! += estimate;
    if (throttle !== undefined) sums[at + slot.throttled]! += estimate;
    if (isAtLimit) {
      sums[at + slot.atLimit]! += 1;
      this.throttledAtLimit += 1;
    }
  }

  describeCost(): Pick<ResourceDemand, "meanCost"> {
    return this.served === 0 ? {} : { meanCost: this.servedUnits / this.served };
  }

  isAtLimit(interval: number): boolean {
    return this.sums[interval * slotCount + slot.atLimit]! > 0;
  }

  /** Returns the rates of one interval, whose length is `seconds`. */
  read(interval: number, seconds: number): IntervalDemand {
    const get = (position: number): number => this.sums[interval * slotCount + position]! / seconds;
    // The size of an item that was never read is unknown, so assume that of the served requests.
    const scale = this.servedEstimate > 0 ? this.servedUnits / this.servedEstimate : 1;
    return {
      requested: get(slot.firstServed) + scale * get(slot.firstUnserved),
      consumed: get(slot.consumed),
      throttled: scale * get(slot.throttled),
    };
  }
}

export interface IntervalDemand {
  readonly requested: number;
  readonly consumed: number;
  readonly throttled: number;
}

/** An interval without a known limit takes the previous limit, or else the first known one. */
export function toSeries(
  intervals: readonly IntervalDemand[],
  limits: readonly (number | undefined)[],
): DemandSeries {
  let current = limits.find((limit) => limit !== undefined);
  const limit = intervals.map((_, index) => {
    current = limits[index] ?? current;
    return current ?? 0;
  });
  return {
    requested: intervals.map(({ requested }) => requested),
    consumed: intervals.map(({ consumed }) => consumed),
    throttled: intervals.map(({ throttled }) => throttled),
    ...(current !== undefined && { limit }),
  };
}
