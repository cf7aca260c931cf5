import { within } from "../../../properties/figures/figures.ts";
import { neverBackInTime } from "../../../properties/histories/never-back-in-time.ts";
import { relationalIndexesWhole } from "../../../properties/relational/finals/relational-indexes-whole.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { relational } from "../../systems/relational.ts";

const source = "claim K8; MySQL manual, clustered and secondary indexes; developer guide, GSI";

const customers = prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 25 }) });

/** Orders move from customer to customer, while others ask for a customer's orders. */
const load = (reads: "strong" | "eventual") =>
  openLoop({
    arrivals: poisson({ perSecond: 200 }),
    mix: { put: 0.4, query: 0.6 },
    keys: uniformKeys({ keys: 25 }),
    table: "orders",
    attributes: [{ name: "customer", values: customers }],
    queries: { wants: { kind: "all" }, index: { name: "by-customer", by: "customer", reads } },
  });

export default scenario({
  name: "relational-secondary-index",
  topic: "indexes",
  question:
    "A relational index changes with its row: what does that spare its readers, and what does it cost?",
  answer: ({ figure }) => [
    `They see every write at once, for ${figure("lookUpsPerQuery")} look-ups a query; by DynamoDB's global index ${figure("indexUnlikeOwnWrites", "global index")} of rows lack the reader's own write.`,
    "The index changes in the row's own transaction, and says only where the row is.",
  ],
  source,
  claims: ["K8"],
  figures: {
    K8: [
      "strongUnlikeOwnWrites",
      "lookUpsPerQuery",
      "writeLatencyP50",
      "queryLatencyP50",
      "indexUnlikeOwnWrites",
      "indexLagP50",
      "indexLagP99",
    ],
  },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
    ...region,
  },
  faults: [],
  duration: seconds(4),
  settle: seconds(3),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      system: relational({
        indexes: [{ name: "by-customer", key: "customer", table: "orders" }],
      }),
      workload: load("strong"),
      expect: [
        holds(relationalIndexesWhole),
        holds(neverBackInTime("strong")),
        holds(
          within(
            "lookUpsPerQuery",
            { atLeast: 1.6, atMost: 2.4 },
            "A query for one row looks twice: in the index, and then for the row.",
            source,
          ),
        ),
      ],
    },
    {
      name: "global index",
      system: fleet({
        tables: [
          {
            name: "orders",
            capacity: { mode: "on-demand" },
            partitions: 1,
            indexes: [{ name: "by-customer", key: "customer", partitions: 1 }],
          },
        ],
      }),
      workload: load("eventual"),
      expect: [
        breaks(neverBackInTime("index"), "the index hears of a write after its client does"),
        holds(within("indexLagP50", { atLeast: 5 }, "It is some 10 ms behind.", source)),
      ],
    },
  ],
});
