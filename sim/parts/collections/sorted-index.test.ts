import { fc, test, testProp } from "@fast-check/ava";
import { deleteEntry, setEntry } from "./key-changes.ts";
import { getIndex } from "./sorted-index.ts";

const position = fc.integer({ min: 0, max: 30 });
const bound = fc.option(position, { nil: undefined });
/** Sets or deletes a run of keys, which is long enough to split and to empty pages. */
const edit = fc.record({
  first: fc.nat(400),
  count: fc.integer({ min: 1, max: 300 }),
  positions: fc.option(fc.uniqueArray(position, { maxLength: 2 }), { nil: undefined, freq: 3 }),
});

testProp(
  "an index agrees with sorting its map after every change",
  [fc.array(edit, { minLength: 2, maxLength: 6 }), bound, bound, position],
  (t, edits, from, to, probe) => {
    const map = new Map<number, number[]>();
    for (const { first, count, positions } of edits) {
      for (let key = first; key < first + count; key += 1) {
        if (positions === undefined) deleteEntry(map, key);
        else
          setEntry(
            map,
            key,
            positions.map((each) => each + (key % 3)),
          );
      }
      const index = getIndex(map, "value", (value) => value);
      const sorted = [...map]
        .flatMap(([key, all]) => all.map((position) => ({ key, position })))
        .sort((one, other) => one.position - other.position);
      const inRange = sorted.filter(
        ({ position }) => position >= (from ?? 0) && position < (to ?? 99),
      );
      const format = (entries: Iterable<{ key: number }>) =>
        Array.from(entries, ({ key }) => key).join();
      const select = (matches: (position: number) => boolean) =>
        [...map.keys()].filter((key) => map.get(key)!.some(matches)).join();
      t.is(index.first?.key, sorted[0]?.key);
      t.is(format(index.scan({ from, to })), format(inRange));
      t.is(format(index.scan({ from, to, backwards: true })), format(inRange.reverse()));
      t.is(
        index.listAt(probe).join(),
        select((each) => each === probe),
      );
      t.is(
        index.listUpTo(probe).join(),
        select((each) => each <= probe),
      );
    }
  },
  { numRuns: 25 },
);

test("a change recomputes the position of only one entry", (t) => {
  const map = new Map([
    ["a", 3],
    ["b", 2],
    ["c", 1],
  ]);
  const computed: string[] = [];
  const findFirst = () =>
    getIndex(map, "value", (value, key) => {
      computed.push(key);
      return [value];
    }).first?.key;
  t.is(findFirst(), "c");
  setEntry(map, "b", 0);
  t.is(findFirst(), "b");
  t.deepEqual(computed, ["a", "b", "c", "b"]);
});
