import test from "ava";
import type { Operation } from "../../../../sim/client/history.ts";
import { at, seconds } from "../../../../sim/kernel/time.ts";
import { expandGlobalTables } from "../../../../sim/systems/dynamodb/global-tables/regions.ts";
import type { IndexSpec, TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import { withIndexTables } from "../../../../sim/systems/dynamodb/tables.ts";
import { readSample } from "../../../checks/samples/read-sample.test-helper.ts";
import { computeBilledCapacity } from "./capacity.ts";
import { computeConsumption } from "./consumption.ts";

const [base] = readSample("# an operation\nclient-1 put k=1 0..1 ok").history.operations;

const asked = (about: Partial<Operation>): Operation => ({
  ...base!,
  item: { table: "orders", key: "k" },
  ...about,
});

const named = (...tables: readonly TableSpec[]): ReadonlyMap<string, TableSpec> =>
  new Map(withIndexTables(expandGlobalTables(tables)).map((table) => [table.name, table]));

const byState: IndexSpec = { name: "by-state", key: "state" };
const onDemand = { mode: "on-demand" } as const;
const orders: TableSpec = { name: "orders", capacity: onDemand, indexes: [byState] };

/** One million requests of each kind, charged as the Developer Guide describes. */
for (const [request, about, expected] of [
  ["a put that an index shows", { units: 1, indexUnits: 1 }, { writes: 1, "copies in indexes": 1 }],
  [
    "a put that a local index shows",
    { units: 2, localIndexUnits: 1 },
    { writes: 1, "copies in indexes": 1 },
  ],
  [
    "a put of a global table in two Regions, with an index",
    { units: 1, indexUnits: 1, otherRegionUnits: 2 },
    { writes: 1, "copies in indexes": 1, "other Regions": 2 },
  ],
  [
    "a transaction of three items",
    { kind: "transact-write", units: 6 },
    { "transactions, writes": 6 },
  ],
  [
    "a transaction whose token was sent again",
    { kind: "transact-write", units: 2, replayed: true },
    { "transactions, reads": 2 },
  ],
  [
    "a transaction that reads three",
    { kind: "transact-get", units: 6 },
    { "transactions, reads": 6 },
  ],
  ["a query", { kind: "query", units: 12.5 }, { reads: 12.5 }],
  ["a read after the load", { kind: "get", units: 1, phase: "audit" }, {}],
] as const) {
  test(`${request} is billed as ${Object.keys(expected).join(" and ") || "nothing"}`, (t) => {
    const { units } = computeConsumption([asked(about)], named(orders), seconds(1));
    t.deepEqual(Object.fromEntries(units.map(({ what, units }) => [what, units])), expected);
  });
}

const second = (number: number) => ({ invoked: at(seconds(number)) });

test("an on-demand table and its index need capacity for their busiest minute at 70% utilization", (t) => {
  const tables = named(orders);
  const operations = [
    asked({ ...second(10), units: 60 * 7, indexUnits: 60 * 14 }),
    asked({ ...second(59), units: 60 * 7 }),
    asked({ ...second(61), units: 60 }),
    asked({ ...second(70), kind: "query", units: 60 * 21, range: { ...page, index: "by-state" } }),
  ];
  const { busiest } = computeConsumption(operations, tables, seconds(300));
  t.deepEqual(busiest.get("orders"), { read: 0, write: 14 });
  t.deepEqual(busiest.get("orders/by-state"), { read: 21, write: 14 });
  // The minimum provisioned capacity is one unit.
  t.deepEqual(computeBilledCapacity(tables, busiest), {
    read: 30 + 1,
    write: 20 + 20,
    basis: "needed",
  });
});

const page = {
  wanted: undefined,
  backwards: false,
  limit: undefined,
  startAfter: undefined,
  pageOf: undefined,
};

test("a run shorter than a minute counts as its own busiest minute", (t) => {
  const { busiest } = computeConsumption([asked({ units: 70 })], named(orders), seconds(5));
  t.deepEqual(busiest.get("orders"), { read: 0, write: 14 });
});

test("provisioned tables are billed for their provisioned capacity in every Region, regardless of usage", (t) => {
  const capacity = { mode: "provisioned", read: 10, write: 20 } as const;
  const indexes = [{ ...byState, capacity: { ...capacity, write: 5 } }];
  const table = { ...orders, capacity, indexes };
  const none = new Map();
  t.deepEqual(computeBilledCapacity(named(table), none), { read: 20, write: 25, basis: "bought" });
  const stream = { view: "new-and-old-images" } as const;
  const global = named({ ...table, stream, regions: ["us", "eu", "ap"] });
  t.deepEqual(computeBilledCapacity(global, none), { read: 60, write: 75, basis: "bought" });
  const strong = named({ ...table, indexes: [], strong: {} });
  t.deepEqual(computeBilledCapacity(strong, none), { read: 30, write: 60, basis: "bought" });
  const witnessed = named({ ...table, indexes: [], strong: { witness: "eu" } });
  t.deepEqual(computeBilledCapacity(witnessed, none), { read: 20, write: 40, basis: "bought" });
});

test("writes to a global table also need capacity in its other Regions", (t) => {
  const stream = { view: "new-and-old-images" } as const;
  const tables = named({ name: "orders", capacity: onDemand, stream, regions: ["us", "eu"] });
  const put = asked({ item: { table: "us:orders", key: "k" }, units: 7, otherRegionUnits: 7 });
  const { busiest } = computeConsumption([put], tables, seconds(1));
  t.deepEqual(computeBilledCapacity(tables, busiest), { read: 2, write: 20, basis: "needed" });
});

test("each index is listed separately, based on its observed consumption", (t) => {
  const indexes = [byState, { name: "by-shop", key: "shop" }];
  const fed = new Map([
    ["orders/by-state", 30],
    ["orders/by-shop", 10],
  ]);
  const put = asked({ units: 1, indexUnits: 8 });
  const { units, busiest } = computeConsumption(
    [put],
    named({ ...orders, indexes }),
    seconds(1),
    fed,
  );
  t.deepEqual(units, [
    { what: "writes", kind: "write", units: 1 },
    { what: "copies in indexes", of: "by-state", kind: "write", units: 6 },
    { what: "copies in indexes", of: "by-shop", kind: "write", units: 2 },
  ]);
  t.is(busiest.get("orders/by-shop")?.write, 2);
});
