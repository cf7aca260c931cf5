import * as fc from "fast-check";
import { type FaultSpec, getFaultEnd } from "../../sim/faults/schedule.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { type Duration, ms } from "../../sim/kernel/time.ts";
import { validateOptions } from "../../sim/parts/settings/options.ts";
import type { Arbitrary } from "./arbitrary.ts";
import { faultDurations } from "./draw-fault.ts";
import { drawSchedule, type ScheduleOptions } from "./fault-schedule.ts";
import { scheduleKeys } from "./schedule-keys.ts";

/**
 * A fast-check arbitrary for the schedules of `drawSchedule`. A failing schedule shrinks by
 * dropping faults and shortening the others down to the minimum for their kind, so it still
 * satisfies the safety rules in `fault-atlas.ts`. Some faults are already shortened before
 * shrinking starts.
 */
export function faultSchedules(
  options: Omit<ScheduleOptions, "random" | "traffic">,
): Arbitrary<FaultSpec[]> {
  validateOptions("faultSchedules", options, {
    ...scheduleKeys,
    machines: true,
    zones: true,
    duration: true,
    planned: true,
  });
  return fc
    .noShrink(fc.nat())
    .map((seed) => drawSchedule({ ...options, random: createStreams(seed)("fault schedule") }))
    .chain((schedule) =>
      fc
        .tuple(...schedule.map(() => fc.integer({ min: 0, max: 2 * fullShare })))
        .map((shares) => schedule.flatMap((spec, index) => shortenFault(spec, shares[index]!))),
    );
}

/**
 * The share at which a fault keeps its full length. Shares are drawn up to twice this value, so
 * about half of the faults start at full length.
 */
const fullShare = 500;

/**
 * Shortens a fault to `share` / 500 of the way from its minimum to its drawn length. A share of 0
 * removes it, and 500 or more leaves it unchanged.
 */
function shortenFault(spec: FaultSpec, share: number): FaultSpec[] {
  if (share === 0) return [];
  if (share >= fullShare || !("until" in spec)) return [spec];
  const length = getFaultEnd(spec) - spec.from;
  const min = Math.min(length, faultDurations[spec.kind].min);
  const scaledLength = min + ms(Math.floor(((length - min) * share) / fullShare / 1_000));
  return [{ ...spec, until: (spec.from + scaledLength) as Duration }];
}
