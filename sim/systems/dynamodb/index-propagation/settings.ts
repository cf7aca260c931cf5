/** Settings for secondary indexes, each with its meaning, unit, default and source. */

import { ms, seconds, us } from "../../../kernel/time.ts";
import { choice, count, duration, onOff } from "../../../parts/settings/setting.ts";

/**
 * The defaults of `lagProfile: measured`. They are fitted to the stale shares in the `dynamodb`
 * validation table.
 */
export const measuredIndexDelays = {
  gsiDelay: us(300),
  gsiDelayP99: us(3_300),
  gsiMaxDelay: ms(250),
};

/** For each `lagProfile`, the quantile above which a delay exceeds twice the p99. */
export const tailQuantiles = { conservative: 0.998, measured: 0.9953 };

export const indexSettings = {
  gsiPropagationMode: choice({
    words: ["asynchronous", "synchronous"],
    default: "asynchronous",
    meaning:
      "Whether a write is acknowledged before its GSI entries are written (asynchronous) or after (synchronous).",
    source: "developer guide, GSI (asynchronous); synchronous is for comparison only",
  }),
  lagProfile: choice({
    words: ["conservative", "measured"],
    default: "conservative",
    meaning:
      "The defaults of `gsiDelay`, `gsiDelayP99` and `gsiMaxDelay`. With measured, they are 300us, 3.3ms and 250ms, " +
      "and 0.47% of the delays exceed twice the p99 instead of 0.2%.",
    source:
      "conservative is an assumption; measured is fitted to one study (DeBrie, dynamodb-performance-testing)",
    caution: "With measured, a program that depends on a current GSI rarely fails.",
  }),
  gsiDelay: duration({
    default: ms(7),
    meaning: "Median delay before a committed change is sent to a GSI.",
    source:
      "assumption: 10 ms including the network path to the index; the developer guide says a fraction of a second",
  }),
  gsiDelayP99: duration({
    default: ms(140),
    meaning: "The p99 delay before a committed change is sent to a GSI.",
    source: "assumption: about 150 ms including the network path to the index",
  }),
  gsiMaxDelay: duration({
    default: ms(950),
    meaning: "Maximum delay before a committed change is sent to a GSI.",
    source: "assumption: under 1 s including the network path to the index",
  }),
  gsiMaxInFlightWrites: count({
    default: 64,
    meaning: "Maximum number of writes that one partition propagates to one GSI concurrently.",
    source: "assumption: enough for a partition's 1,000 writes per second at the typical delay",
  }),
  gsiAttemptTimeout: duration({
    default: ms(1_200),
    meaning: "How long the GSI propagator waits for a router before it tries another one.",
    source:
      "assumption: longer than `routerDeadline`, the time within which a router always responds",
  }),
  gsiInitialBackoff: duration({
    default: ms(25),
    meaning: "Initial backoff after a GSI rejects a propagated write. It doubles with each retry.",
    source: "assumption: the same backoff as the AWS SDKs use for DynamoDB",
  }),
  gsiMaxBackoff: duration({
    default: ms(400),
    meaning: "Maximum backoff after a GSI rejects a propagated write.",
    source:
      "assumption: a fraction of a second, so that the queue drains soon after capacity is available",
  }),
  gsiBackPressure: onOff({
    default: true,
    meaning: "Whether a partition throttles writes while its queue to a GSI is full.",
    source: "developer guide, GSI throttling; off is for comparison only",
    caution:
      "If this is off, the queue grows without limit while writes arrive faster than the GSI accepts them.",
  }),
  gsiMinQueueSize: count({
    default: 1_000,
    meaning: "Minimum capacity, in changes, of the queue from a partition to a GSI.",
    source:
      "assumption; the AWS hands-on lab on GSI back pressure confirms that such a buffer exists",
  }),
  gsiQueueDuration: duration({
    default: seconds(1),
    meaning:
      "The queue to a GSI holds as many changes as the index can write in this time, or `gsiMinQueueSize` if that is larger.",
    source: "assumption; no size is published",
  }),
  gsiTombstonePurgeInterval: duration({
    default: seconds(60),
    meaning:
      "How often tombstones of removed index entries are purged. They are kept at least this long, so that " +
      "a delayed older change cannot bring an entry back.",
    source: "assumption: about 50 times the maximum message delay",
  }),
  backfillConcurrency: count({
    default: 32,
    meaning: "Maximum number of items that one partition sends concurrently during a GSI backfill.",
    source: "assumption; the developer guide gives no rate",
  }),
  backfillRate: count({
    default: 1_000,
    min: 1,
    meaning: "Write units per second at which each table partition backfills its stored size.",
    source: "assumption: a partition's write limit; the developer guide gives no rate",
  }),
  maxItemCollectionBytes: count({
    default: 10_737_418_240,
    meaning:
      "Maximum size in bytes of an item collection: all items with one partition key, plus their LSI entries.",
    source: "developer guide, item collections (10 GB)",
  }),
} as const;

const formatDelays = (delays: typeof measuredIndexDelays) =>
  Object.fromEntries(Object.entries(delays).map(([name, delay]) => [name, `${delay}us`]));

export const lagProfiles = {
  conservative: formatDelays({
    gsiDelay: indexSettings.gsiDelay.default,
    gsiDelayP99: indexSettings.gsiDelayP99.default,
    gsiMaxDelay: indexSettings.gsiMaxDelay.default,
  }),
  measured: formatDelays(measuredIndexDelays),
};
