import test from "ava";
import { entryKey, itemKey } from "../../sim/parts/items/primary-key.ts";
import { stripKeyHashes } from "./readable-keys.ts";

test("hash prefixes are removed from item keys", (t) => {
  t.is(stripKeyHashes(`put r7 orders/${itemKey("key-1")}=7`), "put r7 orders/key-1=7");
  t.is(stripKeyHashes(`update r7 ${itemKey("n")}+=1`), "update r7 n+=1");
  t.is(stripKeyHashes(`${itemKey("a")}, ${itemKey("b", 12)}`), "a, b/12");
  const entry = entryKey({ partition: "customer", sort: "2026", of: itemKey("order-9") });
  t.is(stripKeyHashes(`index-write ${entry}`), "index-write customer/2026 of order-9");
});

test("keys in failure messages become item names, also inside quotes and JSON", (t) => {
  const key = itemKey("key-0", 5);
  t.is(stripKeyHashes(`TTL deleted orders ${key}, but`), "TTL deleted orders key-0/5, but");
  t.is(stripKeyHashes(`serves ["${itemKey("t7")}", the end)`), 'serves ["t7", the end)');
  t.is(stripKeyHashes(`(${itemKey("two words")}): gone`), "(two words): gone");
  t.is(stripKeyHashes(JSON.stringify(JSON.stringify({ key }))), '"{\\"key\\":\\"key-0/5\\"}"');
  t.is(stripKeyHashes(JSON.stringify(`${key}\x01`)), '"just after key-0/5"');
  t.is(stripKeyHashes(`${itemKey("a")}\0)`), "just after a)");
  t.is(stripKeyHashes(JSON.stringify(itemKey("a", "b"))), '"a/b"');
});

test("hex digits that are not the hash of the following key are kept", (t) => {
  const own = "get files/5d41402abc4b2a76b9719d911017c592.txt";
  t.is(stripKeyHashes(own), own);
  t.is(
    stripKeyHashes(`get ${itemKey("5d41402abc4b2a76b9719d911017c592")}`),
    `get ${own.slice(10, 42)}`,
  );
});
