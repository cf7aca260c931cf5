import test from "ava";
import { fleet } from "../fleet.ts";
import type { Capacity } from "../tables.ts";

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
});

test("a GSI with a different mode, or without capacity on a provisioned table, runs with a warning", (t) => {
  const found = [
    [
      warningsOf(onDemand, provisioned),
      /index by-day of table orders.*is provisioned while its table is on-demand/,
    ],
    [warningsOf(provisioned, onDemand), /its table is provisioned while this GSI is on-demand/],
    [warningsOf(provisioned), /specifies no capacity and so runs on-demand/],
  ] as const;
  for (const [warnings = [], expected] of found) {
    t.is(warnings.length, 1);
    t.regex(warnings[0]!, expected);
  }
});
