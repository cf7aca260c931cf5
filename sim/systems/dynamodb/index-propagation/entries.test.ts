import test from "ava";
import { itemKey, parseEntryKey } from "../../../parts/items/primary-key.ts";
import type { Attributes } from "../../../parts/requests/operation.ts";
import type { IndexSpec } from "../tables.ts";
import {
  buildIndexEntryKey,
  computeEntryChange,
  computeEntryWriteUnits,
  countEntryWrites,
  type Image,
  projectIndexEntry,
} from "./entries.ts";

const byCustomer: IndexSpec = { name: "by-customer", key: "customer" };
const item = itemKey("order-1");

const image = (value: number, attributes: Attributes, bytes = 400): Image => ({
  value,
  bytes,
  extras: { attributes },
});

const of = (customer: string, value = 1, bytes = 400): Image => image(value, { customer }, bytes);

const cost = (index: IndexSpec, before: Image | undefined, after: Image | undefined) => {
  const change = computeEntryChange(index, item, before, after);
  return { entries: countEntryWrites(change), units: computeEntryWriteUnits(change) };
};

test("an item without the index key attributes has no entry", (t) => {
  t.is(projectIndexEntry(byCustomer, item, image(1, {})), undefined);
  t.is(projectIndexEntry({ ...byCustomer, sort: "total" }, item, of("ann")), undefined);
  t.is(projectIndexEntry(byCustomer, item, undefined), undefined);
  t.not(projectIndexEntry(byCustomer, item, of("ann")), undefined);
});

test("index write cost is correct in each of the six cases", (t) => {
  const [small, large] = [of("ann", 1, 500), of("ann", 2, 1_500)];
  t.deepEqual(cost(byCustomer, image(1, {}), image(2, {})), { entries: 0, units: 0 });
  t.deepEqual(cost(byCustomer, undefined, large), { entries: 1, units: 2 });
  t.deepEqual(cost(byCustomer, large, undefined), { entries: 1, units: 2 });
  t.deepEqual(cost(byCustomer, small, of("ann", 1, 500)), { entries: 0, units: 0 });
  t.deepEqual(cost(byCustomer, small, large), { entries: 1, units: 2 });
  t.deepEqual(cost(byCustomer, large, of("bob", 3, 500)), { entries: 2, units: 3 });
});

test("a KEYS_ONLY index is not affected by a new value", (t) => {
  const keysOnly: IndexSpec = { ...byCustomer, projection: "keys-only" };
  t.deepEqual(cost(keysOnly, of("ann", 1), of("ann", 2)), { entries: 0, units: 0 });
  t.deepEqual(cost(keysOnly, of("ann", 1), of("bob", 1)), { entries: 2, units: 2 });
  t.is(projectIndexEntry(keysOnly, item, of("ann"))?.value, "");
});

test("the size of an INCLUDE entry is the included bytes plus the keys", (t) => {
  const some: IndexSpec = { ...byCustomer, projection: { bytes: 100 } };
  t.is(
    projectIndexEntry(some, item, of("ann", 1, 5_000))?.bytes,
    "order-1".length + "ann".length + 100,
  );
});

test("a change to another attribute updates the entry unless only keys are projected", (t) => {
  const [one, other] = [
    image(1, { customer: "ann", total: 1 }),
    image(1, { customer: "ann", total: 2 }),
  ];
  t.is(cost(byCustomer, one, other).units, 1);
  t.is(cost({ ...byCustomer, projection: "keys-only" }, one, other).units, 0);
});

test("an entry is stored under its index key and identifies its item", (t) => {
  const sorted: IndexSpec = { ...byCustomer, sort: "total" };
  const shown = projectIndexEntry(sorted, item, image(1, { customer: "ann", total: 7 }));
  t.deepEqual(parseEntryKey(buildIndexEntryKey(sorted, shown!, item)), {
    partition: "ann",
    sort: 7,
    of: item,
  });
});

test("an LSI entry is stored under the item's partition key", (t) => {
  const local: IndexSpec = { name: "by-total", kind: "local", sort: "total" };
  const order = itemKey("ann", 3);
  const shown = projectIndexEntry(local, order, image(1, { total: 7 }));
  t.deepEqual(parseEntryKey(buildIndexEntryKey(local, shown!, order)), {
    partition: "ann",
    sort: 7,
    of: order,
  });
});

test("a multi-attribute index contains only items with all key attributes, keyed by all their values", (t) => {
  const spread: IndexSpec = { name: "spread", key: ["state", "shard"], projection: "keys-only" };
  t.is(projectIndexEntry(spread, item, image(1, { state: "new" })), undefined);
  const one = image(1, { state: "new", shard: 1 });
  const change = computeEntryChange(spread, item, one, image(1, { state: "new", shard: 2 }));
  t.is(change.change, "key");
  t.is(projectIndexEntry(spread, item, one)?.bytes, "order-1".length + "new".length + 2);
});
