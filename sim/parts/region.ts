/** The network within a Region, the same for all systems. */

import { lognormal } from "../kernel/random/distribution.ts";
import { ms } from "../kernel/time.ts";

/**
 * One-way delays: half of the round trips measured between machines of one zone (median 0.25 ms,
 * p99 0.6 ms) and of two zones (0.8 ms, 1.6 ms) in public clouds; 1.25 GB/s a link (10 Gbit/s).
 */
export const region = {
  withinZone: lognormal({ median: ms(0.125), p99: ms(0.3) }),
  acrossZones: lognormal({ median: ms(0.4), p99: ms(0.8) }),
  bandwidth: 1_250_000_000,
};
