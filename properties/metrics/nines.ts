/** The share of the workload's duration without a write outage, in nines: 99.9% is 3. */

import type { Outages } from "../../sim/client/outage.ts";
import { ln } from "../../sim/kernel/random/exact-math.ts";
import type { Measure } from "../results/measure.ts";
import { withBounds } from "./bounds.ts";

export function measureNines(sides: readonly Outages[], duration: number): Measure {
  const toNines = (periods: readonly { from: number; until: number }[]): number => {
    let [downtime, countedUntil] = [0, 0];
    for (const { from, until } of periods.toSorted((one, other) => one.from - other.from)) {
      downtime += Math.max(0, until - Math.max(from, countedUntil));
      countedUntil = Math.max(countedUntil, until);
    }
    // The clock cannot show less than 1 µs of downtime.
    return ln(duration / Math.max(1, downtime)) / ln(10);
  };
  const stalls = sides.flatMap((side) => side.stalls).filter(({ troubled }) => troubled.length > 0);
  const extents = sides.flatMap((side) => side.troubles).map(({ extent }) => extent);
  const value = toNines(stalls);
  const isOpen = sides.some(({ upper }) => !Number.isFinite(upper));
  return withBounds(
    { value, unit: "nines" },
    {
      lower: isOpen ? 0 : toNines([...stalls, ...extents, ...sides[0]!.unobserved]),
      upper: stalls.length > 0 ? value : Number.POSITIVE_INFINITY,
    },
  );
}
