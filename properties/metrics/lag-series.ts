/** A lag is the time in µs from a write's commit until it reaches a destination, such as a GSI. */

import { CountedValues } from "../../sim/parts/collections/counted-values.ts";
import type { PermanentFaults } from "../contracts/guarantee.ts";
import type { LagTimeline } from "../results/lag-distribution.ts";
import type { Measures } from "../results/measure.ts";
import type { LagFacts } from "../results/table-facts.ts";
import { isPrecise, toTimeMetric } from "./bounds.ts";
import { computeQuantileMetrics } from "./latencies.ts";

/** When a run needs more intervals than this, adjacent pairs are merged. */
const maxIntervals = 512;

export class LagSeries {
  readonly values = new CountedValues();
  private max = 0;
  private maxFrom = 0;
  private pending = 0;
  private interval = 10_000;
  /** By the interval of arrival: the highest lag and the earliest commit time. */
  private peaks: number[] = [];
  private oldest: number[] = [];
  private readonly permanent: PermanentFaults | undefined;
  /** The longest lag that began and ended while the permanent faults were active. */
  private maxDespiteFaults = 0;
  /** True once a lag has needed the final healing. */
  wasHealed = false;
  /** The lags that have no upper bound. Those in `omitted` are not among the `values`. */
  private readonly open: number[] = [];
  private readonly omitted: number[] = [];

  constructor(permanent?: PermanentFaults) {
    this.permanent = permanent;
  }

  /** Returns true if only the final healing ended the lag. */
  add(committed: number, arrived: number, neededHealing = false): boolean {
    const [lag, faults] = [arrived - committed, this.permanent];
    if (faults && arrived >= faults.healedAt)
      neededHealing ||= faults.healedAt - committed > this.maxDespiteFaults;
    else if (faults && committed >= faults.from)
      this.maxDespiteFaults = Math.max(this.maxDespiteFaults, lag);
    if (neededHealing) this.open.push(lag);
    this.wasHealed ||= neededHealing;
    this.values.add(lag);
    this.track(committed, arrived);
    return neededHealing;
  }

  /** Counts an update that has not arrived. Its age so far is a lower bound of its lag. */
  addPending(committed: number, now: number, isInPercentiles = true): void {
    this.pending += 1;
    if (isInPercentiles) this.values.add(now - committed);
    (isInPercentiles ? this.open : this.omitted).push(now - committed);
    this.track(committed, now);
  }

  get isEmpty(): boolean {
    return this.values.size + this.pending === 0;
  }

  /** Returns the percentiles, such as `<name>P50`, and `<name>Max`, omitting any without data. */
  measure(name: string, shares: Record<string, number> = { P50: 0.5, P99: 0.99 }): Measures {
    const { values, max, open, omitted } = this;
    const upper = open.length + omitted.length > 0 ? Number.POSITIVE_INFINITY : max;
    return {
      ...computeQuantileMetrics(name, values, shares, omitted, open),
      ...(!this.isEmpty && { [`${name}Max`]: toTimeMetric({ lower: max, upper }) }),
    };
  }

  summarize(): Omit<LagFacts, "kind"> {
    const { values, max, maxFrom, pending } = this;
    const at = (share: number): number => (values.size === 0 ? max : values.quantile(share));
    const metrics = this.measure("");
    const atLeast = (["p50", "p99"] as const).filter((name) => {
      const metric = metrics[name.toUpperCase()];
      return !metric || !isPrecise(metric);
    });
    const percentiles = { p10: at(0.1), p50: at(0.5), p99: at(0.99) };
    return {
      count: values.size,
      ...percentiles,
      max,
      maxFrom,
      ...(pending > 0 && { pending }),
      ...(pending + this.open.length > 0 && { isLowerBound: true, atLeast }),
    };
  }

  /** Returns the highest age of a pending update in each interval. */
  toTimeline(): LagTimeline {
    const { interval, peaks, oldest } = this;
    const ages = Array.from(peaks, (peak = 0) => peak);
    let waitingSince = Number.POSITIVE_INFINITY;
    for (let index = ages.length - 1; index >= 0; index -= 1) {
      ages[index] = Math.max(ages[index]!, (index + 1) * interval - waitingSince);
      waitingSince = Math.min(waitingSince, oldest[index] ?? waitingSince);
    }
    return { interval, ages };
  }

  private track(committed: number, until: number): void {
    const lag = until - committed;
    if (lag > this.max) [this.max, this.maxFrom] = [lag, committed];
    while (until >= maxIntervals * this.interval) {
      this.interval *= 2;
      this.peaks = mergePairs(this.peaks, Math.max);
      this.oldest = mergePairs(this.oldest, Math.min);
    }
    const index = Math.floor(until / this.interval);
    this.peaks[index] = Math.max(this.peaks[index] ?? 0, lag);
    this.oldest[index] = Math.min(this.oldest[index] ?? committed, committed);
  }
}

/** `values` is sparse, and so is the result. */
function mergePairs(values: readonly number[], pick: (one: number, other: number) => number) {
  const merged: number[] = [];
  values.forEach((value, index) => {
    merged[index >> 1] = pick(merged[index >> 1] ?? value, value);
  });
  return merged;
}

/** The lags of each destination of one kind, and of all of them together. */
export class LagsByDestination {
  readonly all = new LagSeries();
  private readonly each = new Map<string, LagSeries>();
  private readonly permanent: PermanentFaults | undefined;

  constructor(permanent?: PermanentFaults) {
    this.permanent = permanent;
  }

  get(destination: string): LagSeries {
    if (!this.each.has(destination)) this.each.set(destination, new LagSeries(this.permanent));
    return this.each.get(destination)!;
  }

  add(destination: string, committed: number, arrived: number): void {
    this.all.add(committed, arrived, this.get(destination).add(committed, arrived));
  }

  addPending(destination: string, committed: number, now: number): void {
    this.all.addPending(committed, now);
    this.get(destination).addPending(committed, now);
  }

  /** Sorted by destination. */
  list(): readonly (readonly [string, LagSeries])[] {
    return [...this.each].sort(([one], [other]) => (one < other ? -1 : 1));
  }
}
