import { above } from "../../../properties/checks/figures/above.ts";
import { alike, within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { type Duration, seconds } from "../../../sim/kernel/time.ts";
import { countText } from "../../../sim/parts/text/number-text.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, type Case, holds, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

const source = "ATC '22, §7, figures 5 and 6";

const requests = 5_000;
const duration = seconds(100);

/** YCSB workload A is 50% updates, and workload B is 5% updates. */
const writeFractions = { A: 0.5, B: 0.05 } as const;

interface LoadPoint {
  readonly mix: keyof typeof writeFractions;
  readonly partitions: number;
  /** The nominal table size. No items are actually stored for it. */
  readonly gigabytes: number;
  readonly perSecond: number;
  /** Replaces the scenario's duration. */
  readonly duration?: Duration;
}

/** Sends traffic for as long as the fixed number of requests takes, and then stops. */
function createWorkload({ mix, perSecond }: LoadPoint, retries: boolean) {
  const until = Math.round((requests * 1_000_000) / perSecond) as Duration;
  const rates = until < duration ? { rates: [{ from: until, perSecond: 0 }] } : {};
  return openLoop({
    arrivals: poisson({ perSecond, ...rates }),
    writes: writeFractions[mix],
    reads: "strong",
    keys: uniformKeys({ keys: 10_000 }),
    valueBytes: 900,
    table: "orders",
    retries,
  });
}

const createSystem = ({ partitions, gigabytes }: LoadPoint, settings: Partial<FleetOptions> = {}) =>
  fleet({
    tables: [
      {
        name: "orders",
        capacity: { mode: "on-demand" },
        partitions,
        bytes: gigabytes * 1_073_741_824,
      },
    ],
    ...settings,
  });

const expectFlatLatency = (
  requestKind: "write" | "strongRead",
  quantile: "P50" | "P99",
  atMost: number,
) =>
  holds(
    alike(
      `${requestKind}Latency${quantile}`,
      atMost,
      "Latency is nearly the same in the slowest and the fastest case.",
      source,
    ),
  );

/**
 * The p99 of 2,500 reads is the 25th slowest and has a standard error of about 3%, so two cases
 * differ by a factor of 1.15 on one seed in a thousand. The two mixes issue different reads, so
 * their bound is wider.
 */
const flatAcrossMixes = [
  expectFlatLatency("strongRead", "P50", 1.05),
  expectFlatLatency("strongRead", "P99", 1.25),
];
const served = [holds(allServed)];
const flatWithinMix = [
  expectFlatLatency("strongRead", "P50", 1.05),
  expectFlatLatency("strongRead", "P99", 1.15),
  expectFlatLatency("write", "P50", 1.05),
  expectFlatLatency("write", "P99", 1.15),
];
const servedAndFlat = [...served, ...flatWithinMix];
const writesTakeLonger = holds(
  above(
    "writeLatencyP50",
    "strongReadLatencyP50",
    "A write takes longer than a read because it waits for a second zone.",
    source,
  ),
);

const formatCaseName = ({ mix, gigabytes, perSecond }: LoadPoint): string =>
  `${gigabytes} GB, ${countText(perSecond)} requests/s, ${100 - 100 * writeFractions[mix]} % reads`;

const createCase = (loadPoint: LoadPoint, expectations: Case["expect"]): Case => ({
  name: formatCaseName(loadPoint),
  system: createSystem(loadPoint),
  workload: createWorkload(loadPoint, true),
  ...(loadPoint.duration !== undefined && { duration: loadPoint.duration }),
  expect: [writesTakeLonger, ...expectations],
});

const singlePartition: LoadPoint = { mix: "A", partitions: 1, gigabytes: 1, perSecond: 500 };
/**
 * The requests take 1.25 s, after which 100 partitions would only exchange heartbeats. Some of them
 * archive their logs within 5 s. Smaller tables need the full duration for that check.
 */
const largeAndBusy = { partitions: 100, gigabytes: 800, perSecond: 4_000, duration: seconds(5) };

/**
 * Each case sends about 5,000 requests regardless of the rate. Cases with the same seed and mix
 * request the same keys in the same order. No warm-up is excluded, because routers start with their
 * routes and groups start with leaders.
 *
 * There is no CPU queueing. At 4,000 requests per second and 0.2 ms each, the three routers use 0.8
 * of their 24 cores, and the twelve storage nodes spend 20 to 50 µs per request. The time to read a
 * page from disk does not depend on the table size.
 */
export default scenario({
  name: "latency-flat-in-size-and-rate",
  topic: "cost",
  question: "Does DynamoDB latency depend on table size or request rate?",
  answer: {
    outcome: [
      about(
        ["1 GB, 50 requests/s, 50 % reads", "800 GB, 4,000 requests/s, 50 % reads"],
        (small, large) =>
          `median write latency was ${small.figure("writeLatencyP50")} at 1 GB and 50 requests per second, and ${large.figure("writeLatencyP50")} at 800 GB and 4,000 per second`,
      ),
    ],
    result: [
      about(
        ["1 GB, 50 requests/s, 50 % reads", "800 GB, 4,000 requests/s, 50 % reads"],
        "With 50 % reads, median read and write latency changed by at most 5 % with table size and request rate.",
      ),
      about(
        "one undersized partition, 500 requests/s",
        "An undersized partition throttled requests instead of slowing down.",
      ),
    ],
    cause: [
      about(
        "800 GB, 4,000 requests/s, 50 % reads",
        "A larger table has more partitions, and each request goes to only one. The model assumes that a disk read takes the same time at any table size.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["1 GB, 50 requests/s, 50 % reads", "800 GB, 4,000 requests/s, 50 % reads"],
    metrics: ["writeLatencyP50", "strongReadLatencyP50", "requestsServed"],
  },
  source,
  claims: ["H6"],
  figures: {
    H6: ["writeLatencyP50", "writeLatencyP99", "strongReadLatencyP50", "strongReadLatencyP99"],
  },

  topology: threeZones({ machines: 4, clients: 4 }),
  faults: [],
  duration,
  settle: seconds(2),
  seeds: { first: 1, count: 20 },

  cases: [
    createCase({ mix: "A", partitions: 1, gigabytes: 1, perSecond: 50 }, served),
    createCase({ mix: "A", partitions: 1, gigabytes: 1, perSecond: 500 }, servedAndFlat),
    createCase({ mix: "A", partitions: 10, gigabytes: 80, perSecond: 1_000 }, servedAndFlat),
    createCase({ mix: "A", partitions: 100, gigabytes: 800, perSecond: 50 }, servedAndFlat),
    createCase({ mix: "A", ...largeAndBusy }, servedAndFlat),
    {
      // One partition with a tenth of the published limits. Of 2,500 writes in 10 s, it admits the
      // 100 in its initial token bucket plus 100 per second, so 1,400 of 5,000 requests are
      // throttled.
      name: "one undersized partition, 500 requests/s",
      system: createSystem(singlePartition, { partitionWriteLimit: 100, partitionReadLimit: 300 }),
      workload: createWorkload(singlePartition, false),
      expect: [
        breaks(allServed, "the partition throttles traffic above its limit"),
        holds(
          within(
            "throttledShare",
            { atLeast: 0.25, atMost: 0.31 },
            "Writes above the limit are throttled, and reads are not.",
            source,
          ),
        ),
        writesTakeLonger,
        ...flatWithinMix,
      ],
    },
    // Mix B has only 250 writes, too few to estimate a p99 within 15%, so only reads are compared.
    // A router that rarely writes holds few write tokens, so a write may be throttled.
    createCase({ mix: "B", partitions: 1, gigabytes: 1, perSecond: 50 }, flatAcrossMixes),
    createCase({ mix: "B", ...largeAndBusy }, flatAcrossMixes),
  ],
});
