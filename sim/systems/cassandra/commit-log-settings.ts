/** The settings of the commit log and of a restart. */

import { ms, seconds } from "../../kernel/time.ts";
import { choice, count, duration } from "../../parts/settings/setting.ts";

export const commitLogSettings = {
  commitlogSync: choice({
    native: "commitlog_sync",
    default: "periodic",
    words: ["periodic", "batch", "group"],
    meaning:
      "commitlog_sync: whether a replica acknowledges a write before the next sync of its commit log (periodic), syncs at once (batch), or waits for the next group sync (group). With periodic, a power loss discards unsynced writes, and a kill up to 100 ms of writes.",
    source: "cassandra.yaml",
  }),
  commitlogSyncPeriod: duration({
    native: ["commitlog_sync_period", "commitlog_sync_period_in_ms"],
    bareUnit: "ms",
    default: seconds(10),
    min: ms(1),
    meaning: "commitlog_sync_period: how often the commit log is synced in periodic mode.",
    source: "cassandra.yaml",
  }),
  commitlogSyncGroupWindow: duration({
    native: ["commitlog_sync_group_window", "commitlog_sync_group_window_in_ms"],
    bareUnit: "ms",
    default: seconds(1),
    min: ms(1),
    meaning: "commitlog_sync_group_window: how often the commit log is synced in group mode.",
    source: "cassandra.yaml, the commented example",
  }),
  shutdownAnnounceDelay: duration({
    native: "shutdown_announce_in_ms",
    bareUnit: "ms",
    default: seconds(2),
    min: ms(1),
    meaning:
      "How long a draining node keeps serving as a replica after it has announced its shutdown.",
    source: "Gossiper.stop, cassandra.shutdown_announce_in_ms",
  }),
  restartTime: duration({
    default: seconds(17),
    meaning:
      "How long a restart without a length keeps a node down, from the signal until it gossips again.",
    source:
      "measured: nearly empty nodes of 5.0.9 on two cores accepted clients after 23 to 28 s, including the wait for gossip",
  }),
  gossipSettleRounds: count({
    default: 8,
    max: 1_000,
    meaning:
      "Number of gossip intervals for which a node that has started again is only a replica, before it accepts clients. Under random faults, the default has no effect.",
    source: "Gossiper.waitToSettle: 5 s, and then three polls 1 s apart",
  }),
} as const;
