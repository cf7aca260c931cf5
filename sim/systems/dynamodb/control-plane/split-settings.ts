/**
 * The settings of splitting and balancing (ATC '22, §4.3, §4.4), each with its description, unit,
 * default and source.
 */

import { minutes, ms, seconds } from "../../../kernel/time.ts";
import { count, duration, onOff, share } from "../../../parts/settings/setting.ts";
import { splitBytes } from "../partitions.ts";

export const splitSettings = {
  splitting: onOff({
    default: true,
    meaning: "Whether partitions that are too large or too busy are split.",
    source: "ATC '22, §4.4",
  }),
  postSplitElectionDelay: duration({
    default: ms(20),
    meaning:
      "Delay after a split before the child partition's first leader starts its election, so that all replicas have applied the split.",
    source:
      "assumption; ATC '22, §4.4 says that a split takes minutes but does not mention a pause",
  }),
  splitSizeThreshold: count({
    default: splitBytes,
    meaning: "Size in bytes at which a partition is split.",
    source: "assumption: below the maximum partition size of 10 GB (developer guide, quotas)",
  }),
  splitTriggerDelay: duration({
    default: seconds(120),
    meaning:
      "How long a partition's consumed capacity must stay above `splitUtilizationThreshold` before a split is requested.",
    source: "assumption; ATC '22, §4.4 mentions a threshold but gives no value",
  }),
  minSplitDuration: duration({
    default: seconds(120),
    meaning: "Minimum time that a partition split runs in the background before the cutover.",
    source: "assumption; ATC '22, §4.4: on the order of minutes",
  }),
  maxSplitDuration: duration({
    default: minutes(10),
    meaning: "Maximum time that a partition split runs in the background before the cutover.",
    source: "assumption; ATC '22, §4.4: on the order of minutes",
  }),
  splitCheckInterval: duration({
    default: seconds(10),
    min: ms(1),
    meaning: "How often a storage node checks its own load and looks for partitions to split.",
    source: "assumption: a twelfth of `splitTriggerDelay`",
  }),
  hotKeyThreshold: share({
    default: 0.5,
    meaning:
      "Fraction of a partition's traffic on a single item above which splitting the partition in half would not help.",
    source: "assumption; ATC '22, §4.4 mentions the rule but gives no value",
  }),
  isolateHotItems: onOff({
    default: true,
    meaning:
      "Whether a hot item whose share of the traffic exceeds `hotKeyThreshold` is isolated in its own partition.",
    source:
      "developer guide, burst and adaptive capacity; off matches ATC '22, §4.4, where a partition is not split " +
      "for a single item",
  }),
  sequentialAccessThreshold: share({
    default: 0.8,
    meaning:
      "Fraction of accesses that move sequentially through the keys above which a partition is not split, because a split would not help.",
    source: "assumption; ATC '22, §4.4 mentions the rule but gives no value",
  }),
  rebalanceThreshold: share({
    default: 0.8,
    meaning: "Utilization above which a storage node offers to move replicas to other nodes.",
    source: "assumption; ATC '22, §4.3 mentions a threshold but gives no value",
  }),
  rebalanceDelay: duration({
    default: seconds(60),
    meaning:
      "How long a storage node must stay above `rebalanceThreshold` before it offers to move replicas.",
    source: "assumption; ATC '22, §4.3 gives no value",
  }),
} as const;
