/** The storage machine's disk, and the network of a region: figures that AWS has not published. */

import { type Distribution, lognormal } from "../../kernel/random/distribution.ts";
import { ms } from "../../kernel/time.ts";
import { region } from "../../parts/region.ts";

export { region };

/**
 * A disk with power-loss protection. Assumptions: a flushed append takes 0.1 ms in the median and
 * 0.8 ms at p99, a page of the B-tree 0.15 ms and 1.5 ms; 500 MB/s written.
 */
export const storageDisk = {
  flush: lognormal({ median: ms(0.1), p99: ms(0.8) }),
  read: lognormal({ median: ms(0.15), p99: ms(1.5) }),
  diskBandwidth: 500_000_000,
};

/**
 * One-way delays between Regions: half of usual round trips over public backbones. Assumptions; near
 * ones are 75 ms apart there and back (both shores of the North Atlantic), far ones 210 ms (Europe or
 * America and the east of Asia).
 */
export const betweenRegions = {
  near: lognormal({ median: ms(37.5), p99: ms(45) }),
  far: lognormal({ median: ms(105), p99: ms(120) }),
} as const;

type Regions = Readonly<Record<string, readonly string[]>>;

/** A topology of Regions, by their zones, with a storage node in each of these. */
export const overRegions = (
  regions: Regions,
  delayOf: (one: string, other: string) => Distribution = () => betweenRegions.near,
) => ({
  zones: Object.values(regions)
    .flat()
    .map((name) => ({ name, machines: 1 })),
  ...region,
  pairs: apart(regions, delayOf),
});

/** The delays between the zones of Regions, both ways. */
function apart(
  regions: Regions,
  delayOf: (one: string, other: string) => Distribution,
): Readonly<Record<string, Distribution>> {
  const pairs: Record<string, Distribution> = {};
  for (const [one, zones] of Object.entries(regions)) {
    for (const [other, others] of Object.entries(regions)) {
      if (one === other) continue;
      for (const from of zones)
        for (const to of others) pairs[`${from}>${to}`] = delayOf(one, other);
    }
  }
  return pairs;
}
