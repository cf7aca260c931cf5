/** The network model within an AWS Region, shared by all simulated systems. */

import { lognormal } from "../kernel/random/distribution.ts";
import { ms } from "../kernel/time.ts";

/**
 * One-way delays are half of the round-trip times measured in public clouds within a zone (median
 * 0.25 ms, p99 0.6 ms) and between zones (0.8 ms, 1.6 ms). Each link carries 1.25 GB/s (10 Gbit/s).
 */
export const region = {
  withinZone: lognormal({ median: ms(0.125), p99: ms(0.3) }),
  acrossZones: lognormal({ median: ms(0.4), p99: ms(0.8) }),
  bandwidth: 1_250_000_000,
};

/** The time that a disk takes to flush a write, on the machines of a user's protocol. */
export const defaultFlushTime = lognormal({ median: ms(0.5), p99: ms(3) });
