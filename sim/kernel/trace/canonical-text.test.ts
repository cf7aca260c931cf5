import test from "ava";
import * as fc from "fast-check";
import { InvariantViolation } from "../assert.ts";
import { cloneMutable, sameData } from "../check-mode/plain-data.ts";
import { canonicalText } from "./canonical-text.ts";

test("key insertion order does not matter", (t) => {
  t.is(canonicalText({ a: 1, b: 2 }), canonicalText({ b: 2, a: 1 }));
  t.is(
    canonicalText(
      new Map([
        ["x", 1],
        ["y", 2],
      ]),
    ),
    canonicalText(
      new Map([
        ["y", 2],
        ["x", 1],
      ]),
    ),
  );
  t.is(canonicalText(new Set([1, 2, 3])), canonicalText(new Set([3, 1, 2])));
});

test("fields are sorted by their quoted names", (t) => {
  // Fingerprints that are stored in files depend on this order.
  t.is(canonicalText({ b: 1, a: 2, "a b": 3, "a!": 4 }), '{"a b":3,"a!":4,"a":2,"b":1}');
});

test("objects with the same first and last fields do not share a cached layout", (t) => {
  const objects = ["b", "c", "d"].map((middle) => ({ a: 1, [middle]: 2, z: 3 }));
  const texts = ['{"a":1,"b":2,"z":3}', '{"a":1,"c":2,"z":3}', '{"a":1,"d":2,"z":3}'];
  t.deepEqual([...objects, ...objects].map(canonicalText), [...texts, ...texts]);
});

test("different values serialize differently", (t) => {
  const values = [
    undefined,
    null,
    false,
    true,
    0,
    -0,
    1,
    Number.NaN,
    "",
    "1",
    "null",
    "a,b",
    [],
    [[]],
    [1, 2],
    ["1,2"],
    {},
    { a: undefined },
    { a: 1 },
    { "a:1": 1 },
    new Map(),
    new Map([[1, 2]]),
    new Map([["1", 2]]),
    new Set(),
    new Set([1]),
    new Set(["1"]),
    [undefined],
    [null],
  ];
  t.is(new Set(values.map(canonicalText)).size, values.length);
});

test("values that are not plain data cannot be serialized", (t) => {
  class Odd {}
  for (const odd of [new Odd(), new Uint8Array(2), () => 1, Symbol("odd"), new Date(0)]) {
    t.throws(() => canonicalText({ deep: [odd] }), {
      instanceOf: InvariantViolation,
      message: /^expected plain data/,
    });
  }
});

const plain = fc.anything({ withMap: true, withSet: true, withNullPrototype: false, maxDepth: 4 });

test("a mutable clone equals the frozen original and shares nothing with it", async (t) => {
  const copies = fc.property(plain, (value) => {
    const copy = cloneMutable(value);
    const shares = typeof value === "object" && value !== null && copy === value;
    return sameData(value, copy) && canonicalText(value) === canonicalText(copy) && !shares;
  });
  await t.notThrowsAsync(fc.assert(copies, { seed: 1, numRuns: 300 }));
});

test("sameData detects a difference at any depth", (t) => {
  const state = () => ({ map: new Map([["k", { list: [1, 2] }]]), set: new Set(["a"]), n: 1 });
  t.true(sameData(state(), state()));
  const changes: ((it: ReturnType<typeof state>) => void)[] = [
    (it) => it.map.get("k")?.list.push(3),
    (it) => it.map.set("l", { list: [] }),
    (it) => it.set.add("b"),
    (it) => {
      it.n = 2;
    },
    (it) => {
      Object.assign(it, { extra: undefined });
    },
  ];
  for (const change of changes) {
    const changed = state();
    change(changed);
    t.false(sameData(state(), changed));
    t.false(sameData(changed, state()));
  }
});
