/**
 * The settings of the DynamoDB system, each with its description, unit, default and source. Where
 * AWS has published no number, the source says "assumption" and gives the reason for the value.
 */

import { type Duration, minutes, ms, seconds, us } from "../../kernel/time.ts";
import { capacitySettings } from "../../parts/settings/machine-settings.ts";
import { count, defaults, duration, onOff, type Values } from "../../parts/settings/setting.ts";
import { admissionSettings } from "./admission/settings.ts";
import { scalingSettings } from "./auto-scaling/settings.ts";
import type { Bug } from "./bugs.ts";
import { healingSettings } from "./control-plane/settings.ts";
import { splitSettings } from "./control-plane/split-settings.ts";
import { globalTableSettings } from "./global-tables/settings.ts";
import { indexSettings, measuredIndexDelays } from "./index-propagation/settings.ts";
import { requestPathSettings } from "./request-path/settings.ts";
import { streamSettings } from "./streams/settings.ts";
import { expirySettings } from "./time-to-live/settings.ts";
import { transactionSettings } from "./transactions/settings.ts";

export const settings = {
  leaderLease: duration({
    default: seconds(2),
    meaning: "How long a leader may serve after a quorum grants it the lease.",
    source: "assumption, from the wait of 'a couple of seconds' of ATC '22, §6.2",
    caution: "A longer lease lengthens every unplanned failover by the same amount.",
  }),
  leaseRenewalInterval: duration({
    default: ms(500),
    meaning: "How often a leader renews its lease.",
    source: "assumption: four renewals fit into one lease",
  }),
  leaseSafetyMargin: duration({
    default: ms(50),
    meaning:
      "How long before its lease expires a leader stops serving, as a margin for clock drift.",
    source: "assumption; ATC '22 gives no value. Covers 2.5% clock drift over a 2 s lease",
    caution: "A value of 0 makes the lease unsafe whenever two clocks run at different rates.",
  }),
  leaderHeartbeatInterval: duration({
    default: ms(250),
    min: us(100),
    meaning: "How often a leader sends heartbeats to its followers.",
    source: "assumption: a quarter of the failure detection timeout",
  }),
  failureDetectionTimeout: duration({
    default: seconds(1),
    meaning:
      "Time without heartbeats after which a follower suspects that its leader has failed (four missed heartbeats).",
    source: "assumption; ATC '22, §6.2 mentions heartbeats but gives no value",
  }),
  failureDetectionJitter: duration({
    default: ms(250),
    max: minutes(30),
    meaning:
      "Maximum random jitter added to the failure detection timeout, so that followers rarely start elections together.",
    source: "assumption; based on Raft's randomized timeout (Ongaro 2014, §3.4)",
  }),
  preVote: onOff({
    default: true,
    meaning:
      "Whether a follower that suspects its leader asks its peers if they can reach the leader before it starts an election.",
    source: "ATC '22, §6.2, gray network failures",
  }),
  preVoteTimeout: duration({
    default: ms(100),
    meaning: "How long a follower waits for its peers to report whether they can reach the leader.",
    source: "assumption: about a hundred round trips between zones",
  }),
  electionTimeout: duration({
    default: ms(300),
    meaning:
      "How long a candidate waits for promises from a majority before it abandons the election round.",
    source: "assumption; based on the range in Ongaro 2014, §3.4 (150 to 300 ms)",
  }),
  electionJitter: duration({
    default: ms(300),
    max: minutes(30),
    meaning:
      "Maximum random jitter added to the election timeout, to break ties between candidates that split the vote.",
    source: "assumption; Ongaro 2014, §3.4",
  }),
  commitNotificationDelay: duration({
    default: ms(1),
    meaning:
      "How long a leader waits to piggyback a commit on the next append before it " +
      "notifies its followers in a separate message.",
    source:
      "assumption, so that followers lag by about 2 ms (a 2022 post on good-explanations.blogspot.com says a few ms)",
  }),
  maxAppendBatchSize: count({
    default: 64,
    min: 1,
    meaning: "Maximum number of records in one append to a lagging follower.",
    source: "assumption",
  }),
  appendRetryInterval: duration({
    default: ms(20),
    meaning:
      "Minimum interval before a leader resends records that a follower rejected or did not receive.",
    source: "assumption: several round trips between zones",
  }),
  recordsPerCheckpoint: count({
    default: 10_000,
    meaning:
      "Number of records applied between B-tree checkpoints. The log is truncated below a checkpoint.",
    source: "assumption; ATC '22, §5.1 says that an unarchived log is a few hundred MB",
  }),
  retainedLogRecords: count({
    default: 5_000,
    meaning:
      "Number of log records kept below a checkpoint, so that a lagging follower can catch up without a snapshot.",
    source: "assumption",
  }),
  writeQuorum: count({
    native: "W",
    default: 2,
    min: 1,
    meaning:
      "Number of replicas, out of three, that must persist a write before it is acknowledged. Elections still use a " +
      "majority. The value 2 means a majority of the current members.",
    source:
      "ATC '22, §6.1 (two of three); customers cannot change it, so other values are only for experiments",
    caution:
      "With 1, losing the leader loses acknowledged writes. With 3, losing any replica stops writes.",
  }),
  logConsumerCheckpointInterval: duration({
    default: seconds(1),
    meaning:
      "How often a leader logs the positions that its GSIs and stream have reached in its log.",
    source: "assumption: a new leader resends the changes from this interval",
  }),
  leadershipTransfer: onOff({
    default: true,
    meaning: "Whether a storage node hands over its leadership before it is updated.",
    source: "ATC '22, §6.4",
  }),
  leadershipTransferTimeout: duration({
    default: ms(500),
    meaning: "How long a leader waits during a handover for its successor to catch up.",
    source: "assumption",
  }),
  recoveryRetryInterval: duration({
    default: seconds(1),
    meaning: "How often a replica that lost its disk retries its recovery requests.",
    source: "assumption",
  }),
  ...capacitySettings,
  nodeCpuTimePerRequest: {
    ...capacitySettings.nodeCpuTimePerRequest,
    default: us(0),
    source: "assumption: the times per RCU and WCU, to which it is added, cover all work",
  },
  nodeCpuTimePerRcu: duration({
    default: us(20),
    meaning: "CPU time that a storage node spends per RCU.",
    source: "assumption: 50,000 RCU per node (as used for node balancing; AWS publishes no value)",
  }),
  nodeCpuTimePerWcu: duration({
    default: us(50),
    meaning: "CPU time that the leader's storage node spends per WCU.",
    source: "assumption: 20,000 WCU per node (as used for node balancing; AWS publishes no value)",
  }),
  ...requestPathSettings,
  connectionTimeout: duration({
    default: seconds(2),
    min: ms(1),
    meaning:
      "How long a connection between two servers retransmits without progress before it fails. Its undelivered messages are then discarded.",
    source:
      "assumption; AWS publishes no value. As long as a lease, after which a peer is replaced",
  }),
  ...splitSettings,
  ...admissionSettings,
  ...scalingSettings,
  ...healingSettings,
  ...transactionSettings,
  ...streamSettings,
  ...indexSettings,
  ...globalTableSettings,
  ...expirySettings,
} as const;

/** The effective settings and the enabled injected bugs. */
export type Config = Values<typeof settings> & {
  readonly bugs: readonly Bug[];
  /** Added replica lag, for testing programs. See `ConsensusSettings`. */
  readonly applyDelay?: Duration;
  /** See `Plan.keySalt`. */
  readonly keySalt?: string;
};

export const configure = (changes: Partial<Config> = {}): Config => ({
  ...defaults(settings),
  ...(changes.lagProfile === "measured" && measuredIndexDelays),
  bugs: [],
  ...changes,
});
