import { timesThatOf } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { noStaleRowsInQueries } from "../../../properties/checks/histories/no-stale-rows-in-queries.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { connectionReset } from "../../../sim/faults/connection-reset.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { catalogScenario } from "../catalog-scenario.ts";
import { threeZones } from "../three-zones.ts";

/** Writes reassign orders between customers, and queries fetch all orders of one customer. */
const createWorkload = (reads: "ONE" | "QUORUM" | "eventual") =>
  openLoop({
    arrivals: poisson({ perSecond: 150 }),
    mix: { put: 0.5, query: 0.5 },
    keys: uniformKeys({ keys: 100 }),
    table: "orders",
    attributes: [
      {
        name: "customer",
        values: prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 20 }) }),
      },
    ],
    queries: { wants: { kind: "all" }, index: { name: "customer", by: "customer", reads } },
  });

/** Clocks are exact here, so that only the consistency level can cause stale rows. */
const system = cassandra({ clockError: ms(0) });

const storage = ["a", "b", "c"].flatMap((zone) => [`storage-${zone}-1`, `storage-${zone}-2`]);

/**
 * A replica that missed a write still indexes the order under its old customer. At QUORUM, the
 * coordinator fetches from the other replicas every row that only some of them returned.
 */
export default catalogScenario({
  name: "cassandra-index-consistency",
  topic: "indexes",
  question: "Can a Cassandra secondary index query return stale rows at ONE and at QUORUM?",
  answer: {
    outcome: [
      about(
        "Cassandra at ONE",
        ({ finding }) =>
          `${finding("no-stale-rows-in-queries", "no stale rows in index queries")} at ONE`,
      ),
      about(
        "Cassandra at QUORUM",
        ({ finding }) =>
          `${finding("no-stale-rows-in-queries", "no stale rows in index queries")} at QUORUM`,
      ),
    ],
    result: [
      about(
        "Cassandra at ONE",
        "At ONE, queries returned orders that had moved to other customers.",
      ),
      about("Cassandra at QUORUM", "At QUORUM, they returned only current rows."),
    ],
    cause: [
      about("Cassandra at ONE", "A single replica may have missed a write."),
      about("Cassandra at QUORUM", "QUORUM waits for several replicas and compares their rows."),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["Cassandra at ONE", "Cassandra at QUORUM"],
    metrics: ["no-stale-rows-in-queries", "queryLatencyP50", "nodesPerQuery"],
    labels: {
      "no-stale-rows-in-queries": "queries returned only current rows",
    },
  },
  source: "Cassandra's manual, secondary indexes; CASSANDRA-8272",
  claims: [],
  figures: { "–": ["queryLatencyP50", "nodesPerQuery", "readRepairs"] },

  topology: threeZones({ machines: 2, clients: 2 }),
  faults: [
    connectionReset({
      share: 0.04,
      between: [storage, storage],
      from: seconds(1),
      until: seconds(4),
    }),
  ],
  duration: seconds(5),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "Cassandra at ONE",
      system,
      workload: createWorkload("ONE"),
      expect: [
        breaks(noStaleRowsInQueries, "the single replica that responds may have missed a write"),
      ],
    },
    {
      name: "Cassandra at QUORUM",
      system,
      workload: createWorkload("QUORUM"),
      expect: [
        holds(noStaleRowsInQueries),
        holds(
          timesThatOf(
            "Cassandra at ONE",
            "queryLatencyP50",
            { atLeast: 1.2 },
            "A QUORUM query is slower because it reads from more replicas, and from some twice.",
            "CASSANDRA-8273",
          ),
        ),
        reached("index-compared", 5),
      ],
    },
    {
      name: "DynamoDB GSI",
      duration: seconds(2),
      workload: createWorkload("eventual"),
      faults: [],
      system: fleet({
        tables: [
          {
            name: "orders",
            capacity: { mode: "on-demand" },
            partitions: 2,
            indexes: [{ name: "customer", key: "customer", partitions: 2 }],
          },
        ],
      }),
      expect: [holds(allServed), breaks(noStaleRowsInQueries, "a GSI is updated asynchronously")],
    },
  ],
});
