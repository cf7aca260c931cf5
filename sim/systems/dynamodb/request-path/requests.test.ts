import test from "ava";
import * as fc from "fast-check";
import { contains } from "../../../parts/items/key-range.ts";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { Query, RequestId } from "../../../parts/requests/operation.ts";
import {
  getKeyJustAfter,
  getKeyJustBefore,
  getRemainingRange,
  getStoredKey,
  isBoundary,
} from "./requests.ts";
import { get, scan } from "./role-harness.test-helper.ts";

const keys = fc
  .tuple(fc.string({ unit: "binary" }), fc.option(fc.oneof(fc.string(), fc.integer())))
  .map(([partition, sort]) => itemKey(partition, sort ?? undefined));

test("no item key lies between a key and the key just before it", async (t) => {
  await fc.assert(
    fc.property(keys, keys, (one, other) => {
      const before = getKeyJustBefore(one);
      return before < one && (other <= before || other >= one);
    }),
  );
  t.pass();
});

test("the key just after the key just before a key is the key itself", async (t) => {
  await fc.assert(fc.property(keys, (key) => getKeyJustAfter(getKeyJustBefore(key)) === key));
  t.is(getKeyJustAfter(getKeyJustBefore("8")), "8");
  t.is(getKeyJustAfter(getKeyJustBefore("a\0")), "a\0");
});

test("no item key is mistaken for a partition boundary", async (t) => {
  await fc.assert(
    fc.property(keys, (key) => !isBoundary(key) && getKeyJustAfter(key) === `${key}\0`),
  );
  t.true(isBoundary(getKeyJustBefore("8")));
});

test("items are stored under their full keys, except in a single-table system", (t) => {
  t.is(getStoredKey(get(1, "k")), itemKey("k"));
  t.is(getStoredKey({ ...get(1, "k"), sort: 3 }), itemKey("k", 3));
  const { table, ...request } = get(1, "k");
  t.is(table, "t");
  t.is(getStoredKey(request), "k");
});

test("a query resumes after the last key of its page, in its direction", (t) => {
  const query = (backwards: boolean, startAfter: string | undefined): Query => ({
    ...scan(1 as RequestId),
    kind: "query",
    key: "k",
    wanted: { kind: "between", low: 2, high: 5 },
    backwards,
    startAfter,
  });
  const sorts = [1, 2, 3, 4, 5, 6];
  const seen = (backwards: boolean, after: number | undefined): readonly number[] => {
    const startAfter = after === undefined ? undefined : itemKey("k", after);
    const range = getRemainingRange(query(backwards, startAfter));
    return sorts.filter((sort) => contains(range, itemKey("k", sort)));
  };
  t.deepEqual(seen(false, undefined), [2, 3, 4, 5]);
  t.deepEqual(seen(false, 3), [4, 5]);
  t.deepEqual(seen(true, 3), [2]);
});
