import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { outageAtMost } from "../../../properties/checks/histories/outage-at-most.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { handedOut, type KeyChoice, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { type SortChoice, timeSortable } from "../../../sim/client/workload/sort-keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { findInitialLeaderNode } from "../../../sim/systems/dynamodb/leading-node.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const source = "claim W6; developer guide, choosing a partition key";

/**
 * Random 30-bit IDs stand in for UUIDs. Among 1,200 IDs, a collision occurs in one run out of
 * 1,500.
 */
const uuids = uniformKeys({ keys: 1 << 30 });
const partitions = 12;
/** A tenth of the published limit of 1,000, so that the scenario needs a tenth of the requests. */
const partitionWriteLimit = 100;

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 4, clients: 3 }));
const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions } as const;

const createSystem = (sorted: boolean) =>
  fleet({ tables: [{ ...orders, sorted }], partitionWriteLimit });

interface InsertWorkload {
  readonly perSecond: number;
  readonly keys: KeyChoice;
  readonly sort?: SortChoice;
}

/** Throttled requests are not retried, so that measured rates match the workload. */
const inserts = ({ perSecond, keys, sort }: InsertWorkload) =>
  openLoop({
    arrivals: poisson({ perSecond }),
    mix: { put: 1 },
    keys,
    reads: "strong",
    ...(sort === undefined ? {} : { sort }),
    table: "orders",
    retries: false,
  });

const highRate = 300;
const lowRate = 60;

const reachesAllPartitions = within(
  "partitionsWritten",
  { atLeast: partitions },
  "Writes reach every partition.",
  source,
);
/**
 * An even share is 8.3%. With 600 to 1,200 writes, the busiest of twelve partitions stays below
 * twice that.
 */
const isEvenlySpread = within(
  "busiestPartitionWriteShare",
  { atMost: 2 / partitions },
  "No partition receives more than twice its even share of the writes.",
  source,
);
/** Checks that at least this fraction of requests is throttled. */
const throttledBy = (share: number) =>
  within(
    "throttledShare",
    { atLeast: share },
    "The partition that holds the ID counter throttles traffic above its limit.",
    source,
  );
/**
 * The counter's token bucket starts full, so it issues 100 IDs plus 100 per second, or 500 in 4 s.
 */
const higherThroughput = timesThatOf(
  "auto-increment counter",
  "putsPerSecond",
  { atLeast: 2 },
  "Without a counter, at least twice as many orders are inserted.",
  source,
);

/**
 * Each of twelve nodes leads one partition. Losing this node stops all new IDs and a twelfth of the
 * orders.
 */
const leaderOfTheCounter = findInitialLeaderNode(zones, [orders], {
  table: "orders",
  key: "next-id",
});
const counterLeaderCrash = [
  crash({ machine: leaderOfTheCounter, from: seconds(1), until: seconds(4) }),
];

export default scenario({
  name: "auto-increment-ids",
  topic: "keys",
  question: "How do auto-increment IDs compare with UUIDs for insert throughput and availability?",
  answer: {
    outcome: [
      about(
        ["auto-increment counter", "UUIDs as partition key"],
        (counter, uuid) =>
          `${counter.figure("requestsServed")} of requests served with a counter and ${uuid.figure("requestsServed")} with UUIDs`,
      ),
      about(
        ["counter, lower rate, its leader crashes", "UUIDs, lower rate, the same node crashes"],
        (counter, uuid) =>
          `at a lower rate with a leader crash, ${counter.figure("requestsServed")} and ${uuid.figure("requestsServed")}`,
      ),
    ],
    result: [
      about(
        ["auto-increment counter", "UUIDs as partition key"],
        (_, uuid) =>
          `The counter limited inserts, while UUIDs kept up with the offered ${uuid.figure("putsPerSecond")} per second.`,
      ),
      about(
        "counter, lower rate, its leader crashes",
        "A crash of the counter's leader stopped all inserts.",
      ),
    ],
    cause: [
      about(
        "auto-increment counter",
        `Every insert first updates the counter, so one partition's limit applies to all inserts. This scenario lowers that limit from 1,000 to ${partitionWriteLimit} WCU, which an initial burst exceeds.`,
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["auto-increment counter", "counter, lower rate, its leader crashes"],
    metrics: ["requestsServed", "putsPerSecond", "busiestPartitionWriteShare"],
    labels: {
      putsPerSecond: "inserts per second",
    },
  },
  source,
  claims: ["W6"],
  figures: {
    W6: [
      "putsPerSecond",
      "throttledShare",
      "partitionsWritten",
      "busiestPartitionWriteShare",
      "longestOutage",
    ],
  },

  topology: {
    timerPhases: "random",
    zones,
    ...region,
  },
  faults: [],
  duration: seconds(4),
  settle: seconds(6),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "auto-increment counter",
      system: createSystem(false),
      // With `handedOut`, each insert first gets its key from a counter item.
      workload: inserts({ perSecond: highRate, keys: handedOut() }),
      expect: [
        holds(linearizable),
        // Of 1,200 ID requests, 500 succeed and lead to 500 order writes, so 700 of 1,700 requests
        // are throttled.
        holds(throttledBy(0.35)),
        breaks(
          isEvenlySpread,
          "every insert updates the counter first, so more than half of all writes go to one item",
        ),
      ],
    },
    {
      name: "UUIDs as partition key",
      system: createSystem(false),
      workload: inserts({ perSecond: highRate, keys: uuids }),
      expect: [
        holds(allServed),
        holds(reachesAllPartitions),
        holds(isEvenlySpread),
        holds(higherThroughput),
      ],
    },
    {
      name: "ULIDs as sort key",
      system: createSystem(true),
      workload: inserts({
        perSecond: highRate,
        keys: uniformKeys({ keys: 1_000 }),
        sort: timeSortable,
      }),
      expect: [
        holds(allServed),
        holds(reachesAllPartitions),
        holds(isEvenlySpread),
        holds(higherThroughput),
      ],
    },
    {
      name: "counter, lower rate, its leader crashes",
      system: createSystem(false),
      workload: inserts({ perSecond: lowRate, keys: handedOut() }),
      faults: counterLeaderCrash,
      expect: [
        holds(linearizable),
        breaks(
          outageAtMost(ms(500)),
          "no IDs are issued until the counter's partition has a new leader",
        ),
        reached("election-won"),
      ],
    },
    {
      // 11 of 12 partitions keep serving 55 writes per second, so a 500 ms gap has a probability of
      // e^-27.
      name: "UUIDs, lower rate, the same node crashes",
      system: createSystem(false),
      workload: inserts({ perSecond: lowRate, keys: uuids }),
      faults: counterLeaderCrash,
      expect: [holds(outageAtMost(ms(500), "whole-table")), reached("election-won")],
    },
  ],
});
