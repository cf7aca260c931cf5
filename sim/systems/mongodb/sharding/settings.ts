/** Settings for a sharded cluster. */

import { ms, seconds } from "../../../kernel/time.ts";
import { count, duration } from "../../../parts/settings/setting.ts";

export const shardingSettings = {
  shards: count({
    default: 0,
    max: 1_000,
    meaning:
      "Number of shards, each a replica set, in a cluster with routers and config servers. 0 means a single replica set.",
    source: "chosen by the scenario",
  }),
  membersPerShard: count({
    default: 3,
    min: 1,
    max: 7,
    meaning: "Number of members per shard. They are placed in different zones where possible.",
    source: "manual, production architecture of sharded clusters",
  }),
  initiallyPopulatedShards: count({
    default: 0,
    max: 1_000,
    meaning:
      "Number of shards that own ranges at the start. The others start empty, and the balancer fills them. 0 means all.",
    source: "chosen by the scenario",
  }),
  rangeSize: count({
    default: 134_217_728,
    min: 1,
    meaning:
      "Size in bytes of a range that the balancer moves. It moves one when two shards differ by three times this size.",
    source: "manual, sharded cluster balancer",
  }),
  migrationBatchSize: count({
    default: 1_000,
    native: "migrateCloneInsertionBatchSize",
    min: 1,
    meaning:
      "migrateCloneInsertionBatchSize: number of documents copied per batch during a range migration.",
    source: "assumption; MongoDB limits a batch only by size (16 MB)",
  }),
  balancerInterval: duration({
    default: seconds(10),
    min: ms(10),
    meaning: "How often the balancer checks the data size of each shard.",
    source: "balancer.cpp, kBalanceRoundDefaultInterval",
  }),
  orphanCleanupDelay: duration({
    default: seconds(900),
    native: "orphanCleanupDelaySecs",
    bareUnit: "s",
    meaning:
      "orphanCleanupDelaySecs: how long migrated documents stay on their old shard, for reads that are still in progress.",
    source: "server parameter",
  }),
} as const;
