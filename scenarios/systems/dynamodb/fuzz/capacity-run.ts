import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { hotSpot, uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../../sim/client/workload/sort-keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { restart } from "../../../../sim/faults/restart.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { type Duration, ms, seconds } from "../../../../sim/kernel/time.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";
import { drawNetwork } from "../../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../../engine/fuzz/fuzz-scenario.ts";
import type { Tenant } from "../../../engine/scenario.ts";
import { fleet } from "../../dynamodb.ts";

/** Capacity units per second. Items are large, so a few requests per second exceed this. */
const provisioned = 200;

/**
 * Generates a random fuzz scenario with an overloaded table. Token buckets count in seconds, so
 * these runs are long, have few requests and use the default timers. `swarm` configures the random
 * faults.
 */
export const drawCapacityRun: FuzzGenerator = (random) => {
  const duration = seconds(16);
  const settings = drawAdmissionSettings(random);
  // Adaptive capacity acts only on traffic that is skewed across partitions.
  const isSkewed = settings.admission === "adaptive" || oneIn(random, 4);
  const rate = provisioned * pick(random, [0.25, 2.5]);
  const policy = { least: provisioned / 2, most: provisioned * 2 };
  const scaling = settings.admission === "gac" &&
    oneIn(random, 5) && { scaling: { read: policy, write: policy } };
  const capacity = oneIn(random, 8)
    ? ({ mode: "on-demand", peakRead: provisioned, peakWrite: provisioned } as const)
    : ({ mode: "provisioned", read: provisioned, write: provisioned, ...scaling } as const);
  const restartAt = seconds(drawInteger(random, 2, 5));
  const writes = pick(random, [0.15, 0.15, 0.5, 1, 1]);
  return {
    system: fleet({
      ...settings,
      tables: [{ name: "orders", capacity, partitions: isSkewed ? 2 : 1, sorted: true }],
      // Change the capacity in one of four skewed runs and in three of four other runs.
      changes:
        oneIn(random, 4) === isSkewed
          ? [{ table: "orders", at: ms(200), read: rate, write: rate }]
          : [],
    }),
    topology: {
      zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 0 })),
      ...drawNetwork(random),
    },
    // The second tenant claims capacity that the first one has been borrowing.
    tenants: [
      drawTenant(random, 0, writes, seconds(pick(random, [0, 0, 2]))),
      drawTenant(random, 1, writes, seconds(drawInteger(random, 3, 6))),
    ],
    faults: !oneIn(random, 4)
      ? ["a", "b", "c"].map((zone) => restart({ machine: `admission-${zone}`, from: restartAt }))
      : [],
    swarm: { intensity: 0.3 },
    duration,
    finalReads: seconds(3),
  };
};

const drawAdmissionSettings = (random: RandomStream): Partial<Config> => ({
  admission: pick(random, ["gac", "static", "adaptive"] as const),
  partitionReadLimit: provisioned * pick(random, [0.5, 2, 2]),
  partitionWriteLimit: provisioned * pick(random, [1.25, 2, 2]),
  burstSeconds: pick(random, [0, 0, 0, 30]),
  nodeBuckets: oneIn(random, 2),
  nodeReadCapacity: provisioned,
  nodeWriteCapacity: provisioned * 1.5,
  tokenInterval: ms(500),
  tokenExpiry: seconds(1),
  tokenCredit: 2,
  tokenFallback: pick(random, ["last-share", "refuse"] as const),
  tableUpdate: ms(500),
  healthReport: seconds(pick(random, [2, 60, 60])),
  nodeDead: seconds(300),
  consumptionWindow: 2,
  adaptiveInterval: seconds(1),
  adaptiveDecay: pick(random, [0.8, 0.95]),
  onDemandDoubling: seconds(3),
  onDemandPeakWindow: 1,
  scalingPeriod: seconds(1),
  alarmDelay: ms(200),
  splitThreshold: pick(random, [0.1, 0.5]),
  splitAfter: seconds(pick(random, [1, 120])),
  splitWatch: ms(500),
  splitAtLeast: ms(500),
  splitAtMost: seconds(1),
  routeRefresh: "on-miss",
});

const drawTenant = (
  random: RandomStream,
  index: number,
  writes: number,
  from: Duration,
): Tenant => ({
  name: `tenant${index}`,
  zones: { a: 1, b: 1 },
  from,
  workload: openLoop({
    arrivals: poisson({ perSecond: 12 }),
    writes,
    reads: { strong: 0.8 },
    keys: hotSpot({
      share: pick(random, [0.5, 1, 1, 1]),
      of: [`key-${index}`],
      others: uniformKeys({ keys: 4 }),
    }),
    sort: drawnSorts({ of: 4 }),
    valueBytes: pick(random, [25_000, 60_000]),
    table: "orders",
    retries: false,
  }),
});
