import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { lognormal } from "../../../sim/kernel/random/distribution.ts";
import { minutes, ms, seconds } from "../../../sim/kernel/time.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { fleet } from "../../systems/dynamodb.ts";

const source = "Cassandra's manual, secondary indexes; claim K7; developer guide, GSI";

const machines = { a: 22, b: 21, c: 21 };
const all = 64;

/** One copy of each key; the other machines wait outside the ring. */
const ring = (nodes: number) =>
  cassandra({ copies: 1, zonesAre: "nothing", joining: all - nodes, joinAfter: minutes(60) });

const asking = (nodes: number) =>
  within("nodesAskedEach", { atLeast: nodes, atMost: nodes }, "A query asks every node.", source);

const faster = (atMost: number) =>
  timesThatOf(
    "64 nodes",
    "queryLatencyP50",
    { atMost },
    "Fewer answers to wait for: the last one comes sooner.",
    source,
  );

const asLongAsOnTheRing = timesThatOf(
  "64 nodes",
  "queryLatencyP50",
  { atLeast: 1 },
  "A query takes as long as the slowest of 64 nodes.",
  source,
);

/** One message in a hundred takes ten times as long as most, as where machines pause now and then. */
const paused = lognormal({ median: ms(0.4), p99: ms(4) });

export default scenario({
  name: "index-over-the-whole-ring",
  topic: "indexes",
  question:
    "Each node of Cassandra indexes its own rows: how long does a query take that has to ask them all?",
  answer: ({ figure }) => [
    `With 64 nodes ${figure("queryLatencyP50", "64 nodes")} in the median, with 4 nodes ${figure("queryLatencyP50", "4 nodes")}; an index with partitions of its own takes ${figure("queryLatencyP50", "global index")}.`,
    "Any node may have what is asked for, and the slowest answer counts.",
  ],
  source,
  claims: ["K7"],
  figures: { K7: ["nodesAskedEach", "queryLatencyP50", "queryLatencyP99"] },

  topology: {
    zones: Object.entries(machines).map(([name, count]) => ({ name, machines: count, clients: 2 })),
    // Everybody is as far from everybody, so that only the number of nodes differs.
    withinZone: paused,
    acrossZones: paused,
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
      name: "64 nodes",
      system: ring(64),
      expect: [holds(allServed), holds(asking(64)), reached("index-asked", 1_000)],
    },
    { name: "16 nodes", system: ring(16), expect: [holds(allServed), holds(asking(16))] },
    {
      name: "4 nodes",
      system: ring(4),
      expect: [holds(allServed), holds(asking(4)), holds(faster(0.9))],
    },
    {
      name: "1 node",
      system: ring(1),
      expect: [holds(allServed), holds(asking(1)), holds(faster(0.8))],
    },
    {
      name: "global index",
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
        holds(faster(0.9)),
        breaks(asLongAsOnTheRing, "one partition of the index has all that is asked for"),
      ],
    },
  ],
});
