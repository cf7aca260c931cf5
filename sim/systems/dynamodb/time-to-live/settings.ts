/** Settings for TTL, each with its meaning, unit, default and source. */

import { seconds } from "../../../kernel/time.ts";
import { count, duration } from "../../../parts/settings/setting.ts";

export const expirySettings = {
  maxTtlDeletionDelay: duration({
    default: seconds(172_800),
    meaning: "Maximum delay between an item's TTL expiry and its deletion becoming due.",
    source:
      "developer guide, TTL: within a few days (48 hours in the 2023 edition); the uniform distribution from 0 is an assumption",
  }),
  ttlScanInterval: duration({
    default: seconds(60),
    meaning: "How often a partition leader scans for expired items in a table with TTL.",
    source: "assumption",
  }),
  ttlScanBatchSize: count({
    default: 1_000,
    meaning: "Number of items examined per TTL scan. The next scan continues after them.",
    source: "assumption: a background sweep that customers do not notice",
  }),
} as const;
