import test from "ava";
import { descends, mergeClocks, updateClockEntry, type VectorClock } from "./vector-clock.ts";

/**
 * Parses a clock. "X2 Y1" gives X a count of 2 and Y a count of 1, with timestamps 1, 2 and so on.
 */
const clock = (text: string): VectorClock =>
  text.split(" ").map((entry, index) => ({
    node: entry.replace(/\d+$/, ""),
    count: Number(/\d+$/.exec(entry)?.[0]),
    at: index + 1,
  }));
const textOf = (of: VectorClock) => of.map(({ node, count }) => node + count).join(" ");
const relation = (left: string, right: string) => {
  const isEarlier = descends(clock(right), clock(left));
  const isLater = descends(clock(left), clock(right));
  return isEarlier ? (isLater ? "same" : "ancestor") : isLater ? "descendant" : "conflict";
};

for (const [id, left, right, expected, context] of [
  ["DY-25", "X2", "X2 Y1", "ancestor", "X2 Y1"],
  ["DY-26", "X2 Y1", "X2 Z1", "conflict", "X2 Y1 Z1"],
  ["DY-28", "X1", "Y1", "conflict", "X1 Y1"],
  ["DY-29", "X2 Y1", "X1 Y2", "conflict", "X2 Y2"],
] as const) {
  test(`${id}: ${left} compared with ${right}: ${expected}`, (t) => {
    t.is(relation(left, right), expected);
    t.is(textOf(mergeClocks([clock(left), clock(right)])), context);
  });
}

test("DY-27: a write that descends from both versions replaces both", (t) => {
  const context = mergeClocks([clock("X2 Y1"), clock("X2 Z1")]);
  const next = updateClockEntry(context, { node: "X", count: 3, at: 9 }, 10);
  t.is(textOf(next), "X3 Y1 Z1");
  t.true(descends(next, clock("X2 Y1")) && descends(next, clock("X2 Z1")));
});

const nine = clock("n1 n1 n1 n1 n1 n1 n1 n1 n1").map((entry, index) => ({
  ...entry,
  node: `n${index + 1}`,
}));
const tenth = updateClockEntry(nine, { node: "nX", count: 1, at: 10 }, 10);

test("DY-31: a clock that reaches ten entries drops the oldest", (t) => {
  t.deepEqual(
    tenth.map(({ node }) => node),
    ["n2", "n3", "n4", "n5", "n6", "n7", "n8", "n9", "nX"],
  );
});

test("a merged clock drops all entries above the limit", (t) => {
  const merged = [...nine, { node: "nY", count: 1, at: 0 }, { node: "nZ", count: 1, at: 10 }];
  const cut = updateClockEntry(merged, { node: "nX", count: 1, at: 11 }, 10).map(
    ({ node }) => node,
  );
  t.deepEqual(cut, ["n3", "n4", "n5", "n6", "n7", "n8", "n9", "nX", "nZ"]);
});

test("DY-32: after truncation, the previous version appears concurrent", (t) => {
  t.false(descends(tenth, nine) || descends(nine, tenth));
});

test("DY-33: a conflicting version can appear to be a descendant, which loses an update", (t) => {
  t.is(relation("a5 b2", "a3 b2 c1"), "conflict");
  t.is(relation("b2", "a3 b2 c1"), "ancestor");
});
