import * as fc from "fast-check";
import type { Arbitrary } from "../../../properties/generators/arbitrary.ts";
import { type Distribution, lognormal } from "../../../sim/kernel/random/distribution.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { validateOptions } from "../../../sim/parts/settings/options.ts";
import type { Topology } from "../scenario.ts";

export interface TopologyOptions {
  /** Defaults to a, b and c, because a replication group has a replica in each of three zones. */
  readonly zones?: readonly string[];
  /** Storage machines per zone. Default 1. */
  readonly machines?: number;
  /** Maximum clients per zone. There is always at least one client in total. Default 2. */
  readonly clients?: number;
  /** Upper bound of the median delay between zones, in ms. The lower bound is 0.2. Default 5. */
  readonly apart?: number;
}

/**
 * Generates zones with machines, clients and varying network delays. The minimal topology has the
 * shortest delays and one client, in the first zone.
 */
export function topologies(options: TopologyOptions = {}): Arbitrary<Topology> {
  validateOptions("topologies", options, {
    zones: true,
    machines: true,
    clients: true,
    apart: true,
  });
  const { zones = ["a", "b", "c"], machines = 1, clients = 2, apart = 5 } = options;
  return fc
    .record({
      clients: fc.tuple(...zones.map(() => fc.nat(clients))),
      within: fc.integer({ min: 1, max: 5 }),
      across: fc.integer({ min: 2, max: Math.max(2, Math.round(apart * 10)) }),
    })
    .map(({ clients: counts, within, across }) => {
      const hasNoClients = counts.every((count) => count === 0);
      return {
        zones: zones.map((name, index) => ({
          name,
          machines,
          clients: hasNoClients && index === 0 ? 1 : counts[index]!,
        })),
        withinZone: createDelay(within),
        acrossZones: createDelay(across),
        // 10 Gbit/s, in bytes per second.
        bandwidth: 1_250_000_000,
      };
    });
}

/**
 * Creates a one-way message delay with the given median, in tenths of a ms. The p99 is twice the
 * median.
 */
const createDelay = (tenths: number): Distribution =>
  lognormal({ median: ms(tenths / 10), p99: ms(tenths / 5) });
