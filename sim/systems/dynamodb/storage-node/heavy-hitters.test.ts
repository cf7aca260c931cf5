import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { countAccess, createHeavyHitters, findHottestKey, halveCounts } from "./heavy-hitters.ts";

const streams = fc.array(fc.tuple(fc.nat(30), fc.integer({ min: 1, max: 9 })), {
  minLength: 1,
  maxLength: 300,
});

testProp(
  "a count less its error is at most the truth, a count at least, and no heavy key is missed",
  [streams, fc.integer({ min: 1, max: 8 })],
  (t, stream, counters) => {
    const hitters = createHeavyHitters(counters);
    const truth = new Map<string, number>();
    for (const [number, weight] of stream) {
      const key = `key-${number}`;
      countAccess(hitters, key, weight);
      truth.set(key, (truth.get(key) ?? 0) + weight);
    }
    t.true(hitters.keys.length <= counters);
    hitters.keys.forEach((key, index) => {
      const upper = hitters.counts[index] ?? 0;
      t.true((truth.get(key) ?? 0) <= upper);
      t.true((truth.get(key) ?? 0) >= upper - (hitters.errors[index] ?? 0));
    });
    for (const [key, weight] of truth) {
      if (weight > hitters.total / counters) t.true(hitters.keys.includes(key));
    }
  },
);

test("a key with half of the traffic is found among thousands of keys seen once", (t) => {
  const hitters = createHeavyHitters(32);
  for (let index = 0; index < 10_000; index += 1) {
    countAccess(hitters, index % 2 === 0 ? "hot" : `cold-${index}`, 1_000);
  }
  t.is(findHottestKey(hitters)?.key, "hot");
  t.is(findHottestKey(hitters)?.weight, 5_000_000);
});

test("after halving, recent accesses outweigh older ones", (t) => {
  const hitters = createHeavyHitters(4);
  countAccess(hitters, "old", 100);
  for (let times = 0; times < 4; times += 1) halveCounts(hitters);
  countAccess(hitters, "new", 10);
  t.deepEqual(findHottestKey(hitters), { key: "new", weight: 10 });
  t.is(hitters.total, 16);
});

test("there is no hottest key before anything is counted", (t) => {
  t.is(findHottestKey(createHeavyHitters(4)), undefined);
});
