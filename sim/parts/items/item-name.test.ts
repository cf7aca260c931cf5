import test from "ava";
import { itemName } from "../requests/item-key.ts";
import { formatItemName } from "./item-name.ts";

test("keys that differ only in escaping are different items, named as the checkers name them", (t) => {
  const rows = ["a/b", "a%2Fb", "a%252Fb", "100%"].flatMap((part) => [
    { table: "t", key: part },
    { table: part, key: "k" },
    { key: "k", sort: part },
  ]);
  t.is(new Set(rows.map(formatItemName)).size, rows.length);
  t.deepEqual(rows.map(formatItemName), rows.map(itemName));
});
