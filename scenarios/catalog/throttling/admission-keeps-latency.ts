import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { throttlingErrorsAreCorrect } from "../../../properties/systems/dynamodb/histories/throttling-errors-are-correct.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { ms, seconds, us } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import {
  breaks,
  type Case,
  type Expectation,
  holds,
  scenario,
  type Tenant,
} from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";
import { relational } from "../../systems/relational.ts";
import { threeZones } from "../three-zones.ts";

const source = "developer guide, burst and adaptive capacity (3,000 and 1,000); ATC '22, §4.2";
const published = { reads: 3_000, writes: 1_000 } as const;

const load = {
  reads: "strong",
  keys: uniformKeys({ keys: 500 }),
  table: "orders",
  retries: false,
} as const;

/**
 * Offers a multiple of the partition limits, with three strong reads per write and one capacity
 * unit per request.
 */
const createWorkload = (times: number) =>
  openLoop({
    ...load,
    arrivals: poisson({ perSecond: (published.reads + published.writes) * times }),
    writes: 0.25,
  });

const zones = { a: 3, b: 3, c: 3 };

/**
 * Creates the "steady" tenant, whose traffic is measured. `times` is the multiple of the partition
 * limits that it offers.
 */
const steady = (times: number, { from = seconds(0), until = seconds(1) } = {}): Tenant[] => [
  { name: "steady", workload: createWorkload(times), zones, from, until },
];

const warmUpEnd = ms(1_100);

/**
 * An idle partition has one second of tokens, which a load of twice the limits uses up in one
 * second. The first tenant offers 2,000 WCU and a few reads. The second offers 6,500 RCU as reads
 * of one item of just under 20 KB, which cost 5 RCU each.
 */
const warmUp: readonly Tenant[] = [
  {
    name: "first",
    workload: openLoop({ ...load, arrivals: poisson({ perSecond: 2_100 }), writes: 0.95 }),
    zones,
    until: warmUpEnd,
  },
  {
    name: "large",
    workload: openLoop({
      ...load,
      arrivals: poisson({ perSecond: 1_300 }),
      writes: 0,
      keys: prefixed({ prefix: "large-", keys: uniformKeys({ keys: 1 }) }),
      valueBytes: 20_000,
      finds: true,
    }),
    zones,
    until: warmUpEnd,
  },
];

/**
 * Creates a table with one partition, whose leader's node can handle 2.8 times the partition
 * limits. At the limits, 3,000 x 60 µs + 1,000 x 180 µs is 36% utilization. 2.5 times the limits is
 * 90%, and four times is 144%, which overloads the node. "gac" means global admission control.
 */
const createSystem = (admission: NonNullable<FleetOptions["admission"]>) =>
  fleet({
    // Raises the table's own limits to 80,000 reads and writes per second, so that they do not
    // interfere.
    tables: [
      {
        name: "orders",
        capacity: { mode: "on-demand", peakRead: 40_000, peakWrite: 40_000 },
        partitions: 1,
      },
    ],
    tableQuota: 80_000,
    nodeCpuTimePerRcu: us(60),
    nodeCpuTimePerWcu: us(180),
    admission,
  });

/**
 * Checks that p99 latency at half the limits is at most about 10% lower than at twice the limits.
 * The true difference is about 2%, because the node is busier. The slowest reads wait for a disk
 * page, and with the same seed the nth page read takes the same time in every case. Each case
 * measures 9,000 reads and the warm-up has few, so the cases share most of those times. The ratio
 * of two p99 latencies then has a standard error of about 1.6%. Writes vary less than reads.
 */
const noFaster = (operation: "write" | "read") =>
  timesThatOf(
    "twice the limits",
    `steady.${operation}LatencyP99`,
    { atLeast: 0.91 },
    "The p99 latency at half the limits is barely lower than that of admitted requests at twice the limits.",
    "ATC '22, §4.2 (predictable performance); claim H1",
  );

const latencyUnchanged = (
  operation: "write" | "writeAttempt" | "read",
  baselineCase = "half the limits",
) =>
  timesThatOf(
    baselineCase,
    `steady.${operation}LatencyP99`,
    { atMost: 1.1 },
    "Admitted requests are as fast as on a partition at half its limits.",
    "ATC '22, §4.2 (predictable performance); claim H1",
  );

const admitted = (operation: "reads" | "writes") =>
  within(
    `steady.${operation}AdmittedPerSecond`,
    { atLeast: published[operation] * 0.98, atMost: published[operation] * 1.02 },
    "A partition serves its published limit and no more.",
    source,
  );

