import test from "ava";
import type { DescribedCapacity, DescribedTable } from "../../engine/described-table.ts";
import { applyTableOverrides } from "./table-overrides.ts";
import { parseWorkloadFlags, type WorkloadFlagValues } from "./workload-flag-parser.ts";

const createTable = (capacity: DescribedCapacity, indexCapacity = capacity): DescribedTable => ({
  name: "orders",
  partitionKey: "id",
  capacity,
  indexes: ["by-day", "by-state"].map((name) => ({
    name,
    kind: "global",
    partitionKey: name,
    projection: "all",
    capacity: indexCapacity,
  })),
});
const apply = (table: DescribedTable, flags: WorkloadFlagValues) =>
  applyTableOverrides(table, parseWorkloadFlags(flags).table);
const small = { mode: "provisioned", read: 5, write: 5 } as const;

test("--on-demand removes the maximum throughput of the table and its GSIs, and --max-rcu does not", (t) => {
  const capped = createTable({ mode: "on-demand", maxWrite: 10 });
  t.deepEqual(apply(capped, { onDemand: "" }), createTable({ mode: "on-demand" }));
  t.deepEqual(apply(capped, { maxRcu: "7" }).capacity, {
    mode: "on-demand",
    maxWrite: 10,
    maxRead: 7,
  });
});

test("a table that switches to on-demand mode keeps its throughput, and each GSI its own", (t) => {
  const large = createTable(
    { mode: "provisioned", read: 100, write: 12_000, warmRead: 15_000 },
    small,
  );
  t.deepEqual(
    apply(large, { onDemand: "" }),
    createTable({ mode: "on-demand", warmWrite: 12_000, warmRead: 15_000 }, { mode: "on-demand" }),
  );
});

test("a table that switches to provisioned mode keeps its warm throughput", (t) => {
  const warm = createTable({ mode: "on-demand", warmWrite: 9_000 }, { mode: "on-demand" });
  t.deepEqual(apply(warm, { wcu: "5" }), createTable({ ...small, warmWrite: 9_000 }, small));
});

test("flags set the table class, the starting state and the settings of indexes", (t) => {
  const flags = {
    tableClass: "standard-ia",
    start: "in-service",
    indexCoverage: "10%",
    indexWarmWcu: "8k",
    indexWcu: "by-state=10..100:50%",
  };
  const table = apply(createTable(small), flags);
  t.like(table, {
    tableClass: "standard-ia",
    start: "in-service",
    indexes: [
      { coverage: 0.1, capacity: { write: 5, warmWrite: 8_000, scaling: undefined } },
      {
        capacity: { read: 5, write: 10, scaling: { write: { least: 10, most: 100, target: 0.5 } } },
      },
    ],
  });
  t.false("tableClass" in apply(table, { tableClass: "standard" }));
});

test("--stored keeps the item size and the relative size of indexes", (t) => {
  const table = createTable(small);
  const sized = {
    ...table,
    bytes: 1_000,
    itemCount: 10,
    indexes: [{ ...table.indexes[0]!, bytes: 500 }],
  };
  t.like(apply(sized, { stored: "3000" }), {
    bytes: 3_000,
    itemCount: 30,
    indexes: [{ bytes: 1_500 }],
  });
});

test("an index flag that can have no effect is rejected", (t) => {
  const table = createTable(small);
  t.throws(() => apply(table, { index: "by-dya" }), {
    message: /no index "by-dya": did you mean by-day/,
  });
  t.throws(() => apply(table, { indexRcu: "by-dya=5" }), { message: /no GSI "by-dya"/ });
  t.throws(() => apply({ ...table, indexes: [] }, { indexCoverage: "0.1" }), {
    message: /requires a table with an index/,
  });
});
