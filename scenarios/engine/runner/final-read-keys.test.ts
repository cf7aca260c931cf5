import test from "ava";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { autoIncrement, latest, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts, timeSortable } from "../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { finalReadKeys } from "./final-read-keys.ts";

const load = (about: Partial<Load>) =>
  openLoop({
    arrivals: poisson({ perSecond: 1 }),
    writes: 1,
    keys: uniformKeys({ keys: 3 }),
    ...about,
  });

test("every key of a small table is audited, the first 400 of a large one", (t) => {
  t.deepEqual(finalReadKeys(load({})), [{ key: "key-0" }, { key: "key-1" }, { key: "key-2" }]);
  t.is(finalReadKeys(load({ keys: latest({ keys: 5_000, exponent: 1 }) })).length, 400);
  t.is(finalReadKeys(load({ keys: uniformKeys({ keys: 5_000 }) }), 3).length, 134);
});

test("sort keys that are known beforehand are audited, in their table", (t) => {
  const keys = uniformKeys({ keys: 1 });
  t.deepEqual(finalReadKeys(load({ keys, sort: drawnSorts({ of: 2 }), table: "orders" })), [
    { key: "key-0", sort: 0, table: "orders" },
    { key: "key-0", sort: 1, table: "orders" },
  ]);
});

test("names that are made with the items are left to who made them", (t) => {
  t.deepEqual(finalReadKeys(load({ sort: timeSortable })), []);
  t.deepEqual(finalReadKeys(load({ keys: autoIncrement })), []);
});
