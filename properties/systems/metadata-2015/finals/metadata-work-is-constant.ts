import { at, type Duration, seconds, toSeconds } from "../../../../sim/kernel/time.ts";
import { counted } from "../../../../sim/parts/text/counted.ts";
import {
  createUnknownFinding,
  defineFinalCheck,
  type FinalCheck,
} from "../../../contracts/property.ts";
import {
  computeOfferedLoad,
  formatWholePercent,
  getMetadataFleet,
  isFinding,
  listIntervals,
  toSecondRange,
} from "./fleet-metrics.ts";

/**
 * The allowed deviation from the mean load, as a fraction. A membership push can fall on either
 * side of an interval boundary, which changes the load by about 1%.
 */
const tolerance = 0.05;

/**
 * Checks that the load on the metadata service is the same in every interval of length `stretch` up
 * to `until`, whatever happens to the storage servers. `stretch` must be a whole number of seconds.
 */
export const metadataWorkIsConstant = (options: {
  readonly stretch: Duration;
  readonly until: Duration;
}): FinalCheck =>
  defineFinalCheck({
    name: "metadata-work-is-constant",
    label: "metadata load is constant",
    aspect: "other",
    violation: "the metadata load varied",
    statement: `The load on the metadata service is the same in every ${toSeconds(options.stretch)} s interval.`,
    source: "claim O3; ATC '22, §6.6 (constant work)",

    check(world) {
      const fleet = getMetadataFleet(world);
      if (isFinding(fleet)) return fleet;
      const { stretch, until } = options;
      const length = toSeconds(stretch);
      const starts = listIntervals(toSecondRange(seconds(0), until), length);
      const count = starts.length;
      if (until < 2 * stretch || world.now < until)
        return createUnknownFinding("the run is too short to compare intervals");
      const meanLoad = computeOfferedLoad(fleet, toSecondRange(seconds(0), until));
      if (meanLoad === 0) return createUnknownFinding("the metadata service had no load");
      const loads = starts.map((from) => computeOfferedLoad(fleet, { from, until: from + length }));
      const min = loads.reduce((low, load) => Math.min(low, load));
      const max = loads.reduce((high, load) => Math.max(high, load));
      const reason = `the load was between ${formatWholePercent(min)} and ${formatWholePercent(max)} of capacity in ${counted(count, "interval")}`;
      const outlier = loads.findIndex((load) => Math.abs(load - meanLoad) > meanLoad * tolerance);
      if (outlier === -1) return { verdict: "holds", checked: count, reason };
      return { verdict: "broken", checked: count, reason, at: at(seconds(starts[outlier]!)) };
    },
  });
