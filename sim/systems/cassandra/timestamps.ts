/** A source of write timestamps, with the skew typical of network-synchronized clocks. */

import type { Effects } from "../../kernel/role.ts";
import type { LocalTime } from "../../kernel/time.ts";
import type { Config } from "./settings.ts";

export interface TimestampClock {
  /** The clock's error in µs. */
  readonly error: number;
  /** The last timestamp issued, which keeps timestamps unique. */
  last: number;
}

export const createTimestampClock = (
  { clockError }: Pick<Config, "clockError">,
  effects: Pick<Effects<never, never>, "pick">,
): TimestampClock => ({
  error: clockError === 0 ? 0 : effects.pick(2 * clockError + 1) - clockError,
  last: Number.NEGATIVE_INFINITY,
});

/** Returns a strictly increasing timestamp, even if the clock goes back. */
export function nextTimestamp(clock: TimestampClock, at: LocalTime): number {
  clock.last = Math.max(at + clock.error, clock.last + 1);
  return clock.last;
}
