/** The variations of a workload under which a recommendation must still meet its target. */

import type { CapacityPlan } from "../../properties/capacity/capacity-plan.ts";
import { type Planner, type PlanOptions, planVariation } from "../capacity/plan/plan.ts";
import { findMax, type Timeline } from "../capacity/plan/timeline.ts";

/** The factor by which traffic may grow before a recommendation misses its target. */
export const growth = 1.2;

const addTraffic = (timeline: Timeline): Timeline => ({
  ...timeline,
  read: Float64Array.from(timeline.read, (rate) => rate * growth),
  write: Float64Array.from(timeline.write, (rate) => rate * growth),
});

/** Metrics have a scale of their own, which also applies to the throttling that they record. */
const planGrowth = (options: PlanOptions, vary: (timeline: Timeline) => Timeline): CapacityPlan =>
  options.metrics === undefined
    ? planVariation(options, (timeline) => addTraffic(vary(timeline)))
    : planVariation({ ...options, scale: (options.scale ?? 1) * growth }, vary);

export const planMoreTraffic: Planner = (options) => planGrowth(options, (timeline) => timeline);

export const planMovedPeak: Planner = (options) =>
  planGrowth(options, (timeline) => movePeak(prolongSpikes(timeline)));

/** A spike is shorter than auto scaling's metric period, and far above the traffic that follows. */
const spike = { maxSeconds: 60, minRate: 100, minFactor: 10 };

/** Only burst capacity can serve a spike, and a sample does not show how long the next one lasts. */
function prolongSpikes(timeline: Timeline): Timeline {
  const { ends, read, write } = timeline;
  const getRate = (at: number): number => read[at]! + write[at]!;
  const prolonged = Float64Array.from(ends, (end, at) => {
    const seconds = end - (ends[at - 1] ?? 0);
    const isSpike =
      seconds < spike.maxSeconds &&
      getRate(at) >= Math.max(spike.minRate, spike.minFactor * getRate(at + 1));
    return isSpike ? end + Math.min(seconds, (ends[at + 1]! - end) / 2) : end;
  });
  return { ...timeline, ends: prolonged };
}

/** Burst capacity absorbs a peak within five minutes, so shorter data points show what matters. */
const maxPeriodWithPeaks = 300_000_000;

export const canHidePeak = ({ metrics }: PlanOptions): boolean =>
  (metrics?.period ?? 0) > maxPeriodWithPeaks;

/** The fraction of a data point that a hidden peak lasts, such as a job of two hours in a day. */
export const hiddenPeakShare = 1 / 12;

/** Keeps the sum of each data point, and puts half of its requests into a peak at its end. */
export const planHiddenPeak: Planner = (options) =>
  planVariation(options, ({ ends, read, write, gsiReads, indexWrites }) => {
    const split = (values: ArrayLike<number>, before: number, during: number): Float64Array =>
      Float64Array.from(
        { length: 2 * ends.length },
        (_, at) => values[at >> 1]! * (at % 2 === 0 ? before : during),
      );
    const addPeak = (rates: ArrayLike<number>) => split(rates, 0.5, 0.5 + 0.5 / hiddenPeakShare);
    return {
      ends: split(ends, 1, 1).map((end, at) =>
        at % 2 === 0 ? end - hiddenPeakShare * (end - (ends[(at >> 1) - 1] ?? 0)) : end,
      ),
      read: addPeak(read),
      write: addPeak(write),
      ...(gsiReads && { gsiReads: gsiReads.map((rates) => rates && addPeak(rates)) }),
      ...(indexWrites && {
        indexWrites: indexWrites.map((one) => one && { ...one, units: split(one.units, 1, 1) }),
      }),
    };
  });

/**
 * Returns the same requests with the peak at the time that is hardest for auto scaling. The
 * workload, which repeats, starts with its quietest hours, so the table has not scaled up yet. The
 * part of the peak that rises above the traffic around it is moved into those hours. Reads and
 * writes scale separately, so each has its own peak.
 */
