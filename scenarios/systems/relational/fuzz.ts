/** Generates a short random fuzzing run of PostgreSQL or MySQL with standbys. */

import { drawInteger, oneIn, pick } from "../../../properties/generators/draw.ts";
import type { RandomStream } from "../../../sim/kernel/random/random.ts";
import { type Duration, ms } from "../../../sim/kernel/time.ts";
import { engines, isolationLevels } from "../../../sim/systems/relational/isolation.ts";
import { commitLevels, waitPoints } from "../../../sim/systems/relational/settings.ts";
import type { Options } from "../../../sim/systems/relational/system.ts";
import { drawClientsAndFaults } from "../../engine/fuzz/draw-degradation.ts";
import { drawNetwork } from "../../engine/fuzz/draw-network.ts";
import type { FuzzGenerator } from "../../engine/fuzz/fuzz-scenario.ts";
import { drawSharedItemTenants, indexedAttribute } from "../../engine/fuzz/shared-item-tenants.ts";
import { addClientZone, addStepDowns, withVariations } from "../../engine/fuzz/variations.ts";
import { relational } from "../relational.ts";
import { drawContentionRun } from "./contention.ts";

const drawBaseRun: FuzzGenerator = (random, transport = "datagrams") => {
  const run = oneIn(random, 8)
    ? drawContentionRun(random)
    : addPatroni(random, drawFailoverSetup(random));
  return { ...run, topology: { ...run.topology, transport } };
};

export const drawRelationalRun = withVariations(drawBaseRun, [addClientZone, addStepDowns]);

function drawFailoverSetup(random: RandomStream) {
  const zones = ["a", "b", "c", "d", "e"].slice(0, pick(random, [1, 2, 3, 3, 3, 3, 3, 3, 4, 5, 5]));
  const leaderLockMs = pick(random, [150, 200, 300]);
  const lengthMs = pick(random, [1_500, 2_500, 4_000]);
  const engine = pick(random, engines);
  const witnesses = zones.length > 2 && oneIn(random, 4) ? zones.slice(-1) : [];
  const standbys = zones.length - witnesses.length - 1;
  const canLoseCommits = oneIn(random, 3);
  const commits = canLoseCommits ? commitLevels : (["on", "on", "remote_apply"] as const);
  const isolation = oneIn(random, 3) ? ["serializable"] : Object.keys(isolationLevels[engine]);
  const drawIsolation = () => ({
    isolation: pick(random, isolation),
    ...(oneIn(random, 4) && { locks: true as const }),
    ...(oneIn(random, 4) && { goesOnAfter: ["lock-timeout", "deadlock", "serialization-failure"] }),
  });
  const options: Options = {
    engine,
    witnesses,
    neverPromoted: standbys > 1 && oneIn(random, 5) ? ["b"] : [],
    synchronousStandbys: Math.min(
      standbys,
      pick(random, canLoseCommits ? [0, 1, 1, 2] : [1, 1, 2]),
    ),
    synchronousCommit: pick(random, commits),
    indexes: [{ name: indexedAttribute, key: indexedAttribute }],
    ...drawReplication(random, leaderLockMs),
    ...drawLocking(random),
    ...drawMaintenance(random, isolation),
    ...(canLoseCommits && drawUnsafeSettings(random)),
  };
  const run = {
    topology: {
      zones: zones.map((name) => ({ name, machines: 1, clients: 0 })),
      ...drawNetwork(random),
    },
    tenants: drawSharedItemTenants(random, {
      zones,
      keys: pick(random, [2, 3, 5, 10]),
      perSecond: pick(random, [30, 80, 160]),
      drawLevels: () => ({
        reads: { strong: 0.6 },
        ...(oneIn(random, 3) && { writeConsistency: pick(random, commits) }),
      }),
      drawIsolation: oneIn(random, 3) ? undefined : drawIsolation,
    }),
    ...drawClientsAndFaults(random, zones, ms(lengthMs), [200, 400]),
  };
  return { run, options, standbys };
}

