/**
 * A sliding window of consumed units, which a storage node uses to find partitions that need to be
 * split or moved (Elhemali et al., ATC '22, §4.3 and §4.4).
 *
 * It stores the cumulative total for each second that had consumption, so any mean is one
 * subtraction and a rarely used partition takes little memory. Units are counted in whole
 * thousandths. Reads do not modify the window. If the clock is set back, the window's time stands
 * still for that step and then continues.
 */

import { InvariantViolation } from "../../../kernel/assert.ts";
import { between, type Duration, type LocalTime, seconds, us } from "../../../kernel/time.ts";

export interface WindowSettings {
  /** The window length in whole seconds. Seconds before the window was created count as 0. */
  readonly length: number;
  /** The rate, in units per second, with which `getTimeAboveThreshold` compares the mean. */
  readonly threshold: number;
}

export interface ThroughputWindow {
  readonly length: number;
  readonly threshold: number;
  /** The completed seconds that had consumption, oldest first. Expired seconds are removed. */
  readonly busy: number[];
  /** The cumulative thousandths of units at the end of each of those seconds. */
  readonly totals: number[];
  /** The cumulative thousandths of units so far. */
  consumed: number;
  /** The current second, on the window's own clock. */
  second: number;
  /** The second since whose start the mean has been above the threshold. */
  aboveSince: number | undefined;
  /** The machine's clock at the last update. */
  at: LocalTime;
  /** The offset from the machine's clock to the window's monotonic clock. */
  ahead: Duration;
}

const oneSecond = seconds(1);
const thousandthsPerUnit = 1_000;

export function throughputWindow(settings: WindowSettings, at: LocalTime): ThroughputWindow {
  const { length, threshold } = settings;
  if (!Number.isInteger(length) || length < 1) {
    throw new InvariantViolation(
      `expected a window length of at least 1 whole second, got ${length}`,
    );
  }
  return {
    length,
    threshold,
    busy: [],
    totals: [],
    consumed: 0,
    second: Math.floor(at / oneSecond),
    aboveSince: undefined,
    at,
    ahead: us(0),
  };
}

export function consume(window: ThroughputWindow, units: number, at: LocalTime): void {
  if (at < window.at) window.ahead = us(window.ahead + window.at - at);
  window.at = at;
  const currentSecond = Math.floor(toWindowTime(window, at) / oneSecond);
  if (currentSecond > window.second) closeSecondsBefore(window, currentSecond);
  window.consumed += Math.round(units * thousandthsPerUnit);
}

/**
 * Returns the mean units per second over the last `length` completed seconds before `at`. `length`
 * defaults to the window's length and cannot exceed it.
 */
export function meanOver(window: ThroughputWindow, at: LocalTime, length = window.length): number {
  if (length > window.length) {
    throw new InvariantViolation(
      `cannot average over ${length} seconds: the window holds only ${window.length}`,
    );
  }
  return meanUntil(window, Math.floor(toWindowTime(window, at) / oneSecond) - 1, length);
}

/** Returns how long the mean has been above the threshold, or 0 if it is not above it. */
export function getTimeAboveThreshold(window: ThroughputWindow, at: LocalTime): Duration {
  if (meanOver(window, at) <= window.threshold) return us(0);
  // If `aboveSince` is not set, the mean crossed the threshold when the last updated second ended.
  // It cannot have crossed later, because the mean only falls without consumption.
  const since = window.aboveSince ?? window.second + 1;
  return us(toWindowTime(window, at) - since * oneSecond);
}

/** Returns true if the window holds no consumption, including in the current second. */
export const isWindowEmpty = (window: ThroughputWindow, at: LocalTime): boolean =>
  window.consumed === 0 || between(window.at, at) > (window.length + 1) * oneSecond;

const toWindowTime = (window: ThroughputWindow, at: LocalTime): number =>
  Math.max(at, window.at) + window.ahead;

/** Closes all seconds before `currentSecond`: the open one and any idle ones after it. */
function closeSecondsBefore(window: ThroughputWindow, currentSecond: number): void {
  const { busy: activeSeconds, totals, length, threshold, second: ended, consumed } = window;
  if (consumed > (totals.at(-1) ?? 0)) {
    activeSeconds.push(ended);
    totals.push(consumed);
  }
  window.second = currentSecond;
  if (meanUntil(window, ended, length) > threshold) window.aboveSince ??= ended + 1;
  else window.aboveSince = undefined;
  // Also check the end of the idle seconds. The mean only falls during them, so one check is
  // enough.
  if (meanUntil(window, currentSecond - 1, length) <= threshold) window.aboveSince = undefined;
  // Keep the last entry before the window's start, because it is the baseline for all means.
  while (activeSeconds.length > 1 && activeSeconds[1]! < currentSecond - length) {
    activeSeconds.shift();
    totals.shift();
  }
}

/** Returns the mean over the `length` seconds up to and including `lastSecond`. */
const meanUntil = (window: ThroughputWindow, lastSecond: number, length: number): number =>
  (getTotalThrough(window, lastSecond) - getTotalThrough(window, lastSecond - length)) /
  thousandthsPerUnit /
  length;

function getTotalThrough(
  { busy: activeSeconds, totals, second, consumed }: ThroughputWindow,
  lastSecond: number,
): number {
  if (lastSecond >= second) return consumed;
  // The seconds are distinct, so the entry is at most this far from the first.
  let index = Math.min(activeSeconds.length - 1, lastSecond - (activeSeconds[0] ?? 0));
  while (index >= 0 && activeSeconds[index]! > lastSecond) index -= 1;
  return index < 0 ? 0 : totals[index]!;
}