export function movePeak(timeline: Timeline): Timeline {
  const { ends, read, write, readSize, writeSize, gsiReads, indexWrites, tenantRates } = timeline;
  const [reads, writes] = [planMove(ends, read), planMove(ends, write)];
  const queries = gsiReads?.map((rates) => rates && planMove(ends, rates));
  const length = ends[ends.length - 1]!;
  const times = [reads, writes, ...(queries ?? [])]
    .flatMap((move) => move?.boundaries ?? [])
    .map((time) => Math.round(time * 1e3) / 1e3);
  const moved = Float64Array.from([...times.filter((time) => time > 0 && time < length), length])
    .sort((one, other) => one - other)
    .filter((time, index, all) => time !== all[index - 1]);
  const sample = (valueAt: (time: number) => number): Float64Array =>
    moved.map((end, index) => valueAt((end + (moved[index - 1] ?? 0)) / 2));
  const rotate = (sizes: ArrayLike<number>, { start }: PeakMove): Float64Array =>
    sample((time) => sizes[findSegment(ends, time + start)]!);
  return {
    ends: moved,
    read: sample(reads.rateAt),
    write: sample(writes.rateAt),
    ...(readSize && { readSize: rotate(readSize, reads) }),
    ...(writeSize && { writeSize: rotate(writeSize, writes) }),
    ...(tenantRates && {
      tenantRates: tenantRates.map((rates) => ({
        read: rotate(rates.read, reads),
        write: rotate(rates.write, writes),
      })),
    }),
    ...(queries && { gsiReads: queries.map((move) => move && sample(move.rateAt)) }),
    ...(indexWrites && {
      indexWrites: indexWrites.map((one) => one && { ...one, units: rotate(one.units, writes) }),
    }),
  };
}

interface PeakMove {
  /** The time of the original workload at which the new one starts. */
  readonly start: number;
  /** The times at which the new rate can change. */
  readonly boundaries: readonly number[];
  readonly rateAt: (time: number) => number;
}

/** A longer peak is part of the daily cycle, and not a job that could run at another time. */
const maxPeakSeconds = 6 * 3_600;

function planMove(ends: ArrayLike<number>, rates: ArrayLike<number>): PeakMove {
  const length = ends[ends.length - 1]!;
  const wrap = (time: number): number => (time + length) % length;
  const originalAt = (time: number): number => rates[findSegment(ends, time)]!;
  const peakWidth = Math.min(maxPeakSeconds, length / 4);
  const start = findQuietestStart(ends, rates, peakWidth);
  const peakStart = wrap(findPeakTime(ends, rates) - peakWidth / 2);
  const baseRate = Math.max(originalAt(peakStart), originalAt(peakStart + peakWidth));
  const originalEnds = Array.from(ends);
  return {
    start,
    boundaries: [
      ...originalEnds.map((end) => wrap(end - start)),
      ...originalEnds.map((end) => wrap(end - peakStart)).filter((time) => time < peakWidth),
    ],
    rateAt(time) {
      const rate = originalAt(time + start);
      const rateWithoutPeak =
        wrap(time + start - peakStart) < peakWidth ? Math.min(rate, baseRate) : rate;
      return time < peakWidth
        ? rateWithoutPeak + Math.max(0, originalAt(peakStart + time) - baseRate)
        : rateWithoutPeak;
    },
  };
}

/** Returns the middle of the first period with the highest rate. */
function findPeakTime(ends: ArrayLike<number>, rates: ArrayLike<number>): number {
  const peak = findMax(rates);
  let first = 0;
  while (rates[first]! < peak) first += 1;
  let last = first;
  while (rates[last + 1] === peak) last += 1;
  return ((ends[first - 1] ?? 0) + ends[last]!) / 2;
}

/** Returns the start of the segment from which the next `peakWidth` seconds have the fewest requests. */
function findQuietestStart(
  ends: ArrayLike<number>,
  rates: ArrayLike<number>,
  peakWidth: number,
): number {
  const length = ends[ends.length - 1]!;
  const totals = new Float64Array(ends.length + 1);
  for (let index = 0; index < ends.length; index += 1) {
    totals[index + 1] = totals[index]! + rates[index]! * (ends[index]! - (ends[index - 1] ?? 0));
  }
  const countUntil = (time: number): number => {
    const index = findSegment(ends, time);
    const inSegment = rates[index]! * ((time % length) - (ends[index - 1] ?? 0));
    return (time >= length ? totals[ends.length]! : 0) + totals[index]! + inSegment;
  };
  let [quietest, fewest] = [0, Number.POSITIVE_INFINITY];
  for (let index = 0; index < ends.length; index += 1) {
    const start = ends[index - 1] ?? 0;
    const count = countUntil(start + peakWidth) - totals[index]!;
    if (count < fewest) [quietest, fewest] = [start, count];
  }
  return quietest;
}

/** Returns the segment that contains `time`, in a workload that repeats. */
function findSegment(ends: ArrayLike<number>, time: number): number {
  const within = time % ends[ends.length - 1]!;
  let [low, high] = [0, ends.length - 1];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (ends[middle]! > within) high = middle;
    else low = middle + 1;
  }
  return low;
}
