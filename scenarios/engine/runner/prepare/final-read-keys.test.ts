import test from "ava";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { latest, uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { drawnSorts, timeSortable } from "../../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../../sim/client/workload/workload.ts";
import { listFinalReadKeys } from "./final-read-keys.ts";

const load = (about: Partial<Load>) =>
  openLoop({
    arrivals: poisson({ perSecond: 1 }),
    writes: 1,
    keys: uniformKeys({ keys: 3 }),
    reads: "strong",
    ...about,
  });

test("the final reads cover every key of a small table and the first 400 of a large one", (t) => {
  t.deepEqual(listFinalReadKeys(load({})), [{ key: "key-0" }, { key: "key-1" }, { key: "key-2" }]);
  t.is(listFinalReadKeys(load({ keys: latest({ keys: 5_000, exponent: 1 }) })).length, 400);
  t.is(listFinalReadKeys(load({ keys: uniformKeys({ keys: 5_000 }) }), 3).length, 134);
});

test("the final reads cover sort keys that are known in advance, in the right table", (t) => {
  const keys = uniformKeys({ keys: 1 });
  t.deepEqual(listFinalReadKeys(load({ keys, sort: drawnSorts({ of: 2 }), table: "orders" })), [
    { key: "key-0", sort: 0, table: "orders" },
    { key: "key-0", sort: 1, table: "orders" },
  ]);
});

test("keys generated during the run are left to the clients that generated them", (t) => {
  t.deepEqual(listFinalReadKeys(load({ sort: timeSortable })), []);
  t.deepEqual(listFinalReadKeys(load({ keys: { kind: "auto-increment" } })), []);
});
