/**
 * The quota on throughput decreases (developer guide, quotas; the text of LimitExceededException):
 * four per day at any time, and then one per hour, for up to 27 per day.
 */

import { type Duration, minutes } from "../../../kernel/time.ts";

/** A table's decrease history. Times are measured from midnight UTC. */
export interface Decreases {
  /** The number of decreases on the day of the last one. */
  readonly count: number;
  readonly last: Duration;
}

const unrestrictedPerDay = 4;
const hour = minutes(60);
const day = minutes(24 * 60);

const getDay = (at: Duration): number => Math.floor(at / day);

export const decreasesToday = (history: Decreases | undefined, at: Duration): number =>
  history !== undefined && getDay(history.last) === getDay(at) ? history.count : 0;

/** Returns the earliest time at which the next decrease is accepted. */
export function getNextDecreaseTime(history: Decreases | undefined, at: Duration): Duration {
  if (history === undefined || decreasesToday(history, at) < unrestrictedPerDay) return at;
  const midnight = (getDay(at) + 1) * day;
  return Math.min(history.last + hour, midnight) as Duration;
}

export const recordDecrease = (history: Decreases | undefined, at: Duration): Decreases => ({
  count: decreasesToday(history, at) + 1,
  last: at,
});
