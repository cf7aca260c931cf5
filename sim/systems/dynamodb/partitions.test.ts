import test from "ava";
import { tableRate } from "./admission/allocation.ts";
import {
  applyDefaultPeaks,
  countInitialPartitions,
  countPartitionsForCapacity,
} from "./partitions.ts";
import { type Capacity, type TableSpec, withIndexTables } from "./tables.ts";

/** A raised account quota, because the guide's examples exceed the default one. */
const quota = 100_000;

/**
 * Examples from the guide: a capacity, the writes and reads per second that it serves immediately,
 * and its partition count.
 */
const published: readonly (readonly [string, Capacity, number, number, number])[] = [
  ["new, on demand", { mode: "on-demand" }, 4_000, 12_000, 4],
  [
    "new, provisioned 4,000 and 100",
    { mode: "provisioned", write: 4_000, read: 100 },
    4_000,
    100,
    4,
  ],
  ["new, provisioned 5 and 5", { mode: "provisioned", write: 5, read: 5 }, 5, 5, 1],
  ["earlier peak of 25,000 reads", { mode: "on-demand", peakRead: 25_000 }, 4_000, 50_000, 17],
  ["earlier peak of 6,000 writes", { mode: "on-demand", peakWrite: 6_000 }, 12_000, 12_000, 12],
  [
    "switched from 8,000 and 24,000",
    { mode: "on-demand", switchedFrom: { write: 8_000, read: 24_000 } },
    8_000,
    24_000,
    8,
  ],
  [
    "switched from 10 and 10, once 10,000 of both",
    { mode: "on-demand", switchedFrom: { write: 10_000, read: 10_000 } },
    10_000,
    12_000,
    10,
  ],
  ["warmed up", { mode: "on-demand", warmRead: 30_000 }, 4_000, 30_000, 10],
  [
    "warmed up, with a maximum of 5,000 reads",
    { mode: "on-demand", warmRead: 30_000, maxRead: 5_000 },
    4_000,
    5_000,
    10,
  ],
  [
    "provisioned, warmed up",
    { mode: "provisioned", write: 10, read: 10, warmWrite: 4_000 },
    10,
    10,
    4,
  ],
];

for (const [name, capacity, writes, reads, partitions] of published) {
  test(`${name}: serves ${writes} writes and ${reads} reads per second immediately, with ${partitions} partitions`, (t) => {
    const table: TableSpec = { name: "orders", capacity };
    t.is(tableRate(table, "write", quota), writes);
    t.is(tableRate(table, "read", quota), reads);
    t.is(countPartitionsForCapacity(capacity), partitions);
    t.is(countInitialPartitions(table), partitions);
    t.is(countInitialPartitions({ ...table, partitions: 3 }), 3, "what is said counts");
  });
}

test("the settings provide the peak for tables that do not specify one", (t) => {
  const orders: TableSpec = { name: "orders", capacity: { mode: "on-demand" } };
  const named: TableSpec = { name: "n", capacity: { mode: "on-demand", peakWrite: 500 } };
  const peaks = { peakRead: 6_000, peakWrite: 6_000, tableQuota: 40_000 };
  const [first, second] = applyDefaultPeaks([orders, named], peaks);
  t.is(countInitialPartitions(first!), 12);
  t.is(tableRate(first!, "write", quota), 12_000);
  t.is(tableRate(second!, "write", quota), 1_000);
  const [most] = applyDefaultPeaks([orders], { ...peaks, peakWrite: 1e9 });
  t.is(countInitialPartitions(most!), 80, "no table has had more than its quota");
});

test("a new GSI on an on-demand table has the throughput of a new on-demand table", (t) => {
  const [, index] = withIndexTables([
    { name: "orders", capacity: { mode: "on-demand" }, indexes: [{ name: "by-day", key: "day" }] },
  ]);
  t.is(countInitialPartitions(index!), 4);
  t.is(tableRate(index!, "write", quota), 4_000);
  t.is(tableRate(index!, "read", quota), 12_000);
});
