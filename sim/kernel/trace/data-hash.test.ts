import test from "ava";
import { asSetup } from "../topology.ts";
import { createRecordHasher, hashData } from "./data-hash.ts";

test("different data have different hashes", (t) => {
  const scalars = [0, 1, 1.5, 0x1_0000_0001, "1", "", true, "true", null, undefined];
  const pairs = scalars.flatMap((a) => scalars.map((b) => [a, b] as const));
  const values = [
    ...scalars,
    ...scalars.map((each) => new Set([each])),
    ...pairs.flatMap(([a, b]) => [[a, b], [[a], b], { a, b }, new Map([[a, b]])]),
  ];
  t.is(new Set(values.map(hashData)).size, values.length);
});

test("records that share a list have their usual hashes", (t) => {
  const items = Array.from({ length: 100 }, (_, index) => [`key-${index}`, { index }]);
  const records = [
    { items },
    { items, at: 1 },
    { items: items.toReversed() },
    asSetup({ items }),
    items,
    null,
  ];
  t.deepEqual(records.map(createRecordHasher()), records.map(hashData));
});

test("the hash ignores insertion order, undefined fields and the contents of a setup", (t) => {
  t.is(hashData({ a: 1, b: 2 }), hashData({ b: 2, a: 1, c: undefined }));
  t.is(hashData(new Set([1, 2])), hashData(new Set([2, 1])));
  t.is(hashData(new Map().set(1, 2).set(3, 4)), hashData(new Map().set(3, 4).set(1, 2)));
  t.is(hashData([asSetup({ a: 1 })]), hashData([asSetup({ a: 1, b: 2 })]));
});
