import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { enableMapSet, freeze, produce } from "immer";
import {
  emptyOrderedMap,
  entriesBetween,
  fromEntries,
  hasSameEntries,
  insert,
  keepOrder,
  listSortedEntries,
  lookUp,
  type OrderedMap,
  remove,
  splitOff,
  visitBetween,
} from "./ordered-map.ts";

enableMapSet();

type Step = readonly [isInsert: boolean, key: string];

/** Uses either a few keys that repeat, or enough keys to fill several pages and all buckets. */
const steps: fc.Arbitrary<readonly Step[]> = fc.oneof(
  fc.array(fc.tuple(fc.boolean(), fc.string({ maxLength: 2 })), { maxLength: 200 }),
  fc
    .tuple(fc.nat(300), fc.integer({ min: 1, max: 996 }), fc.integer({ min: 2, max: 9 }))
    .map(([count, stride, removed]) =>
      Array.from(
        { length: count },
        (_, index): Step => [
          index % removed !== 0,
          String.fromCharCode(32 + ((index * stride) % 97)) + ((index * stride) % 997),
        ],
      ),
    ),
);

function take<Value>(map: OrderedMap<Value>, all: readonly Step[], value: Value): void {
  for (const [isInsert, key] of all) {
    if (isInsert) insert(map, key, value);
    else remove(map, key);
  }
}

function plainOf(all: readonly Step[], value: number): (readonly [string, number])[] {
  const plain = new Map<string, number>();
  for (const [isInsert, key] of all) {
    if (isInsert) plain.set(key, value);
    else plain.delete(key);
  }
  return [...plain].sort(([left], [right]) => (left < right ? -1 : 1));
}

for (const ordered of [true, false]) {
  const kind = ordered ? "that keeps its order" : "that keeps no order";

  testProp(
    `a map ${kind} agrees with a sorted array on every range, both ways`,
    [steps, fc.string({ maxLength: 2 }), fc.string({ maxLength: 2 }), fc.nat(9)],
    (t, all, from, to, limit) => {
      const map = emptyOrderedMap<number>();
      if (ordered) keepOrder(map);
      take(map, all, 1);
      const plain = plainOf(all, 1);
      t.is(map.size, plain.length);
      t.deepEqual(listSortedEntries(map), plain);
      for (const [key, value] of plain) t.is(lookUp(map, key), value);
      for (const end of [to, undefined]) {
        const inside = plain.filter(([key]) => key >= from && (end === undefined || key < end));
        const back = inside.toReversed();
        t.deepEqual(entriesBetween(map, from, end), inside);
        t.deepEqual(entriesBetween(map, from, end, { limit }), inside.slice(0, limit));
        t.deepEqual(entriesBetween(map, from, end, { backwards: true }), back);
        t.deepEqual(
          entriesBetween(map, from, end, { backwards: true, limit }),
          back.slice(0, limit),
        );
      }
    },
  );

  testProp(
    `what is split off a map ${kind} is the rest of it`,
    [steps, fc.string({ maxLength: 2 }), steps],
    (t, all, at, later) => {
      const map = emptyOrderedMap<number>();
      if (ordered) keepOrder(map);
      take(map, all, 1);
      const right = splitOff(map, at);
      const plain = plainOf(all, 1);
      t.deepEqual(
        listSortedEntries(map),
        plain.filter(([key]) => key < at),
      );
      t.deepEqual(
        listSortedEntries(right),
        plain.filter(([key]) => key >= at),
      );
      // Both parts remain usable.
      for (const part of [map, right]) {
        const wanted = new Map([...listSortedEntries(part)]);
        take(part, later, 2);
        for (const [isInsert, key] of later) isInsert ? wanted.set(key, 2) : wanted.delete(key);
        t.is(part.size, wanted.size);
        t.deepEqual(
          listSortedEntries(part),
          [...wanted].sort(([left], [right]) => (left < right ? -1 : 1)),
        );
      }
    },
  );
}

testProp(
  "changed through immer's drafts it becomes the same data",
  [steps, steps],
  (t, all, more) => {
    const direct = emptyOrderedMap<number>();
    keepOrder(direct);
    let drafted: OrderedMap<number> = freeze(structuredClone(direct), true);
    for (const part of [all, more]) {
      take(direct, part, 3);
      drafted = produce(drafted, (draft) => {
        take(draft, part, 3);
      });
    }
    t.deepEqual(drafted, direct);
    t.deepEqual(
      listSortedEntries(fromEntries(listSortedEntries(direct))),
      listSortedEntries(direct),
    );
  },
);

test("thousands of keys can be inserted and removed at both ends and in the middle", (t) => {
  const name = (index: number) => `k${String(index).padStart(6, "0")}`;
  for (const stride of [1, 2_999, 7]) {
    const map = emptyOrderedMap<number>();
    keepOrder(map);
    const order = Array.from({ length: 3_000 }, (_, index) => (index * stride) % 3_000);
    for (const index of new Set(order)) insert(map, name(index), index);
    t.deepEqual(
      listSortedEntries(map).map(([, index]) => index),
      Array.from({ length: 3_000 }, (_, index) => index),
    );
    for (const index of order) if (index % 10 !== 0) remove(map, name(index));
    t.is(map.size, 300);
    t.deepEqual(
      entriesBetween(map, name(1_000), name(1_030)).map(([, index]) => index),
      [1_000, 1_010, 1_020],
    );
    t.true((map.order?.pages.length ?? 0) < 30, "emptied pages were not joined");
  }
});

test("a visit stops when the visitor returns false", (t) => {
  const map = fromEntries([..."fedcba"].map((key) => [key, key.toUpperCase()] as const));
  const seen: string[] = [];
  visitBetween(map, "b", "f", (key, value) => seen.push(key + value) < 2);
  t.deepEqual(seen, ["bB", "cC"]);
  visitBetween(map, "b", "f", (key) => seen.push(key) < 3, true);
  t.is(seen.at(-1), "e");
});

test("a range of a frozen map can be read with or without a sorted index", (t) => {
  const map = fromEntries([["b", 1] as const, ["a", 2] as const]);
  freeze(map, true);
  t.deepEqual(listSortedEntries(map), [
    ["a", 2],
    ["b", 1],
  ]);
});

test("an undefined value counts as an entry, and removing a missing key is a no-op", (t) => {
  const map = emptyOrderedMap<undefined>();
  insert(map, "a", undefined);
  remove(map, "b");
  t.is(map.size, 1);
  t.deepEqual(listSortedEntries(map), [["a", undefined]]);
});

test("an empty map has no buckets or pages", (t) => {
  t.deepEqual(emptyOrderedMap(), { buckets: [], order: undefined, size: 0 });
});

test("two maps have the same entries only if their keys and values match, in any order", (t) => {
  const build = (entries: Record<string, number>) =>
    fromEntries(Object.entries(entries).map(([key, value]) => [key, { value }] as const));
  const matches = (entries: Record<string, number>): boolean =>
    hasSameEntries(
      build({ a: 1, b: 2 }),
      build(entries),
      (one, other) => one.value === other.value,
    );
  t.true(matches({ b: 2, a: 1 }));
  t.false(matches({ a: 1, b: 3 }));
  t.false(matches({ a: 1, c: 2 }));
  t.false(matches({ a: 1 }));
  t.false(matches({ a: 1, b: 2, c: 3 }));
});