const errorNamesLimit = throttlingErrorsAreCorrect({
  exception: "ThrottlingException",
  read: "TableReadKeyRangeThroughputExceeded",
  write: "TableWriteKeyRangeThroughputExceeded",
  within: ms(10),
});

const mostRequestsServed = within(
  "steady.served",
  { atLeast: 0.95 },
  "At least 95% of requests succeed before they time out.",
  "control run: the offered load exceeds the node's capacity",
);

const createControlCase = (
  name: string,
  tenants: readonly Tenant[],
  extraExpectations: readonly Expectation[],
): Case => ({
  name: `${name}, no admission control`,
  system: createSystem("none"),
  tenants,
  expect: [
    breaks(latencyUnchanged("write"), "every request is accepted and queues for the CPU"),
    breaks(latencyUnchanged("read"), "reads queue behind writes and other reads"),
    ...extraExpectations,
  ],
});

export default scenario({
  name: "admission-keeps-latency",
  topic: "throttling",
  question: "What happens to a partition's p99 latency when traffic exceeds its limits?",
  answer: {
    outcome: [
      about(
        ["twice the limits", "half the limits"],
        (twice, half) =>
          `the p99 latency of admitted writes was ${twice.figure("steady.writeLatencyP99")} at twice the limits and ${half.figure("steady.writeLatencyP99")} at half the limits`,
      ),
    ],
    result: [
      about(
        ["twice the limits", "half the limits"],
        "Admitted requests stayed about as fast as under light traffic.",
      ),
      about(
        "4 times the limits, no admission control",
        "Without admission control, latency rose sharply.",
      ),
    ],
    cause: [
      about(
        "twice the limits",
        "Requests above the limit are throttled immediately, so no queue builds up.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["twice the limits", "4 times the limits, no admission control"],
    metrics: [
      "steady.writesOfferedPerSecond",
      "steady.writesAdmittedPerSecond",
      "steady.writeLatencyP99",
      "steady.readLatencyP99",
    ],
    labels: {
      "steady.writesOfferedPerSecond": "writes requested per second",
      "steady.writesAdmittedPerSecond": "writes served per second",
      "steady.writeLatencyP99": "p99 write latency",
      "steady.readLatencyP99": "p99 read latency",
    },
  },
  source,
  claims: ["H1"],
  figures: {
    H1: [
      "steady.readsOfferedPerSecond",
      "steady.readsAdmittedPerSecond",
      "steady.writesOfferedPerSecond",
      "steady.writesAdmittedPerSecond",
      "steady.writeLatencyP99",
    ],
  },

  topology: threeZones(),
  faults: [],
  duration: ms(4_000),
  settle: ms(1_000),
  seeds: { first: 1, count: 20 },

  // Cases outlast their traffic, which costs few events and lets more seeds check the log archive.
  client: { maxConnections: 0 },
  cases: [
    {
      name: "twice the limits",
      system: createSystem("gac"),
      tenants: [...warmUp, ...steady(2, { from: warmUpEnd, until: ms(4_100) })],
      duration: seconds(10),
      expect: [holds(admitted("writes")), holds(admitted("reads")), holds(errorNamesLimit)],
    },
    {
      name: "half the limits",
      system: createSystem("gac"),
      tenants: steady(0.5, { until: seconds(6) }),
      duration: seconds(16),
      expect: [holds(noFaster("write")), holds(noFaster("read"))],
    },
    {
      name: "at the limits",
      system: createSystem("gac"),
      tenants: steady(1, { until: seconds(3) }),
      duration: seconds(8),
      expect: [holds(latencyUnchanged("write")), holds(latencyUnchanged("read"))],
    },
    createControlCase("2.5 times the limits", steady(2.5), []),
    createControlCase("4 times the limits", steady(4), [
      breaks(
        mostRequestsServed,
        "the queue grows by 0.44 s per second, so waiting requests time out",
      ),
    ]),
    // The server's log disk handles about 6,700 commits per second without group commit.
    {
      name: "relational server, half the limits",
      system: relational({ synchronousStandbys: 1, lockService: "shared", groupCommit: false }),
      tenants: steady(0.5),
      expect: [],
    },
    {
      name: "relational server, 8 times the limits",
      system: relational({ synchronousStandbys: 1, lockService: "shared", groupCommit: false }),
      tenants: steady(8, { until: ms(300) }),
      expect: [
        breaks(
          // Requests fail until the server has started, so only served attempts have an exact p99.
          latencyUnchanged("writeAttempt", "relational server, half the limits"),
          "commits queue for the CPU and the disk",
        ),
      ],
    },
  ],
});
