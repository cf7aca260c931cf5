import { at, type Duration, seconds, toSeconds } from "../../../sim/kernel/time.ts";
import { counted } from "../../../sim/parts/counted.ts";
import type { FinalProperty } from "../../property.ts";
import {
  fleetOf,
  isFinding,
  listIntervals,
  offeredLoad,
  percent,
  unknown,
  wholeSeconds,
} from "./metadata-figures.ts";

/** A push more or less at the bounds of an interval, one in a hundred or so. */
const tolerance = 0.05;

/**
 * The load on the metadata service is the same in every interval of `stretch` up to `until`, whatever
 * happens to the fleet. `stretch` is to be a whole number of seconds.
 */
export const metadataWorkIsConstant = (options: {
  readonly stretch: Duration;
  readonly until: Duration;
}): FinalProperty => ({
  kind: "final",
  name: "metadata-work-is-constant",
  statement: `In every ${toSeconds(options.stretch)} s the metadata service is asked for the same work.`,
  source: "claim O3; ATC '22, §6.6 (constant work)",

  judge(world) {
    const fleet = fleetOf(world);
    if (isFinding(fleet)) return fleet;
    const { stretch, until } = options;
    const length = toSeconds(stretch);
    const starts = listIntervals(wholeSeconds(seconds(0), until), length);
    const count = starts.length;
    if (until < 2 * stretch || world.now < until) return unknown("the run ends too early to tell");
    const whole = offeredLoad(fleet, wholeSeconds(seconds(0), until));
    if (whole === 0) return unknown("nothing was asked of the metadata service");
    const loads = starts.map((from) => offeredLoad(fleet, { from, until: from + length }));
    const least = loads.reduce((low, load) => Math.min(low, load));
    const most = loads.reduce((high, load) => Math.max(high, load));
    const reason = `between ${percent(least)} and ${percent(most)} of capacity in ${counted(count, "interval")}`;
    const odd = loads.findIndex((load) => Math.abs(load - whole) > whole * tolerance);
    if (odd === -1) return { verdict: "holds", checked: count, reason };
    return { verdict: "broken", checked: count, reason, at: at(seconds(starts[odd]!)) };
  },
});
