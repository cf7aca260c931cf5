import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { keyHash } from "./key-hash.ts";
import {
  areDisjoint,
  computeHashSpaceFraction,
  contains,
  evenRanges,
  findCoverageError,
  isEmpty,
  type KeyRange,
  pointAt,
  splitAt,
  wholeRange,
} from "./key-range.ts";

/** Returns true if `right` starts where `left` ends. */
const areAdjacent = (left: KeyRange, right: KeyRange): boolean => left.to === right.from;

const count = fc.integer({ min: 1, max: 300 });

testProp("even ranges cover the hash space in equal shares", [count], (t, parts) => {
  const ranges = evenRanges(parts);
  t.is(ranges.length, parts);
  t.is(findCoverageError(ranges), undefined);
  for (const range of ranges) t.true(Math.abs(computeHashSpaceFraction(range) - 1 / parts) < 1e-12);
});

testProp("every key is in exactly one of them", [count, fc.string()], (t, parts, text) => {
  t.is(evenRanges(parts).filter((range) => contains(range, keyHash(text) + text)).length, 1);
});

const shares = fc.double({ min: 0, max: 1, maxExcluded: true, noNaN: true });

testProp("the point at a share has that share before it", [shares], (t, share) => {
  t.true(Math.abs(computeHashSpaceFraction({ from: "", to: pointAt(share) }) - share) < 1e-15);
});

const points = fc.uniqueArray(fc.string({ minLength: 1 }), { minLength: 1, maxLength: 12 });

testProp("splits of splits still cover the whole, in any order", [points], (t, cuts) => {
  let ranges: KeyRange[] = [wholeRange];
  for (const cut of cuts) {
    ranges = ranges.flatMap((range) => (contains(range, cut) ? splitAt(range, cut) : [range]));
  }
  t.is(ranges.length, cuts.length + 1);
  t.is(findCoverageError(ranges.toReversed()), undefined);
  for (const [index, left] of ranges.entries()) {
    for (const right of ranges.slice(index + 1)) t.true(areDisjoint(left, right));
    if (index > 0) t.true(areAdjacent(ranges[index - 1]!, left));
  }
});

test("the second half of the hash space starts at 8", (t) => {
  t.is(pointAt(0.5), "8000000000000");
  t.is(computeHashSpaceFraction({ from: "8", to: undefined }), 0.5);
  t.is(computeHashSpaceFraction({ from: "4", to: "8" }), 0.25);
  t.is(computeHashSpaceFraction(wholeRange), 1);
});

test("a range includes its lower bound and excludes its upper bound", (t) => {
  const range = { from: "b", to: "d" };
  t.deepEqual(
    ["a", "b", "c", "d"].map((key) => contains(range, key)),
    [false, true, true, false],
  );
  t.true(isEmpty({ from: "d", to: "d" }));
  t.false(areDisjoint(range, { from: "c", to: undefined }));
});

const broken: readonly (readonly [ranges: readonly KeyRange[], why: RegExp])[] = [
  [[], /end at "" instead of at the end/],
  [[{ from: "", to: "5" }], /end at "5" instead of at the end/],
  [[{ from: "5", to: undefined }], /no range covers the keys from "" to "5"/],
  [
    [
      { from: "", to: "5" },
      { from: "4", to: undefined },
    ],
    /overlaps the previous range, which ends at "5"/,
  ],
  [[wholeRange, { from: "4", to: "5" }], /overlaps the previous range, which ends at "the end"/],
  [
    [
      { from: "", to: "5" },
      { from: "5", to: "5" },
      { from: "5", to: undefined },
    ],
    /is empty/,
  ],
];

for (const [ranges, why] of broken) {
  test(`incomplete coverage is reported with a reason: ${why.source}`, (t) => {
    t.regex(findCoverageError(ranges) ?? "they cover it", why);
  });
}

test("a split with an empty part, a fraction of 1 and a bound without a hash all throw", (t) => {
  t.throws(() => splitAt({ from: "b", to: "d" }, "b"), { message: /one part would be empty/ });
  t.throws(() => splitAt({ from: "b", to: "d" }, "d"), { message: /one part would be empty/ });
  t.throws(() => pointAt(1), { message: /expected a fraction/ });
  t.throws(() => computeHashSpaceFraction({ from: "user7", to: undefined }), {
    message: /to start with a hexadecimal hash/,
  });
});