/** Adds the replication mode, the handling of crashes, and the layout of servers and lock service. */
function addPatroni(
  random: RandomStream,
  { run: { topology, ...run }, options, standbys }: ReturnType<typeof drawFailoverSetup>,
): ReturnType<FuzzGenerator> {
  const lock = options.leaderLockTtl!;
  const machines = topology.zones.length < 4 && oneIn(random, 5) ? drawInteger(random, 2, 3) : 1;
  const system = relational({
    synchronousStandbys: 1,
    ...options,
    ...(options.engine === "postgresql" && standbys > 0 && drawReplicationMode(random, options)),
    crashRecoveryDuration: pick(random, [ms(0), ms(10), (lock + ms(50)) as Duration]),
    primaryStartTimeout: ms(pick(random, [0, 100, 300_000, 300_000])),
    connectionTimeout: ms(pick(random, [300, 600, 60_000])),
    reconnectInterval: ms(pick(random, [10, 100])),
    lockService: pick(random, ["shared", "shared", "dedicated"] as const),
    serversPerZone: machines > 1 ? "all" : "one",
  });
  const zones = topology.zones.map((zone, index) => (index === 0 ? { ...zone, machines } : zone));
  return { system, topology: { ...topology, zones }, ...run };
}

function drawReplicationMode(random: RandomStream, { synchronousMode }: Options): Options {
  if (synchronousMode === false) return oneIn(random, 2) ? { replicationMode: "off" } : {};
  if (oneIn(random, 3)) return {};
  const replicationMode = pick(random, ["on", "quorum"] as const);
  return { replicationMode, synchronousModeStrict: oneIn(random, 2) };
}

function drawReplication(random: RandomStream, leaderLockMs: number): Options {
  return {
    leaderLockTtl: ms(leaderLockMs),
    leaderLockRenewalInterval: ms(Math.round(leaderLockMs / pick(random, [3, 4]))),
    retryTimeout: ms(pick(random, [50, 10_000])),
    shutdownDuration: ms(pick(random, [2, 30])),
    healthCheckInterval: ms(pick(random, [100, 250])),
    groupCommit: !oneIn(random, 4),
    standbyReads: oneIn(random, 2),
    applyDelay: ms(pick(random, [0, 0, 0, 20])),
    scanDuration: ms(pick(random, [0, 30, 120])),
    maxStandbyDelay: ms(pick(random, [10, 200])),
    standbyFeedback: oneIn(random, 3),
  };
}

const drawLocking = (random: RandomStream): Options => ({
  deadlockDetection: !oneIn(random, 6),
  deadlockTimeout: ms(pick(random, [5, 30])),
  lockTimeout: ms(pick(random, [20, 100, 300])),
  rollbackOnTimeout: oneIn(random, 2),
  idleInTransactionTimeout: ms(pick(random, [30, 200])),
});

const drawMaintenance = (random: RandomStream, isolation: readonly string[]): Options => ({
  ...(oneIn(random, 5) && {
    freezeMaxAge: 20,
    transactionIdLimit: 30,
    vacuumDuration: ms(pick(random, [20, 200])),
  }),
  ...(oneIn(random, 8) && {
    jobs: [
      {
        every: ms(100),
        isolation: pick(random, isolation),
        equals: drawInteger(random, 1, 3),
        ...(oneIn(random, 2) && { adds: 1 }),
      },
    ],
  }),
});

const drawUnsafeSettings = (random: RandomStream): Options => ({
  synchronousMode: !oneIn(random, 4),
  fencing: !oneIn(random, 3),
  semiSyncWaitPoint: pick(random, waitPoints),
  semiSyncTimeout: ms(pick(random, [30, 150, 10_000])),
  queryTimeout: ms(pick(random, [0, 30, 100])),
  maximumLagOnFailover: pick(random, [2_000, 1_048_576]),
});
