import type { Duration } from "../kernel/time.ts";
import { type FaultSpec, getFaultEnd } from "./schedule.ts";

/** Returns the time at which the last fault ends, or 0 for an empty schedule. */
export const healedAt = (schedule: readonly FaultSpec[]): Duration =>
  schedule.reduce((latest, spec) => Math.max(latest, getFaultEnd(spec)), 0) as Duration;
