import { at, type Duration, seconds, toSeconds } from "../../../../sim/kernel/time.ts";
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

/** Load is averaged over intervals of this many seconds, to smooth out individual requests. */
const interval = 10;

/**
 * Checks that the offered load on the metadata service falls below its capacity no later than
 * `within` after the disruption ends, and stays there up to `until`. Otherwise the overload is
 * self-sustaining, which is a metastable failure.
 */
export const metadataOverloadEnds = (options: {
  readonly disruption: { readonly from: Duration; readonly until: Duration };
  readonly within: Duration;
  readonly until: Duration;
}): FinalCheck =>
  defineFinalCheck({
    name: "metadata-overload-ends",
    label: "metadata overload ends",
    aspect: "other",
    violation: "the metadata service stayed overloaded",
    statement: `From ${toSeconds(options.within)} s after the disruption, the load on the metadata service is below its capacity.`,
    source: "claim O3; Bronson et al., HotOS '21 (metastable failures)",

    check(world) {
      const fleet = getMetadataFleet(world);
      if (isFinding(fleet)) return fleet;
      const { disruption, within, until } = options;
      const checkedRange = toSecondRange((disruption.until + within) as Duration, until);
      if (checkedRange.from + interval > checkedRange.until || world.now < until)
        return createUnknownFinding("the run is too short to check recovery");
      const loadBefore = computeOfferedLoad(fleet, toSecondRange(seconds(0), disruption.from));
      if (loadBefore >= 1)
        return createUnknownFinding(
          `the load was already ${formatWholePercent(loadBefore)} of capacity before the disruption`,
        );
      const loads = listIntervals(checkedRange, interval).map((from) => ({
        from,
        load: computeOfferedLoad(fleet, { from, until: from + interval }),
      }));
      const peak = loads.reduce((worst, one) => (one.load > worst.load ? one : worst));
      const checked = loads.length;
      const reason = `the load was ${formatWholePercent(loadBefore)} of capacity before the disruption, and at most ${formatWholePercent(peak.load)} from ${checkedRange.from} s on`;
      const overloaded = loads.find(({ load }) => load >= 1);
      if (overloaded === undefined) return { verdict: "holds", checked, reason };
      return { verdict: "broken", checked, reason, at: at(seconds(overloaded.from)) };
    },
  });
