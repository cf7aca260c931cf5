/** Settings for cross-Region replication, each with its meaning, unit, default and source. */

import { ms, seconds } from "../../../kernel/time.ts";
import { count, duration } from "../../../parts/settings/setting.ts";

export const globalTableSettings = {
  replicationBatchSize: count({
    default: 1_000,
    meaning:
      "Maximum number of records that a replicator reads from a shard in one batch. If several change the same item, it " +
      "replicates only the last.",
    source: "assumption; the developer guide says that changes in quick succession may be merged",
  }),
  replicationAttemptTimeout: duration({
    default: ms(1_500),
    min: ms(100),
    meaning:
      "How long a replicator waits for a router in another Region before it tries the next router.",
    source: "assumption: longer than `routerDeadline` and the longest round trip between Regions",
  }),
  replicationInitialBackoff: duration({
    default: ms(100),
    meaning:
      "Maximum backoff after a replicated write is first rejected. It doubles with each retry.",
    source: "assumption",
  }),
  tombstoneRetention: duration({
    default: seconds(90_000),
    meaning:
      "How long a Region keeps the tombstone of a deleted item. A replicated write older than this " +
      "is dropped if the item does not exist.",
    source:
      "assumption: one hour longer than a stream retains the records that a replicator may still have to send",
    caution:
      "If a Region is isolated for longer than this, its writes from that period can be missing in other Regions.",
  }),
  replicationMaxBackoff: duration({
    default: seconds(5),
    meaning: "Upper limit of the backoff between retries of a rejected replicated write.",
    source: "assumption",
  }),
} as const;
