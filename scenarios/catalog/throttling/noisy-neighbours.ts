import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, us } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

const source =
  "ATC '22, §4.2 (partition buckets, so that one application cannot take most of a node)";
const zones = { a: 2, b: 2, c: 2 };

/** Sends 2,000 requests per second, a quarter of them writes, starting after the hot tenant. */
const neighbor: Tenant = {
  name: "neighbour",
  workload: openLoop({
    arrivals: poisson({ perSecond: 2_000 }),
    writes: 0.25,
    reads: "strong",
    keys: uniformKeys({ keys: 500 }),
    table: "profiles",
    retries: false,
  }),
  zones,
  from: ms(300),
};

/** Sends twelve times the write limit of one partition. */
const hot: Tenant = {
  name: "hot",
  workload: openLoop({
    arrivals: poisson({ perSecond: 12_000 }),
    writes: 1,
    keys: uniformKeys({ keys: 500 }),
    table: "clicks",
    retries: false,
  }),
  zones,
  until: ms(900),
};

/**
 * A node that can handle 10,000 writes or 50,000 reads per second. The first and last tables have
 * their leaders on the same node, and the middle table's leaders are elsewhere.
 */
const createSystem = (overrides: Partial<FleetOptions> = {}) =>
  fleet({
    tables: [
      {
        name: "clicks",
        capacity: { mode: "on-demand", peakRead: 40_000, peakWrite: 40_000 },
        partitions: 1,
      },
      { name: "carts", capacity: { mode: "on-demand" }, partitions: 2 },
      { name: "profiles", capacity: { mode: "on-demand" }, partitions: 1 },
    ],
    tableQuota: 80_000,
    nodeCpuTimePerWcu: us(100),
    ...overrides,
  });

/** Checks that the neighbor's p99 latency is at least 87% of its value beside the hot tenant. */
const noFaster = (operation: "write" | "read") =>
  timesThatOf(
    "with a noisy neighbor",
    `neighbour.${operation}LatencyP99`,
    { atLeast: 0.87 },
    "The neighbor is barely faster alone than next to the hot tenant.",
    source,
  );

/** Checks that the neighbor's p99 latency is at most 15% above its value when it runs alone. */
const asFast = (operation: "write" | "read") =>
  timesThatOf(
    "without a neighbor",
    `neighbour.${operation}LatencyP99`,
    { atMost: 1.15 },
    "The neighbor is as fast as it is without the hot tenant.",
    source,
  );

const available = within(
  "neighbour.served",
  { atLeast: 1 },
  "Every request from the neighbor succeeds.",
  "ATC '22, §6.3 (availability)",
);

export default scenario({
  name: "noisy-neighbours",
  topic: "throttling",
  question:
    "Does a noisy neighbor that sends twelve times its partition limit slow down other tenants?",
  answer: {
    outcome: [
      about(
        ["with a noisy neighbor", "without a neighbor"],
        (beside, alone) =>
          `the other tenant's p99 write latency was ${beside.figure("neighbour.writeLatencyP99")} with a noisy neighbor and ${alone.figure("neighbour.writeLatencyP99")} without one`,
      ),
    ],
    result: [
      about(
        ["with a noisy neighbor", "without a neighbor"],
        "Only the noisy neighbor was throttled.",
      ),
      about(
        "with a noisy neighbor, no partition limits",
        "Without partition limits, it slowed the other tenant down.",
      ),
    ],
    cause: [
      about(
        "with a noisy neighbor",
        "Requests above the partition limit are throttled before they consume the node's resources. In this short run, the admitted rate includes an initial burst.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["with a noisy neighbor", "with a noisy neighbor, no partition limits"],
    metrics: [
      "hot.writesOfferedPerSecond",
      "hot.writesAdmittedPerSecond",
      "neighbour.writeLatencyP99",
    ],
    labels: {
      "hot.writesOfferedPerSecond": "noisy neighbor: writes requested per second",
      "hot.writesAdmittedPerSecond": "noisy neighbor: writes admitted per second",
      "neighbour.writeLatencyP99": "other tenant: p99 write latency",
    },
  },
  source,
  claims: ["H2"],
  figures: {
    H2: [
      "neighbour.served",
      "neighbour.writeLatencyP99",
      "neighbour.readLatencyP99",
      "hot.writesOfferedPerSecond",
      "hot.writesAdmittedPerSecond",
    ],
  },

  topology: threeZones(),
  faults: [],
  duration: ms(1_300),
  settle: ms(1_000),
  seeds: { first: 1, count: 20 },

  client: { maxConnections: 0 },
  cases: [
    {
      name: "with a noisy neighbor",
      system: createSystem(),
      tenants: [neighbor, hot],
      expect: [holds(available), reached("throttled-by-partition", 5_000)],
    },
    {
      name: "without a neighbor",
      system: createSystem(),
      tenants: [neighbor],
      expect: [holds(noFaster("write")), holds(noFaster("read")), holds(available)],
    },
    {
      name: "with a noisy neighbor, no partition limits",
      system: createSystem({ partitionReadLimit: 1_000_000, partitionWriteLimit: 1_000_000 }),
      tenants: [neighbor, hot],
      expect: [
        breaks(asFast("write"), "12,000 writes per second queue at a node that can handle 10,000"),
        breaks(asFast("read"), "reads wait in the same queue as writes"),
      ],
    },
  ],
});
