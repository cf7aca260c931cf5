/** Assumed disk and network characteristics, which AWS has not published. */

import { type Distribution, lognormal } from "../../kernel/random/distribution.ts";
import { ms } from "../../kernel/time.ts";
import { region } from "../../parts/region.ts";

export { region };

/**
 * A disk with power-loss protection. Assumptions: a flushed append takes 0.1 ms at the median and
 * 0.8 ms at p99, a B-tree page read takes 0.15 ms and 1.5 ms, and write bandwidth is 500 MB/s.
 */
export const storageDisk = {
  flush: lognormal({ median: ms(0.1), p99: ms(0.8) }),
  read: lognormal({ median: ms(0.15), p99: ms(1.5) }),
  diskBandwidth: 500_000_000,
};

/**
 * Assumed one-way delays between Regions, set to half of typical round trips over public backbones:
 * 75 ms for near Regions (across the North Atlantic) and 210 ms for far ones (Europe or America to
 * East Asia).
 */
export const betweenRegions = {
  near: lognormal({ median: ms(37.5), p99: ms(45) }),
  far: lognormal({ median: ms(105), p99: ms(120) }),
} as const;

type Regions = Readonly<Record<string, readonly string[]>>;

/** Creates a multi-Region topology from each Region's zones, with one storage node per zone. */
export const createMultiRegionTopology = (
  regions: Regions,
  getDelay: (one: string, other: string) => Distribution = () => betweenRegions.near,
) => ({
  zones: Object.values(regions)
    .flat()
    .map((name) => ({ name, machines: 1 })),
  ...region,
  pairs: computeInterRegionDelays(regions, getDelay),
});

/** Returns the delay in each direction for every pair of zones in different Regions. */
function computeInterRegionDelays(
  regions: Regions,
  getDelay: (one: string, other: string) => Distribution,
): Readonly<Record<string, Distribution>> {
  const pairs: Record<string, Distribution> = {};
  for (const [one, zones] of Object.entries(regions)) {
    for (const [other, others] of Object.entries(regions)) {
      if (one === other) continue;
      for (const from of zones)
        for (const to of others) pairs[`${from}>${to}`] = getDelay(one, other);
    }
  }
  return pairs;
}
