import { within } from "../../../properties/checks/figures/figures.ts";
import { queriesAreCorrect } from "../../../properties/checks/histories/queries-are-correct.ts";
import { scansAreComplete } from "../../../properties/checks/histories/scans-are-complete.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import type { Mix } from "../../../sim/client/workload/mix.ts";
import type { Queries } from "../../../sim/client/workload/page-choice.ts";
import {
  drawnSorts,
  randomIds,
  type SortChoice,
  timeSortable,
} from "../../../sim/client/workload/sort-keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { Bug } from "../../../sim/systems/dynamodb/bugs.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

interface TenantOptions {
  readonly perSecond?: number;
  readonly mix?: Partial<Mix>;
  readonly keys?: number;
  readonly sort?: SortChoice;
  readonly valueBytes?: number;
  readonly queries?: Queries;
}

/** Each tenant both writes and queries. Tenants of the same table share the same items. */
const createTenant = (name: string, table: string, options: TenantOptions): Tenant => {
  const { perSecond = 40, mix = { put: 0.4, delete: 0.1, query: 0.5 }, keys = 12 } = options;
  const { sort = drawnSorts({ of: 30 }), queries, valueBytes } = options;
  return {
    name,
    zones: { a: 1, b: 1, c: 1 },
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix,
      keys: uniformKeys({ keys }),
      sort,
      table,
      reads: "strong",
      ...(queries === undefined ? {} : { queries }),
      ...(valueBytes === undefined ? {} : { valueBytes }),
      scans: { limit: 40 },
    }),
  };
};

/** The tenants cover different sort key conditions, limits and directions. */
const tenants: readonly Tenant[] = [
  createTenant("all", "orders", { queries: { wants: { kind: "all" }, limit: 7 } }),
  createTenant("backwards", "orders", {
    queries: { wants: { kind: "all" }, backwards: true, limit: 7 },
  }),
  createTenant("range", "orders", { queries: { wants: { kind: "up-to", count: 8 } } }),
  createTenant("newest", "orders", { queries: { wants: { kind: "newest", count: 5 } } }),
  createTenant("one", "orders", { queries: { wants: { kind: "equals" } } }),
  createTenant("prefix", "notes", {
    sort: randomIds,
    queries: { wants: { kind: "prefix", letters: 1 } },
  }),
  createTenant("lately", "events", {
    sort: timeSortable,
    queries: { wants: { kind: "last", within: ms(500) } },
  }),
  // A page ends with the item that reaches 1,048,576 bytes, which is the third 400,000-byte item.
  // Each of the two partition keys has up to five items, or two pages. A write costs 391 WCU, so
  // the rate is low.
  createTenant("large", "photos", {
    perSecond: 6,
    mix: { put: 0.5, query: 0.5 },
    keys: 2,
    sort: drawnSorts({ of: 5 }),
    valueBytes: 400_000,
  }),
  createTenant("scan", "orders", { perSecond: 4, mix: { scan: 1 } }),
];

const capacity = { mode: "on-demand" } as const;

const createSystem = (bugs: readonly Bug[] = []) =>
  fleet({
    tables: [
      { name: "orders", capacity, sorted: true, partitions: 4 },
      { name: "notes", capacity, sorted: true, partitions: 2 },
      { name: "events", capacity, sorted: true, partitions: 1 },
      { name: "photos", capacity, sorted: true, partitions: 2 },
    ],
    bugs,
  });

/**
 * A partition key has at most 30 items of 900 bytes, which cost 7 RCU in five pages of seven items.
 * The 400 KB items come in pages of three, which cost 98 x 3 = 294 RCU.
 */
const paginates = within(
  "pagesPerQuery",
  { atLeast: 1.05 },
  "Some queries take more than one page.",
  "developer guide, Query (1 MB per page, Limit)",
);

export default scenario({
  name: "queries-in-key-order",
  topic: "keys",
  question: "Does a paginated query return all matching items in order, even during a failover?",
  answer: {
    outcome: [
      about(
        "a leader crashes",
        ({ finding }) =>
          `${finding("queries-are-correct", "complete and ordered query results")} in a run with a leader crash`,
      ),
    ],
    result: [about("a leader crashes", "A leader crash did not disturb pagination.")],
    cause: [
      about(
        "a leader crashes",
        "A partition stores its items in key order, and each page returns its last key, from which any leader can continue.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["no faults", "a leader crashes"],
    metrics: ["queries-are-correct", "scans-are-complete", "queryPages"],
    labels: {
      "queries-are-correct": "queries are complete and in order",
      "scans-are-complete": "scans are complete",
    },
  },
  source: "developer guide, key conditions of queries; claim K1",
  claims: ["K1"],
  figures: { K1: ["queryPages", "pagesPerQuery", "itemsPerQuery", "rcuPerQuery"] },

  topology: threeZones({ machines: 2 }),
  tenants,
  faults: [],
  duration: seconds(5),
  settle: seconds(5),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "no faults",
      system: createSystem(),
      expect: [holds(queriesAreCorrect), holds(scansAreComplete), holds(paginates)],
    },
    {
      name: "a leader crashes",
      system: createSystem(),
      faults: [crash({ machine: "storage-a-1", from: seconds(1), until: seconds(4) })],
      expect: [holds(queriesAreCorrect), holds(scansAreComplete), reached("election-won")],
    },
    {
      name: "bug: queries ignore the sort direction",
      system: createSystem(["backwards-read-forwards"]),
      expect: [
        breaks(
          queriesAreCorrect,
          "a query for the five newest items returns the five oldest, in the wrong order",
        ),
      ],
    },
    {
      name: "bug: scans skip partitions",
      system: createSystem(["page-without-what-lies-behind"]),
      expect: [breaks(scansAreComplete, "the scan stops after the table's first partition")],
    },
  ],
});
