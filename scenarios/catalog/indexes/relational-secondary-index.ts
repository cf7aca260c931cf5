import { within } from "../../../properties/checks/figures/figures.ts";
import { neverBackInTime } from "../../../properties/checks/histories/never-back-in-time.ts";
import { relationalIndexesMatchTables } from "../../../properties/systems/relational/finals/relational-indexes-match-tables.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { relational } from "../../systems/relational.ts";
import { catalogScenario } from "../catalog-scenario.ts";
import { threeZones } from "../three-zones.ts";

const source = "claim K8; MySQL manual, clustered and secondary indexes; developer guide, GSI";

const customers = prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 25 }) });

/** Writes reassign orders between customers, and queries fetch the orders of one customer. */
const createWorkload = (reads: "strong" | "eventual") =>
  openLoop({
    arrivals: poisson({ perSecond: 200 }),
    mix: { put: 0.4, query: 0.6 },
    keys: uniformKeys({ keys: 25 }),
    table: "orders",
    attributes: [{ name: "customer", values: customers }],
    queries: { wants: { kind: "all" }, index: { name: "by-customer", by: "customer", reads } },
  });

export default catalogScenario({
  name: "relational-secondary-index",
  topic: "indexes",
  question:
    "How does a relational secondary index compare with a DynamoDB GSI in consistency and cost?",
  answer: {
    outcome: [
      about(
        "relational",
        ({ figure }) =>
          `${figure("strongOwnWriteMissRate")} of rows missed the client's own write with a relational index (${figure("rowLookupsPerQuery")} lookups per query)`,
      ),
      about(
        "DynamoDB GSI",
        ({ figure }) => `${figure("indexOwnWriteMissRate")} missed it with a GSI`,
      ),
    ],
    result: [
      about(
        "relational",
        "The relational index showed every write immediately, but each matching row needed another lookup.",
      ),
      about(
        "DynamoDB GSI",
        ({ figure }) => `The GSI lagged by an assumed ${figure("indexLagP50")} at the median.`,
      ),
    ],
    cause: [
      about(
        "relational",
        "A relational index is updated in the same transaction as the row, but stores only a pointer to it.",
      ),
      about("DynamoDB GSI", "A GSI is updated after the write is acknowledged."),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["relational", "DynamoDB GSI"],
    metrics: [
      "indexOwnWriteMissRate|strongOwnWriteMissRate",
      "rowLookupsPerQuery",
      "queryLatencyP50",
    ],
    labels: {
      relational: "relational secondary index",
      "indexOwnWriteMissRate|strongOwnWriteMissRate": "rows that missed the client's own write",
      rowLookupsPerQuery: "lookups per query",
    },
  },
  source,
  claims: ["K8"],
  figures: {
    K8: [
      "strongOwnWriteMissRate",
      "rowLookupsPerQuery",
      "writeLatencyP50",
      "queryLatencyP50",
      "indexOwnWriteMissRate",
      "indexLagP50",
      "indexLagP99",
    ],
  },

  topology: threeZones({ clients: 2 }),
  faults: [],
  duration: seconds(4),
  settle: seconds(3),
  seeds: { first: 1, count: 50 },

  cases: [
    {
      system: relational({
        indexes: [{ name: "by-customer", key: "customer", table: "orders" }],
      }),
      workload: createWorkload("strong"),
      expect: [
        holds(relationalIndexesMatchTables),
        holds(neverBackInTime("strong")),
        holds(
          within(
            "rowLookupsPerQuery",
            { atLeast: 1.6, atMost: 2.4 },
            "A query for one row needs two lookups: one in the index and one for the row.",
            source,
          ),
        ),
      ],
    },
    {
      name: "DynamoDB GSI",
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
      workload: createWorkload("eventual"),
      expect: [
        breaks(
          neverBackInTime("index"),
          "the GSI receives a write after the client gets its acknowledgment",
        ),
        holds(within("indexLagP50", { atLeast: 5 }, "The GSI lags by about 10 ms.", source)),
      ],
    },
  ],
});
