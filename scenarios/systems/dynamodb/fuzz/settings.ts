/**
 * Draws random settings for a fuzz run. Timers are about a tenth of their defaults and limits are
 * tiny, so that a two-second run reaches rare states.
 */

import { oneIn, pick } from "../../../../properties/generators/draw.ts";
import type { ClientSettings } from "../../../../sim/client/settings.ts";
import type { RandomStream } from "../../../../sim/kernel/random/random.ts";
import { ms, seconds } from "../../../../sim/kernel/time.ts";
import type { Config } from "../../../../sim/systems/dynamodb/config.ts";

export const drawConsensusSettings = (random: RandomStream): Partial<Config> => ({
  leaderLease: ms(pick(random, [140, 240, 300])),
  leaseRenewal: ms(pick(random, [30, 60])),
  clockBound: ms(pick(random, [5, 20])),
  heartbeat: ms(40),
  detection: ms(100),
  detectionSpread: ms(pick(random, [5, 40])),
  askPeersBeforeStanding: !oneIn(random, 3),
  askTimeout: ms(30),
  electionTimeout: ms(40),
  electionSpread: ms(40),
  commitNotice: ms(pick(random, [1, 20])),
  appendBatch: pick(random, [1, 3, 64]),
  resend: ms(pick(random, [5, 20])),
  checkpointEvery: pick(random, [2, 4, 20, 10_000]),
  retainedRecords: pick(random, [0, 0, 3, 30]),
  writeQuorum: oneIn(random, 16) ? 3 : 2,
  handOverPatience: ms(60),
  recoveryRetry: ms(60),
  routerPatience: ms(pick(random, [40, 80])),
  routerRetry: ms(25),
  routerGivesUp: ms(120),
  balancerPatience: ms(160),
  balancerRest: ms(500),
  eventualReadsAtLeader: pick(random, [0, 1 / 3]),
});

export const drawFleetSettings = (random: RandomStream): Partial<Config> => ({
  ...drawConsensusSettings(random),
  routeRefresh: oneIn(random, 4) ? "on-every-hit" : "on-miss",
  routeExpiry: 0.05,
  routesCached: pick(random, [2, 100, 100]),
  lookUpHedge: ms(20),
  metadataPush: ms(pick(random, [5, 50])),
  metadataPushSlow: ms(100),
  metadataRepeat: ms(150),
  admission: pick(random, ["gac", "static", "none"] as const),
  tokenPatience: ms(30),
  healthReport: ms(200),
  nodeDead: seconds(1),
  healRetry: ms(50),
  updateTime: ms(300),
  logReplicas: !oneIn(random, 4),
  unarchivedLog: pick(random, [0, 3_000]),
  logRepairRate: 200_000,
  repairRate: pick(random, [40_000, 1_000_000]),
  repairChunk: pick(random, [600, 600, 100_000]),
  joinPatience: ms(600),
  archivePeriod: ms(pick(random, [60, 150, 150, 60_000])),
  archiveSize: pick(random, [5_000, 1_000_000]),
  scrubPeriod: ms(pick(random, [700, 60_000, 60_000])),
  followInterval: ms(pick(random, [10, 100])),
});

export const drawClientSettings = (random: RandomStream): Partial<ClientSettings> => ({
  timeout: ms(pick(random, [100, 200])),
  attempts: 3,
  retryBase: ms(20),
  throttlingBase: ms(20),
  retryCap: ms(50),
  batchAttempts: 2,
});
