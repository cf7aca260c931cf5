import test from "ava";
import { measureInterleaved, median, medianRatio } from "./measure.ts";

/** Returns the values in order, then repeats the last one. */
function series(values: readonly number[]) {
  let calls = 0;
  return { next: () => values[Math.min(calls++, values.length - 1)]!, calls: () => calls };
}

const effort = { repetitions: 3, share: 1 };

test("there are at least four warm-up rounds, and they are discarded", (t) => {
  const steady = series([1, 2, 2, 2, 2, 2.01, 2]);
  t.deepEqual(measureInterleaved(effort, { steady: steady.next }), { steady: [2, 2.01, 2] });
  t.is(steady.calls(), 4 + 3);
});

test("warm-up continues while any rate improves", (t) => {
  const steady = series([1]);
  const rising = series([1, 2, 3, 4, 5, 6, 6, 6, 7]);
  const rates = measureInterleaved(effort, { steady: steady.next, rising: rising.next });
  t.deepEqual(rates, { steady: [1, 1, 1], rising: [7, 7, 7] });
  t.is(steady.calls(), 8 + 3);
});

test("warm-up ends after ten rounds if a rate never stabilizes", (t) => {
  const rising = series(Array.from({ length: 13 }, (_, index) => 2 ** index));
  t.deepEqual(measureInterleaved(effort, { rising: rising.next }), { rising: [1024, 2048, 4096] });
});

test("each repetition starts with a different measurement", (t) => {
  const order: string[] = [];
  const noting = (name: string) => () => order.push(name) && 1;
  measureInterleaved(
    { repetitions: 2, share: 0.1 },
    { one: noting("one"), other: noting("other") },
  );
  t.deepEqual(order, ["one", "other", "other", "one", "one", "other"]);
});

test("the median of an even number of values is the lower middle value", (t) => {
  t.is(median([4, 1, 3, 2]), 2);
  t.is(medianRatio([2, 9, 4], [1, 3, 4]), 2);
});
