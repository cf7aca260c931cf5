import test from "ava";
import { fleet } from "../fleet.ts";
import type { TableSpec } from "../tables.ts";

const orders: TableSpec = {
  name: "orders",
  capacity: { mode: "on-demand" },
  stream: { view: "new-and-old-images" },
};

const warnings = (about: Partial<TableSpec>, table: string, readers: readonly string[]) =>
  fleet({
    tables: [{ ...orders, ...about }],
    consumers: readers.map((name) => ({ name, table, zone: "us-a", kind: "aggregate" })),
  }).warnings;

test("a second stream reader causes a warning on a global table but not on other tables", (t) => {
  const regions = ["us", "eu"];
  t.is(warnings({ regions }, "us:orders", ["totals"]), undefined);
  t.deepEqual(warnings({ regions }, "us:orders", ["totals", "feed"]), [
    "DynamoDB may throttle totals, feed: AWS recommends at most one reader for a global table's stream, but us:orders has 2.",
  ]);
  t.is(warnings({}, "orders", ["totals", "feed"]), undefined);
});
