/**
 * The adaptive retry mode of the AWS SDKs: from its first throttling error on a client sends no faster than the
 * store has lately served it, first tries included. The rate falls by three tenths with each such error, and grows
 * again along a cubic curve (AWS SDKs and tools reference, retry behaviour; the figures are those of the SDKs' code).
 */

import { exp, ln } from "../kernel/random/exact-math.ts";
import { type Duration, type LocalTime, seconds, toSeconds } from "../kernel/time.ts";

/** What a client knows of its rate: times in seconds, rates in requests a second. Plain data. */
export interface SendingRate {
  /** Nothing is held back before the first throttling error. */
  holds: boolean;
  /** Requests that may be sent at once. */
  tokens: number;
  filledAt: number;
  fill: number;
  /** The rate at the latest throttling error, and when that was. */
  best: number;
  throttledAt: number;
  /** How fast requests end, smoothed; and those since `countedFrom`. */
  measured: number;
  counted: number;
  countedFrom: number;
}

/** Share of the rate that is left after a throttling error. */
const left = 0.7;
const steepness = 0.4;
const smoothing = 0.8;
const least = 0.5;

const freshRate = (now: number): SendingRate => ({
  holds: false,
  tokens: 0,
  filledAt: now,
  fill: least,
  best: 0,
  throttledAt: now,
  measured: 0,
  counted: 0,
  countedFrom: Math.floor(now),
});

/** An attempt has ended. Gives the rate as it is from now on. */
export function adapt(
  known: SendingRate | undefined,
  isThrottled: boolean,
  at: LocalTime,
): SendingRate {
  const now = toSeconds(at);
  const rate = known ?? freshRate(now);
  measure(rate, now);
  let next: number;
  if (isThrottled) {
    rate.best = rate.holds ? Math.min(rate.measured, rate.fill) : rate.measured;
    rate.throttledAt = now;
    rate.holds = true;
    next = rate.best * left;
  } else {
    const since = now - rate.throttledAt - timeToBest(rate);
    next = steepness * since * since * since + rate.best;
  }
  refill(rate, now);
  rate.fill = Math.max(Math.min(next, 2 * rate.measured), least);
  rate.tokens = Math.min(rate.tokens, Math.max(rate.fill, 1));
  return rate;
}

/** Takes one request's token; or says how long it will be until there is one. */
export function takeToken(rate: SendingRate | undefined, at: LocalTime): Duration | undefined {
  if (rate === undefined || !rate.holds) return undefined;
  refill(rate, toSeconds(at));
  if (rate.tokens < 1) {
    return Math.max(1, Math.ceil(((1 - rate.tokens) / rate.fill) * seconds(1))) as Duration;
  }
  rate.tokens -= 1;
  return undefined;
}

/** Twice a second. */
function measure(rate: SendingRate, now: number): void {
  const slot = Math.floor(now * 2) / 2;
  rate.counted += 1;
  if (slot <= rate.countedFrom) return;
  const current = rate.counted / (slot - rate.countedFrom);
  rate.measured = current * smoothing + rate.measured * (1 - smoothing);
  rate.counted = 0;
  rate.countedFrom = slot;
}

/** Until the curve is back at the rate at which it was throttled. */
function timeToBest({ best }: SendingRate): number {
  return best === 0 ? 0 : exp(ln((best * (1 - left)) / steepness) / 3);
}

function refill(rate: SendingRate, now: number): void {
  const more = (now - rate.filledAt) * rate.fill;
  rate.tokens = Math.min(Math.max(rate.fill, 1), rate.tokens + more);
  rate.filledAt = now;
}
