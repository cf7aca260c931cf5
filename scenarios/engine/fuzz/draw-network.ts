import { pick } from "../../../properties/generators/draw.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { ms } from "../../../sim/kernel/time.ts";
import type { Topology } from "../scenario.ts";

const withinZone = lognormal({ median: ms(0.25), p99: ms(1) });

const acrossZones = [
  lognormal({ median: ms(0.5), p99: ms(1.5) }),
  lognormal({ median: ms(1), p99: ms(8) }),
  lognormal({ median: ms(3), p99: ms(10) }),
];

/** Draws link delays. Slower and more variable links make more requests overlap. */
export const drawNetwork = (random: RandomStream): Omit<Topology, "zones"> => ({
  withinZone,
  acrossZones: pick(random, acrossZones),
});
