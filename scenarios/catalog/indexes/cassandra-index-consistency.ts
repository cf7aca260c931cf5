import { noStaleRowsInQueries } from "../../../properties/cassandra/histories/no-stale-rows-in-queries.ts";
import { timesThatOf } from "../../../properties/figures/figures.ts";
import { allServed } from "../../../properties/histories/all-served.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { cassandra } from "../../systems/cassandra.ts";
import { fleet } from "../../systems/dynamodb.ts";

/** Orders that go from customer to customer, and queries for all orders of one. */
const asking = (reads: "ONE" | "QUORUM" | "eventual") =>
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

/** Clocks are exact here, so that stale rows are due to the level alone. */
const system = cassandra({ clockError: ms(0) });

const storage = ["a", "b", "c"].flatMap((zone) => [`storage-${zone}-1`, `storage-${zone}-2`]);

/**
 * A replica that has missed a write still finds the order under its old customer. At QUORUM the coordinator asks the
 * other replicas for every row that not all of them have named.
 */
export default scenario({
  name: "cassandra-index-consistency",
  topic: "indexes",
  question:
    "Orders change hands while Cassandra's index is asked for a customer's: whose orders does it show at ONE and at QUORUM?",
  answer: ({ figure }) => [
    `At ONE also orders that have gone to others, at QUORUM the customer's alone; a query takes ${figure("queryLatencyP50", "ONE")} or ${figure("queryLatencyP50", "QUORUM")}.`,
    "One replica may have missed the write that gave the order away.",
  ],
  source: "Cassandra's manual, secondary indexes; CASSANDRA-8272",
  claims: [],
  figures: { "–": ["queryLatencyP50", "nodesAskedEach", "readRepairs"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 2, clients: 2 })),
    ...region,
  },
  faults: [
    packetLoss({ share: 0.04, between: [storage, storage], from: seconds(1), until: seconds(4) }),
  ],
  duration: seconds(5),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "ONE",
      system,
      workload: asking("ONE"),
      expect: [
        breaks(noStaleRowsInQueries, "the one replica that answers may have missed a write"),
      ],
    },
    {
      name: "QUORUM",
      system,
      workload: asking("QUORUM"),
      expect: [
        holds(noStaleRowsInQueries),
        holds(
          timesThatOf(
            "ONE",
            "queryLatencyP50",
            { atLeast: 1.2 },
            "More replicas answer, and some are asked twice.",
            "CASSANDRA-8273",
          ),
        ),
        reached("index-compared", 5),
      ],
    },
    {
      name: "global index",
      duration: seconds(2),
      workload: asking("eventual"),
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
      expect: [
        holds(allServed),
        breaks(noStaleRowsInQueries, "a global index follows its table a little later"),
      ],
    },
  ],
});
