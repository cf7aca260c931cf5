/** Schedules a client's next request, using delays drawn from the role's random picks. */

import type { Duration, LocalTime } from "../kernel/time.ts";
import type { ClientEffects, ClientState } from "./client-state.ts";
import { drawArrivalGap, drawThinkTime, type OpenArrivals, rateAt } from "./workload/arrivals.ts";

/** The source of all workload randomness: uniform integers in [0, 2^32). */
export const createRandomSource = (effects: ClientEffects) => (): number =>
  effects.pick(0x1_0000_0000);

/**
 * Open loop: schedules the next request regardless of responses. If the rate changes first, the
 * delay is redrawn at that point, which is valid because Poisson arrivals are memoryless.
 */
export function scheduleNextArrival(
  arrivals: OpenArrivals,
  state: ClientState,
  at: LocalTime,
  effects: ClientEffects,
): void {
  const { perSecond, until } = rateAt(arrivals, at);
  const gap =
    perSecond > 0
      ? drawArrivalGap(arrivals, perSecond, state.setup.peers, createRandomSource(effects))
      : 0;
  const untilRateChange = (until - at) as Duration;
  if (perSecond > 0 && gap < untilRateChange)
    return effects.setTimer("arrival", gap as Duration, gap as Duration);
  if (until < Number.POSITIVE_INFINITY) effects.setTimer("rate", untilRateChange, untilRateChange);
}

/** Closed loop: schedules the worker's next request after its think time. */
export function scheduleThinkTime(
  state: ClientState,
  worker: number,
  effects: ClientEffects,
): void {
  const { workload } = state.setup;
  if (workload.arrivals.kind !== "closed") return;
  const wait = drawThinkTime(workload.arrivals, createRandomSource(effects));
  effects.setTimer(`think-${worker}`, wait, wait);
}
