import { at, type Duration, seconds, toSeconds } from "../../../sim/kernel/time.ts";
import type { FinalProperty } from "../../property.ts";
import {
  computeOfferedLoad,
  createUnknownFinding,
  formatWholePercent,
  getMetadataFleet,
  isFinding,
  listIntervals,
  toSecondRange,
} from "./fleet-metrics.ts";

/** Load is averaged over intervals of this many seconds, to smooth out individual requests. */
const interval = 10;

/**
 * Checks that the offered load on the metadata service is below its capacity again from `within`
 * after the disruption. If it is not, the overload is self-sustaining: a metastable failure.
 */
export const metadataOverloadEnds = (options: {
  readonly disruption: { readonly from: Duration; readonly until: Duration };
  readonly within: Duration;
  readonly until: Duration;
}): FinalProperty => ({
  kind: "final",
  name: "metadata-overload-ends",
  statement: `From ${toSeconds(options.within)} s after the disruption, the load on the metadata service is below its capacity.`,
  source: "claim O3; Bronson et al., HotOS '21 (metastable failures)",

  judge(world) {
    const fleet = getMetadataFleet(world);
    if (isFinding(fleet)) return fleet;
    const { disruption, within, until } = options;
    const begins = toSecondRange((disruption.until + within) as Duration, until);
    if (begins.from + interval > begins.until || world.now < until) {
      return createUnknownFinding("the run is too short to check recovery");
    }
    const before = computeOfferedLoad(fleet, toSecondRange(seconds(0), disruption.from));
    if (before >= 1)
      return createUnknownFinding(
        `the load was already ${formatWholePercent(before)} of capacity before the disruption`,
      );
    const loads = listIntervals(begins, interval).map((from) => ({
      from,
      load: computeOfferedLoad(fleet, { from, until: from + interval }),
    }));
    const peak = loads.reduce((worst, one) => (one.load > worst.load ? one : worst));
    const checked = loads.length;
    const reason = `the load was ${formatWholePercent(before)} of capacity before the disruption, and at most ${formatWholePercent(peak.load)} from ${begins.from} s on`;
    const overloaded = loads.find(({ load }) => load >= 1);
    if (overloaded === undefined) return { verdict: "holds", checked, reason };
    return { verdict: "broken", checked, reason, at: at(seconds(overloaded.from)) };
  },
});
