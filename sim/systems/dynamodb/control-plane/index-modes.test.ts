import test from "ava";
import { fleet } from "../fleet.ts";
import { type Capacity, withIndexCapacities } from "../tables.ts";

const onDemand: Capacity = { mode: "on-demand" };
const provisioned: Capacity = { mode: "provisioned", read: 10, write: 10 };

const warningsOf = (capacity: Capacity, index?: Capacity): readonly string[] | undefined => {
  const own = index === undefined ? {} : { capacity: index };
  const indexes = [{ name: "by-day", key: "day", ...own }];
  return fleet({ tables: [{ name: "orders", capacity, indexes }] }).warnings;
};

test("a GSI with its table's capacity mode produces no warning", (t) => {
  t.is(warningsOf(onDemand), undefined);
  t.is(warningsOf(onDemand, onDemand), undefined);
  t.is(warningsOf(provisioned, provisioned), undefined);
  t.is(warningsOf(provisioned), undefined);
});

test("a GSI with a different mode runs with a warning", (t) => {
  const found = [
    [
      warningsOf(onDemand, provisioned),
      /index by-day of table orders.*is provisioned while its table is on-demand/,
    ],
    [warningsOf(provisioned, onDemand), /its table is provisioned while this GSI is on-demand/],
  ] as const;
  for (const [warnings = [], expected] of found) {
    t.is(warnings.length, 1);
    t.regex(warnings[0]!, expected);
  }
});

test("a GSI without capacity has that of its provisioned table, but not its warm throughput", (t) => {
  const own: Capacity = { mode: "provisioned", read: 1, write: 1 };
  const indexes = [
    { name: "by-day", key: "day" },
    { name: "by-state", key: "state", capacity: own },
    { name: "by-total", kind: "local", sort: "total" },
  ] as const;
  const listCapacities = (capacity: Capacity) =>
    withIndexCapacities({ name: "orders", capacity, indexes }).indexes!.map((it) => it.capacity);
  t.deepEqual(listCapacities({ ...provisioned, warmWrite: 5_000 }), [provisioned, own, undefined]);
  t.deepEqual(listCapacities(onDemand), [undefined, own, undefined]);
});
