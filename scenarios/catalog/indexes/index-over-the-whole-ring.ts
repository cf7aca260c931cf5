import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { minutes, ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { catalogScenario } from "../catalog-scenario.ts";

const source = "Cassandra's manual, secondary indexes; claim K7; developer guide, GSI";

const machines = { a: 22, b: 21, c: 21 };
const totalNodes = 64;

/** Each key has one replica. The remaining machines stay outside the ring. */
const ring = (nodes: number) =>
  cassandra({
    replicationFactor: 1,
    zoneMapping: "none",
    joiningNodes: totalNodes - nodes,
    joinAfter: minutes(60),
  });

const contactsNodes = (nodes: number) =>
  within(
    "nodesPerQuery",
    { atLeast: nodes, atMost: nodes },
    "A query contacts every node.",
    source,
  );

const fasterThan64Nodes = (atMost: number) =>
  timesThatOf(
    "Cassandra, 64 nodes",
    "queryLatencyP50",
    { atMost },
    "A query is faster when it waits for fewer nodes.",
    source,
  );

const asSlowAs64Nodes = timesThatOf(
  "Cassandra, 64 nodes",
  "queryLatencyP50",
  { atLeast: 1 },
  "A query takes as long as the slowest of 64 nodes.",
  source,
);

/** One message in a hundred takes ten times the median, which models occasional machine pauses. */
const longTailLatency = lognormal({ median: ms(0.4), p99: ms(4) });

export default catalogScenario({
  name: "index-over-the-whole-ring",
  topic: "indexes",
  question: "How does the latency of a Cassandra secondary index query grow with cluster size?",
  answer: {
    outcome: [
      about(
        ["Cassandra, 1 node", "Cassandra, 4 nodes", "Cassandra, 64 nodes"],
        (one, four, many) =>
          `the median index query took ${one.figure("queryLatencyP50")} on 1 Cassandra node, ${four.figure("queryLatencyP50")} on 4 nodes and ${many.figure("queryLatencyP50")} on 64 nodes`,
      ),
    ],
    result: [],
    cause: [
      about(
        "Cassandra, 64 nodes",
        "Each Cassandra node indexes only its own rows, so a query contacts every node and waits for the slowest.",
      ),
      about("DynamoDB GSI", "A GSI keeps all entries of a key in one partition."),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["Cassandra, 64 nodes", "DynamoDB GSI"],
    metrics: ["nodesPerQuery", "queryLatencyP50", "queryLatencyP99"],
  },
  source,
  claims: ["K7"],
  figures: { K7: ["nodesPerQuery", "queryLatencyP50", "queryLatencyP99"] },

  topology: {
    timerPhases: "random",
    zones: Object.entries(machines).map(([name, count]) => ({ name, machines: count, clients: 2 })),
    // Latency is the same between all machines, so that the cases differ only in the number of
    // nodes.
    withinZone: longTailLatency,
    acrossZones: longTailLatency,
  },
  workload: openLoop({
    arrivals: poisson({ perSecond: 60 }),
    mix: { put: 0.4, query: 0.6 },
    keys: uniformKeys({ keys: 400 }),
    table: "orders",
    attributes: [
      {
        name: "customer",
        values: prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 100 }) }),
      },
    ],
    queries: { wants: { kind: "all" }, index: { name: "customer", by: "customer" } },
  }),
  faults: [],
  duration: seconds(2),
  settle: seconds(1),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      name: "Cassandra, 64 nodes",
      system: ring(64),
      expect: [holds(allServed), holds(contactsNodes(64)), reached("index-asked", 1_000)],
    },
    {
      name: "Cassandra, 16 nodes",
      system: ring(16),
      expect: [holds(allServed), holds(contactsNodes(16))],
    },
    {
      name: "Cassandra, 4 nodes",
      system: ring(4),
      expect: [holds(allServed), holds(contactsNodes(4)), holds(fasterThan64Nodes(0.9))],
    },
    {
      name: "Cassandra, 1 node",
      system: ring(1),
      expect: [holds(allServed), holds(contactsNodes(1)), holds(fasterThan64Nodes(0.8))],
    },
    {
      name: "DynamoDB GSI",
      duration: seconds(1),
      system: fleet({
        tables: [
          {
            name: "orders",
            capacity: { mode: "on-demand" },
            partitions: 4,
            indexes: [{ name: "customer", key: "customer", partitions: 4 }],
          },
        ],
      }),
      expect: [
        holds(allServed),
        holds(fasterThan64Nodes(0.9)),
        breaks(asSlowAs64Nodes, "a single GSI partition holds all matching entries"),
      ],
    },
  ],
});
