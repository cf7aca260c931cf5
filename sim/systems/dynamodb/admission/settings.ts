/**
 * The settings of admission control (ATC '22, §4), each with its description, unit, default and
 * source.
 */

import { minutes, ms, seconds, us } from "../../../kernel/time.ts";
import {
  choice,
  count,
  duration,
  onOff,
  share,
  type Values,
} from "../../../parts/settings/setting.ts";
import { initialOnDemandPeaks, maxPartitionThroughput } from "../partitions.ts";
import type { AdmissionBug } from "./bugs.ts";

export const admissionSettings = {
  admission: choice({
    words: ["gac", "adaptive", "static", "none"],
    default: "gac",
    meaning:
      "How a table's capacity is shared among its partitions: global admission control (gac), an even " +
      "split with boosts for throttled partitions (adaptive), a fixed even split (static), or no limits (none).",
    source: "ATC '22, §4.2 (gac), §4.1.2 (adaptive), §4 (static); none disables admission control",
  }),
  partitionReadLimit: count({
    default: maxPartitionThroughput.read,
    meaning:
      "Sustained RCU that one replica of a partition serves. See also `partitionBurstDuration`.",
    source: "developer guide, burst and adaptive capacity",
  }),
  partitionWriteLimit: count({
    default: maxPartitionThroughput.write,
    meaning: "Sustained WCU that one partition serves. See also `partitionBurstDuration`.",
    source: "developer guide, burst and adaptive capacity",
  }),
  partitionBurstDuration: duration({
    default: seconds(1),
    min: ms(10),
    max: seconds(1),
    meaning:
      "How much unused capacity a partition saves, as a time at its limit. With 1s, the first second of a burst can get twice the limit.",
    source: "assumption; the developer guide gives only the limits per second",
  }),
  eventualReadsPerReplica: count({
    default: 2_000,
    min: 1,
    meaning:
      "Maximum eventually consistent reads of up to 4 KB per second that one replica serves, if it serves no other reads.",
    source:
      "developer guide: 3,000 RCU per partition at 0.5 RCU per read gives 6,000 reads over three replicas; " +
      "a value of 3,000 gives the 9,000 that were observed once (AWS database blog, scaling DynamoDB, part 2)",
  }),
  burstSeconds: count({
    default: 300,
    meaning: "Seconds of unused capacity that are retained as burst capacity.",
    source: "ATC '22, §4.1.1; developer guide",
  }),
  admissionCpuTime: duration({
    default: us(5),
    meaning: "CPU time that a storage node spends to admit or throttle a request.",
    source: "assumption: checking a few counters, which costs far less than serving a request",
    caution:
      "If throttling a request is as slow as serving it, throttling does not protect the node.",
  }),
  nodeTokenBuckets: onOff({
    default: false,
    meaning: "Whether each storage node has its own token bucket, which limits bursting.",
    source: "ATC '22, §4.1.1; off by default because node capacity is not published",
  }),
  nodeReadCapacity: count({
    default: 50_000,
    meaning: "Total RCU of one storage node across all its partitions.",
    source: "assumption; AWS publishes no value",
  }),
  nodeWriteCapacity: count({
    default: 20_000,
    meaning: "Total WCU of one storage node across all its partitions.",
    source: "assumption; AWS publishes no value",
  }),
  spareCapacityReportInterval: duration({
    default: seconds(1),
    meaning: "How often a storage node reports its spare write capacity to other nodes.",
    source: "assumption; ATC '22, §4.1.1: the leader collects it periodically",
  }),
  tokenRequestInterval: duration({
    default: seconds(2),
    meaning:
      "How often a request router asks for admission tokens, and the period that each grant covers.",
    source: "assumption; ATC '22, §4.2: on the order of a few seconds",
  }),
  admissionTokenTtl: duration({
    default: seconds(4),
    meaning:
      "How long a request router's admission tokens stay valid, measured from when it requested them.",
    source: "assumption: two intervals; ATC '22, §4.2 says that tokens are time-limited",
  }),
  minTokenRequestInterval: duration({
    default: ms(100),
    meaning:
      "Minimum time between one router's token requests for a table that has no burst capacity left.",
    source:
      "assumption: a table that is over capacity must not cause a token request for every client request",
  }),
  tokenRequestTimeout: duration({
    default: ms(200),
    meaning:
      "How long a request router waits for tokens before it retries and admits or throttles the waiting requests " +
      "without them.",
    source: "assumption: a few hundred round trips between zones",
  }),
  admissionCreditUnits: count({
    default: 100,
    meaning:
      "Capacity units that a request router admits on credit when it has no valid tokens for a table, until " +
      "the admission server responds. They are charged later.",
    source: "assumption: otherwise the first requests to an idle table would be throttled",
  }),
  admissionFallback: choice({
    words: ["last-share", "throttle"],
    default: "last-share",
    meaning:
      "What a request router does when its tokens have expired and the admission server does not respond: continue with its last " +
      "share of the table (last-share), or throttle.",
    source: "assumption, based on static stability (ATC '22, §6.5); §4.2 does not specify it",
  }),
  onDemandScalingDelay: duration({
    default: minutes(30),
    meaning:
      "Time from when an on-demand table exceeds its previous peak until the new peak takes effect.",
    source:
      "developer guide, on-demand capacity mode: requests above twice the peak may be throttled within 30 " +
      "minutes; the simulator throttles all of them, which is the worst case",
  }),
  peakRead: count({
    default: initialOnDemandPeaks.read,
    meaning:
      "Previous peak in read units per second for on-demand tables that do not specify one. Such a table " +
      "can immediately serve twice this rate and has enough partitions for it.",
    source: "developer guide, on-demand capacity mode: a new table serves 12,000 reads per second",
  }),
  peakWrite: count({
    default: initialOnDemandPeaks.write,
    meaning:
      "Previous peak in write units per second for on-demand tables that do not specify one. Such a table can immediately serve twice this rate.",
    source: "developer guide, on-demand capacity mode: a new table serves 4,000 writes per second",
  }),
  onDemandPeakWindow: count({
    default: 60,
    min: 1,
    meaning:
      "Seconds over which consumption is averaged to determine the peak of an on-demand table.",
    source: "assumption; the guide says only 'previous peak'",
  }),
  tableQuota: count({
    default: 40_000,
    meaning: "Per-table quota: the maximum RCU, and the maximum WCU, of one table.",
    source: "developer guide, service quotas",
  }),
  accountQuota: count({
    default: 80_000,
    meaning:
      "Per-account quota: the maximum total RCU, and the maximum total WCU, of one tenant's provisioned tables.",
    source: "developer guide, service quotas",
  }),
  capacityUpdateDelay: duration({
    default: minutes(2),
    meaning: "Time until a change to a table's provisioned throughput takes effect.",
    source: "assumption; developer guide, auto scaling: minutes",
  }),
  consumptionWindow: count({
    default: 60,
    min: 1,
    meaning: "Seconds over which a storage node averages the consumed capacity of its partitions.",
    source: "assumption; ATC '22, §4.3 and §4.4 give no window",
  }),
  splitUtilizationThreshold: share({
    default: 0.8,
    meaning:
      "Fraction of the partition throughput limit above which a partition becomes a candidate for a split.",
    source: "assumption; ATC '22, §4.4 mentions a threshold but gives no value",
  }),
  adaptiveCapacityInterval: duration({
    default: seconds(30),
    meaning: "How often adaptive capacity recomputes the allocations of a table's partitions.",
    source: "assumption; ATC '22, §4.1.2 calls it reactive",
  }),
  adaptiveCapacityGain: share({
    default: 0.5,
    meaning:
      "Fraction of a partition's throttled rate that adaptive capacity adds to its allocation in each period.",
    source: "assumption; ATC '22, §4.1.2: proportional",
  }),
  adaptiveCapacityDecay: share({
    default: 0.5,
    meaning:
      "Fraction of its adaptive capacity boost that a partition loses when its table exceeds its provisioned total.",
    source: "assumption; ATC '22, §4.1.2: allocations are then decreased",
  }),
} as const;

export type AdmissionConfig = Values<typeof admissionSettings> & {
  /** All enabled injected bugs, including those of other modules. */
  readonly bugs: readonly string[];
};

export const hasBug = (config: AdmissionConfig, bug: AdmissionBug): boolean =>
  config.bugs.length > 0 && config.bugs.includes(bug);
