/**
 * The checker's own previous peak of an on-demand table: the highest mean consumption over
 * `onDemandPeakWindow` whole seconds, which takes effect `onDemandScalingDelay` after the old peak was
 * first exceeded.
 */

import type { AdmissionConfig } from "../../../../sim/systems/dynamodb/admission/settings.ts";

export interface PeakTracker {
  peak: number;
  /** The consumed units in each second, on a clock that ignores backward steps. */
  readonly consumed: Map<number, number>;
  monotonicClock: number;
  updatedAt: number;
  /** A higher peak that has not taken effect yet. */
  pending: { readonly peak: number; readonly exceededAt: number } | undefined;
}

export const createPeakTracker = (peak: number, at: number): PeakTracker => ({
  peak,
  consumed: new Map(),
  monotonicClock: at,
  updatedAt: at,
  pending: undefined,
});

/** Records consumption and returns the peak in effect. A router may know of a higher peak. */
export function trackPeak(
  tracker: PeakTracker,
  reportedPeak: number,
  units: number,
  at: number,
  { onDemandPeakWindow, onDemandScalingDelay }: AdmissionConfig,
): number {
  const { consumed, pending } = tracker;
  tracker.peak = Math.max(tracker.peak, reportedPeak);
  tracker.monotonicClock += Math.max(0, at - tracker.updatedAt);
  tracker.updatedAt = at;
  const second = Math.floor(tracker.monotonicClock / 1_000_000);
  consumed.set(second, (consumed.get(second) ?? 0) + units);
  let sum = 0;
  for (let past = 1; past <= onDemandPeakWindow; past += 1) sum += consumed.get(second - past) ?? 0;
  const peak = Math.max(sum / onDemandPeakWindow, pending?.peak ?? 0);
  if (pending !== undefined && at - pending.exceededAt >= onDemandScalingDelay) {
    tracker.peak = Math.max(tracker.peak, peak);
    tracker.pending = undefined;
  } else if (pending !== undefined || peak > tracker.peak) {
    tracker.pending = { peak, exceededAt: pending?.exceededAt ?? at };
  }
  return tracker.peak;
}
