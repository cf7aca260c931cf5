import test from "ava";
import { deleteEntry, setEntry } from "../../sim/parts/collections/key-changes.ts";
import { KeyCount } from "./key-count.ts";

test("a count tests again the changed keys, and those of a store that leaves or joins", (t) => {
  const one = new Map(Object.entries({ a: 1, b: 1, c: 1 }));
  const other = new Map(Object.entries({ a: 1, b: 2 }));
  const count = new KeyCount();
  const countDifferent = (...stores: Map<string, number>[]) => {
    let tested = "";
    const size = count.update(stores, (key) => {
      tested += key;
      return new Set(stores.flatMap((store) => store.get(key) ?? [])).size > 1;
    });
    return [size, tested];
  };
  t.deepEqual(countDifferent(one, other), [1, "abc"]);
  t.deepEqual(countDifferent(one, other), [1, ""]);
  setEntry(other, "a", 5);
  t.deepEqual(countDifferent(one, other), [2, "a"]);
  deleteEntry(one, "b");
  t.deepEqual(countDifferent(one, other), [1, "b"]);
  t.deepEqual(countDifferent(one), [0, "ab"]);
  t.deepEqual(countDifferent(one, new Map([["c", 7]])), [1, "c"]);
});
