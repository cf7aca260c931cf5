import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { queriesAreCorrect } from "../../../properties/checks/histories/queries-are-correct.ts";
import { scansAreComplete } from "../../../properties/checks/histories/scans-are-complete.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import {
  randomIds,
  type SortChoice,
  timeSortable,
} from "../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

const source = "claim K2; developer guide, read and write operations";

const zones = { a: 1, b: 1, c: 1 };
const customers = uniformKeys({ keys: 10 });
const orderIds = uniformKeys({ keys: 1 << 30 });

type TenantWorkload = Omit<Load, "table"> & { readonly perSecond: number };

const createTenant = (name: string, { perSecond, ...load }: TenantWorkload): Tenant => ({
  name,
  zones,
  workload: openLoop({
    arrivals: poisson({ perSecond }),
    table: "orders",
    reads: "strong",
    ...load,
  }),
});

/** Writes 200 orders per second across ten customers, for 5 s. */
const shop = (load: Pick<Load, "keys" | "sort">): Tenant =>
  createTenant("shop", { perSecond: 200, mix: { put: 1 }, ...load });

/** Reads during the last second, when the table has 800 to 1,000 orders. */
const support = (load: Omit<TenantWorkload, "perSecond">): Tenant => ({
  ...createTenant("support", { perSecond: 40, ...load }),
  from: seconds(4),
});

const customersOrders = (sort: SortChoice, wants: "last second" | "all"): readonly Tenant[] => [
  shop({ keys: customers, sort }),
  support({
    mix: { query: 1 },
    keys: customers,
    sort,
    queries: { wants: wants === "all" ? { kind: "all" } : { kind: "last", within: seconds(1) } },
  }),
];

const createSystem = (sorted: boolean) =>
  fleet({
    tables: [{ name: "orders", capacity: { mode: "on-demand" }, sorted, partitions: 4 }],
  });

/**
 * A customer's last second has 20 orders of 931 bytes. That is 18,620 bytes, or five 4,096-byte
 * read units.
 */
const fewUnits = (operation: "query" | "scan") =>
  within(
    operation === "query" ? "rcuPerQuery" : "rcuPerScan",
    { atMost: 7 },
    "Fetching one second of orders costs only the RCU for those orders (1 per 4 KB).",
    source,
  );
const onePage = within(
  "pagesPerQuery",
  { atMost: 1 },
  "Each query needs only one request.",
  source,
);

/**
 * An item has a 5-byte partition key, a 26- or 36-byte sort key and a 900-byte value. The 20 wanted
 * orders cost 5 RCU, the customer's 80 to 100 orders cost 21, and all 800 to 1,000 orders cost 205.
 */
export default scenario({
  name: "one-query-for-a-customers-orders",
  topic: "keys",
  question: "How does key design affect the cost of fetching a customer's recent orders?",
  answer: {
    outcome: [
      about(
        [
          "query, time-sortable ID as sort key",
          "query, random ID as sort key",
          "filtered scan, order ID as partition key",
        ],
        (sortable, random, scan) =>
          `a fetch cost ${sortable.figure("rcuPerQuery")} RCU with a time-sortable ID, ${random.figure("rcuPerQuery")} RCU with a random ID and ${scan.figure("rcuPerScan")} RCU with a filtered scan`,
      ),
    ],
    result: [
      about(
        "query, time-sortable ID as sort key",
        "With a time-sortable ID as sort key, a query read only the recent orders.",
      ),
      about(
        "query, random ID as sort key",
        "With a random ID, it read all of the customer's orders.",
      ),
      about("filtered scan, order ID as partition key", "A scan read the whole table."),
    ],
    cause: [
      about(
        "filtered scan, order ID as partition key",
        "A request is billed for everything that it reads, including the items that a filter discards.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["query, time-sortable ID as sort key", "query, random ID as sort key"],
    metrics: ["rcuPerQuery|rcuPerScan"],
    labels: {
      "rcuPerQuery|rcuPerScan": "RCU to fetch one customer's recent orders",
    },
  },
  source,
  claims: ["K2"],
  figures: { K2: ["rcuPerQuery", "pagesPerQuery", "itemsPerQuery"] },

  topology: threeZones({ machines: 2 }),
  faults: [],
  duration: seconds(5),
  settle: seconds(2),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "query, time-sortable ID as sort key",
      system: createSystem(true),
      tenants: customersOrders(timeSortable, "last second"),
      expect: [
        holds(allServed),
        holds(queriesAreCorrect),
        holds(onePage),
        holds(fewUnits("query")),
      ],
    },
    {
      // The query cannot select a time range, so it reads all of the customer's orders and the
      // application filters them.
      name: "query, random ID as sort key",
      system: createSystem(true),
      tenants: customersOrders(randomIds, "all"),
      expect: [
        holds(allServed),
        holds(queriesAreCorrect),
        breaks(
          fewUnits("query"),
          "the query reads all of the customer's orders, regardless of their time",
        ),
        holds(
          timesThatOf(
            "query, time-sortable ID as sort key",
            "rcuPerQuery",
            { atLeast: 3, atMost: 6 },
            "Reading all 80 to 100 orders costs about four times as much as reading 20.",
            source,
          ),
        ),
      ],
    },
    {
      // Customer and time are non-key attributes, so a filter discards items that were already
      // billed.
      name: "filtered scan, order ID as partition key",
      system: createSystem(false),
      tenants: [shop({ keys: orderIds }), support({ mix: { scan: 1 }, keys: orderIds })],
      expect: [
        holds(allServed),
        holds(scansAreComplete),
        breaks(fewUnits("scan"), "a scan reads the whole table, regardless of its filter"),
        holds(
          within(
            "rcuPerScan",
            { atLeast: 150, atMost: 260 },
            "A scan is billed for every item in the table.",
            source,
          ),
        ),
      ],
    },
  ],
});
