import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import type { LocalTime } from "../../kernel/time.ts";
import {
  type Cell,
  computeDigest,
  counterCell,
  emptyRow,
  itemValue,
  mergeRows,
  type Row,
  withoutExpired,
} from "./rows.ts";

/**
 * Parses a row from text such as "b@200", "-1@100" (a number), "z@100 ttl 10 until 900" or
 * "delete@100".
 */
function row(text: string, column = ""): Row {
  const [, value = "", stamp, ttl, until] =
    /^(\S+)@(\d+)(?: ttl (\d+) until (\d+))?$/.exec(text) ?? [];
  if (value === "delete") {
    return { tombstone: { stamp: Number(stamp), since: 0 as LocalTime }, cells: [] };
  }
  const cell: Cell = {
    column,
    value: /^-?\d+$/.test(value) ? Number(value) : value,
    stamp: Number(stamp),
    bytes: 1,
  };
  const expiring = ttl === undefined ? {} : { expiring: { ttl: Number(ttl), at: Number(until) } };
  return { tombstone: undefined, cells: [{ ...cell, ...expiring }] };
}

for (const [id, one, other, expected] of [
  ["CA-27", "a@100", "b@200", "b"],
  ["CA-28", "b@200", "a@100", "b"],
  ["CA-29", "a@100", "b@100", "b"],
  ["CA-31", "1@100", "-1@100", -1],
  ["CA-32", "value@100", "delete@100", undefined],
  ["CA-33", "value@101", "delete@100", "value"],
  ["CA-34", "z@100", "a@100 ttl 10 until 900", "a"],
  ["CA-35", "value@100 ttl 10 until 900", "delete@100", undefined],
  ["CA-37", "z@100 ttl 20 until 900", "a@100 ttl 10 until 900", "a"],
  ["CA-38", "delete@100", "late@100", undefined],
  ["CA-40", "tomorrow@86400000100", "delete@100", "tomorrow"],
] as const) {
  test(`${id}: merging ${one} and ${other} leaves ${expected ?? "nothing"}, in either order`, (t) => {
    t.is(itemValue(mergeRows(row(one), row(other)), 500), expected);
    t.is(itemValue(mergeRows(row(other), row(one)), 500), expected);
  });
}

/** Creates a counter that x1 has incremented `one` times and x2 has incremented `two` times. */
function counter(one: number, two: number, stamp = 100): Row {
  const shares = { x1: { clock: one, count: one }, x2: { clock: two, count: two } };
  return { tombstone: undefined, cells: [counterCell(shares, stamp, 1)] };
}

test("CA-41: a deleted counter stays deleted, regardless of timestamps", (t) => {
  for (const rows of [
    [row("delete@1"), counter(1, 0)],
    [counter(1, 0), row("delete@1")],
  ] as const) {
    t.is(itemValue(mergeRows(...rows), 500), undefined);
  }
});

test("a counter sums each replica's latest share exactly once", (t) => {
  const both = mergeRows(counter(3, 1, 200), counter(2, 5));
  t.is(itemValue(both, 500), 8);
  t.is(mergeRows(both, counter(2, 5)), both);
});

test("CA-39: two writes with the same timestamp merge into a row that neither client wrote", (t) => {
  const written = (x: number, y: number): Row => ({
    tombstone: undefined,
    cells: [...row(`${x}@100`, "x").cells, ...row(`${y}@100`, "y").cells],
  });
  const both = mergeRows(written(1, 9), written(5, 2));
  t.deepEqual(
    both.cells.map(({ column, value }) => [column, value]),
    [
      ["x", 5],
      ["y", 9],
    ],
  );
});

test("CA-49: a tombstone past gc_grace_seconds is ignored even before it is purged", (t) => {
  const deleted = row("delete@100");
  t.is(withoutExpired(deleted, 0), deleted);
  const shown = mergeRows(withoutExpired(deleted, 1), row("old@50"));
  t.is(itemValue(shown, 500), "old");
});

const cells = fc.record({
  column: fc.constantFrom("", "x", "y"),
  value: fc.constantFrom<string | number | undefined>(1, -1, "a", "b", undefined),
  stamp: fc.integer({ min: 1, max: 3 }),
});
const rows = fc
  .record({
    deleted: fc.option(fc.integer({ min: 1, max: 3 }), { nil: undefined }),
    written: fc.array(cells, { maxLength: 3 }),
  })
  .map(({ deleted, written }) => {
    const tombstone = deleted === undefined ? undefined : { stamp: deleted, since: 0 as LocalTime };
    const each = written.map(
      (cell): Row => ({ tombstone: undefined, cells: [{ ...cell, bytes: 1 }] }),
    );
    return each.reduce(mergeRows, { tombstone, cells: [] });
  });

testProp(
  "merging knows no order, and does nothing twice",
  [rows, rows, rows],
  (t, one, two, three) => {
    const text = (...all: readonly Row[]): string => computeDigest(all.reduce(mergeRows, emptyRow));
    t.is(text(one, two, three), text(three, one, two));
    t.is(text(one, two, three), text(two, one, one, three, two));
    const both = mergeRows(one, two);
    t.is(mergeRows(both, two), both);
  },
);
