import { drawInteger, oneIn, pick } from "../../../../properties/generators/draw.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../../sim/client/workload/workload.ts";
import { clockJump } from "../../../../sim/faults/clock-jump.ts";
import { networkPartition } from "../../../../sim/faults/cut.ts";
import { lognormal } from "../../../../sim/kernel/random/distribution.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../../sim/parts/replication/region.ts";
import type { TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { drawDegradation } from "../../../engine/fuzz/draw-degradation.ts";
import type { FuzzGenerator } from "../../../engine/fuzz/fuzz-scenario.ts";
import { fleet } from "../../dynamodb.ts";
import {
  combineFeatures,
  drawGlobalIndex,
  drawSplits,
  drawStream,
  drawTimeToLive,
  drawTransactions,
} from "./features.ts";
import { drawRollingIsolation, mildFaults } from "./planned-faults.ts";
import { drawRequests } from "./requests.ts";
import { drawClientSettings, drawFleetSettings } from "./settings.ts";

const baseTable: TableSpec = { name: "orders", capacity: { mode: "on-demand" }, partitions: 1 };

/** The network delay between Regions, scaled down like the timers. */
export const regionDelay = lognormal({ median: ms(4), p99: ms(9) });

/**
 * Generates a random fuzz scenario for an eventually consistent global table whose two Regions
 * write the same items.
 */
export const drawGlobalTableRun: FuzzGenerator = (random) => {
  const duration = seconds(1.2);
  const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] };
  const [partitionKeys, sortKeys] = pick(random, [
    [4, 1],
    [20, 1],
    [3, 3],
  ] as const);
  const { table, options } = combineFeatures(
    { ...baseTable, regions: ["us", "eu"], sorted: sortKeys > 1 },
    [
      drawStream(random),
      ...[
        drawGlobalIndex(random, duration),
        drawTimeToLive(random),
        drawTransactions(random),
        drawSplits(random, partitionKeys * sortKeys),
      ].filter(() => oneIn(random, 4)),
    ],
  );
  const requests = {
    count: 35,
    duration,
    partitionKeys,
    sortKeys,
    transactions: options.transactions !== undefined,
  };
  const partition = networkPartition({
    groups: [regions.us, regions.eu],
    from: ms(drawInteger(random, 100, 900)),
    until: duration,
  });
  // All clocks of one Region jump forward together at the start, before this could affect any
  // lease.
  const clockJumps = regions.eu.map((zone) =>
    clockJump({ machine: `storage-${zone}-1`, by: ms(300), from: ms(1) }),
  );
  return {
    system: fleet({ ...drawFleetSettings(random), ...options, tables: [table] }),
    topology: createMultiRegionTopology(regions, () => regionDelay),
    tenants: Object.keys(regions).map((name) => ({
      name,
      zones: { [`${name}-a`]: 1, [`${name}-b`]: 1 },
      workload: drawRequests(random, { ...requests, table: { ...table, name: `${name}:orders` } }),
    })),
    client: drawClientSettings(random),
    faults: [...(oneIn(random, 2) ? [partition] : []), ...(oneIn(random, 2) ? clockJumps : [])],
    duration,
  };
};

/**
 * Generates a random fuzz scenario for a table with multi-Region strong consistency, with or
 * without a witness.
 */
export const drawStrongTableRun: FuzzGenerator = (random) => {
  const duration = seconds(2);
  const { zones, ...network } = createMultiRegionTopology(
    { us: ["us-a"], eu: ["eu-a"], ap: ["ap-a"] },
    () => regionDelay,
  );
  const storage = zones.map(({ name }) => `storage-${name}-1`);
  const partitionKeys = pick(random, [2, 5]);
  const strong = {
    reads: oneIn(random, 5) ? "leader" : "replica",
    ...(oneIn(random, 3) && { witness: "ap" }),
  } as const;
  const { table, options } = combineFeatures(
    { ...baseTable, strong },
    oneIn(random, 4) ? [drawSplits(random, partitionKeys)] : [],
  );
  const run = {
    system: fleet({
      ...drawFleetSettings(random),
      ...options,
      tables: [table],
      // The old lease outlasts an election, so quorum reads can encounter two leaders.
      leaderLease: ms(400),
    }),
    topology: { zones: zones.map((zone) => ({ ...zone, clients: 1 })), ...network },
    workload: drawRequests(random, { count: 160, duration, table, partitionKeys, sortKeys: 1 }),
    client: drawClientSettings(random),
    faults: drawDegradation(random, storage, duration),
    randomFaults: { intensity: pick(random, [0.3, 1]) },
    duration,
  };
  if (strong.reads === "leader" || oneIn(random, 6)) return run;
  // Steady traffic puts requests into every phase of a failover, which bursts would often miss.
  const workload = openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0.4,
    reads: "strong",
    keys: uniformKeys({ keys: 3 }),
    table: table.name,
    retries: false,
  });
  const faults = drawRollingIsolation(random, storage, duration);
  return { ...run, workload, faults, randomFaults: mildFaults };
};
