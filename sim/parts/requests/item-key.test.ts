import test from "ava";
import { itemName, sortKeyBytes, toItemKey } from "./item-key.ts";

test("an item without a table or sort key is named by its key, whatever characters it contains", (t) => {
  t.is(itemName({ key: "key-1" }), "key-1");
  t.is(itemName({ key: "a/b%" }), "a/b%");
});

test("parts are joined so that two items never share a name", (t) => {
  const names = [
    { table: "orders", key: "a" },
    { table: "orders", key: "a", sort: 1 },
    { table: "orders", key: "a/1" },
    { table: "orders/a", key: "1" },
    { table: "orders%2Fa", key: "1" },
    { key: "a", sort: "b/c" },
    { key: "a/b", sort: "c" },
  ].map(itemName);
  t.is(new Set(names).size, names.length, names.join(" "));
  t.is(names[1], "orders/a/1");
  t.is(names[5], "/a/b%2Fc");
});

test("items with the same key in different tables have different names", (t) => {
  const tables = ["orders", "carts", "a/b", "orders"];
  const names = tables.map((table) => itemName({ table, key: "customer-7" }));
  t.deepEqual(names, [
    "orders/customer-7",
    "carts/customer-7",
    "a%2Fb/customer-7",
    "orders/customer-7",
  ]);
});

test("missing key parts are omitted", (t) => {
  t.deepEqual(Object.keys(toItemKey({ key: "a", sort: undefined, table: undefined })), ["key"]);
  t.deepEqual(toItemKey({ key: "a", sort: 0, table: "t" }), { key: "a", sort: 0, table: "t" });
});

test("a number takes one byte per two digits plus one, and a string takes its length", (t) => {
  t.deepEqual([undefined, 7, 12, 123, "abcd"].map(sortKeyBytes), [0, 2, 2, 3, 4]);
});
