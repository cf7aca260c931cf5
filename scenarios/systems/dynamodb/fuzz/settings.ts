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
  leaseRenewalInterval: ms(pick(random, [30, 60])),
  leaseSafetyMargin: ms(pick(random, [5, 20])),
  leaderHeartbeatInterval: ms(40),
  failureDetectionTimeout: ms(100),
  failureDetectionJitter: ms(pick(random, [5, 40])),
  preVote: !oneIn(random, 3),
  preVoteTimeout: ms(30),
  electionTimeout: ms(40),
  electionJitter: ms(40),
  commitNotificationDelay: ms(pick(random, [1, 20])),
  maxAppendBatchSize: pick(random, [1, 3, 64]),
  appendRetryInterval: ms(pick(random, [5, 20])),
  recordsPerCheckpoint: pick(random, [2, 4, 20, 10_000]),
  retainedLogRecords: pick(random, [0, 0, 3, 30]),
  writeQuorum: oneIn(random, 16) ? 3 : 2,
  leadershipTransferTimeout: ms(60),
  recoveryRetryInterval: ms(60),
  routerAttemptTimeout: ms(pick(random, [40, 80])),
  routerRetryDelay: ms(25),
  routerDeadline: ms(120),
  routerHealthTimeout: ms(160),
  routerEjectionTime: ms(500),
  eventualReadsAtLeader: pick(random, [0, 1 / 3]),
});

export const drawFleetSettings = (random: RandomStream): Partial<Config> => ({
  ...drawConsensusSettings(random),
  routeCacheRefresh: oneIn(random, 4) ? "on-every-hit" : "on-miss",
  routeCacheMissRate: 0.05,
  routeCacheSize: pick(random, [2, 100, 100]),
  metadataHedgeDelay: ms(20),
  metadataPropagationDelay: ms(pick(random, [5, 50])),
  metadataPropagationDelayP99: ms(100),
  metadataRetryInterval: ms(150),
  admission: pick(random, ["gac", "static", "none"] as const),
  tokenRequestTimeout: ms(30),
  healthReportInterval: ms(200),
  nodeFailureTimeout: seconds(1),
  replacementRetryInterval: ms(50),
  nodeUpdateGracePeriod: ms(300),
  logReplicas: !oneIn(random, 4),
  logReplicaCopyBytes: pick(random, [0, 3_000]),
  logRepairRate: 200_000,
  repairRate: pick(random, [40_000, 1_000_000]),
  snapshotChunkBytes: pick(random, [600, 600, 100_000]),
  replicaJoinTimeout: ms(600),
  logArchiveInterval: ms(pick(random, [60, 150, 150, 60_000])),
  logArchiveBytes: pick(random, [5_000, 1_000_000]),
  scrubInterval: ms(pick(random, [700, 60_000, 60_000])),
  logConsumerCheckpointInterval: ms(pick(random, [10, 100])),
});

export const drawClientSettings = (random: RandomStream): Partial<ClientSettings> => ({
  timeout: ms(pick(random, [100, 200])),
  maxConnections: 0,
  attempts: 3,
  retryBaseDelay: ms(20),
  throttlingBaseDelay: ms(20),
  maxBackoff: ms(50),
  batchAttempts: 2,
});
