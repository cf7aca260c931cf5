import test from "ava";
import { entryKey, itemKey } from "../../sim/parts/primary-key.ts";
import { readableKeys } from "./readable-keys.ts";

test("items are named by their keys, without the hashes that order them", (t) => {
  t.is(readableKeys(`put r7 orders/${itemKey("key-1")}=7`), "put r7 orders/key-1=7");
  t.is(readableKeys(`update r7 ${itemKey("n")}+=1`), "update r7 n+=1");
  t.is(readableKeys(`${itemKey("a")}, ${itemKey("b", 12)}`), "a, b/12");
  const entry = entryKey({ partition: "customer", sort: "2026", of: itemKey("order-9") });
  t.is(readableKeys(`index-write ${entry}`), "index-write customer/2026");
});

test("digits that are no hash of what follows stay: they are somebody's own key", (t) => {
  const own = "get files/5d41402abc4b2a76b9719d911017c592.txt";
  t.is(readableKeys(own), own);
  t.is(
    readableKeys(`get ${itemKey("5d41402abc4b2a76b9719d911017c592")}`),
    `get ${own.slice(10, 42)}`,
  );
});
