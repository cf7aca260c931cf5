/**
 * The settings of replica repair, archiving and scrubbing, each with its description, unit, default
 * and source.
 */

import { minutes, ms, seconds } from "../../../kernel/time.ts";
import { count, duration, onOff } from "../../../parts/settings/setting.ts";

export const healingSettings = {
  healthReportInterval: duration({
    default: seconds(2),
    min: ms(1),
    meaning: "How often a storage node reports its health to the control plane.",
    source: "assumption: five reports fit into `nodeFailureTimeout`",
  }),
  nodeFailureTimeout: duration({
    default: seconds(10),
    meaning:
      "Time without a health report after which the control plane declares a storage node dead.",
    source: "assumption; ATC '22, §3 mentions the monitoring but gives no value",
  }),
  replacementRetryInterval: duration({
    default: ms(500),
    meaning: "How often a leader whose group is missing a replica requests a replacement.",
    source: "assumption",
  }),
  nodeUpdateGracePeriod: duration({
    default: seconds(60),
    meaning:
      "How long the control plane waits before it replaces the replicas of a node that is being updated.",
    source: "assumption: an update and a restart take less time than this",
  }),
  logReplicas: onOff({
    default: true,
    meaning:
      "Whether a group that has lost a member adds a log replica while the full storage replica is being built.",
    source: "ATC '22, §5.1, §6.1; off is only for experiments",
    caution:
      "When off, a group cannot tolerate another failure until the full replica has been built.",
  }),
  logReplicaCopyBytes: count({
    default: 300_000_000,
    meaning: "Bytes of recent log that are copied to a new log replica.",
    source: "ATC '22, §5.1: a few hundred megabytes",
  }),
  logRepairRate: count({
    default: 125_000_000,
    meaning: "Bytes per second at which the log is copied to a new log replica.",
    source: "assumption: 1 Gbit/s, so that 300 MB take 2.4 s (§5.1: a few seconds)",
  }),
  repairRate: count({
    default: 25_000_000,
    meaning: "Bytes per second at which data is copied to a new storage replica in the background.",
    source: "assumption: 200 Mbit/s, so that 10 GB take 400 s (§5.1: several minutes)",
  }),
  snapshotChunkBytes: count({
    default: 8_000_000,
    meaning:
      "Size in bytes of one chunk of a replica snapshot. Concurrent writes wait behind at most one chunk.",
    source: "assumption",
  }),
  replicaJoinTimeout: duration({
    default: seconds(60),
    meaning:
      "How long a replica that is being built waits for a response from a leader before it gives up.",
    source: "assumption: far longer than any failover",
  }),
  logArchiveInterval: duration({
    default: seconds(60),
    min: ms(1),
    max: minutes(240),
    meaning: "How often replicas archive their logs.",
    source: "assumption; ATC '22, §5.1 says periodically",
  }),
  logArchiveBytes: count({
    default: 64_000_000,
    meaning:
      "Bytes of unarchived log that trigger archiving before the period ends. This is also the maximum segment size.",
    source: "assumption",
  }),
  scrubInterval: duration({
    default: seconds(86_400),
    min: ms(1),
    meaning: "How often a leader compares checksums of all items with its followers.",
    source: "assumption; ATC '22, §5.3 says continuously",
  }),
} as const;
