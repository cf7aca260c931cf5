import test from "ava";
import seedrandom from "seedrandom";
import { findBurst } from "./burst-facts.ts";

/** Returns random arrivals at each rate in turn, for 10 s each. */
function createArrivals(seed: string, ...rates: number[]) {
  const random = seedrandom(seed);
  const times = rates.flatMap((rate, index) =>
    Array.from({ length: 10 * rate }, () => 1e7 * (index + random())),
  );
  return times.sort((one, other) => one - other).map((invoked) => ({ invoked, units: 1 }));
}

test("a spike is a burst even if the mean demand is below the limit", (t) => {
  const { demand, from, until } = findBurst(createArrivals("a", 5, 80, 5, 5), 30, 4e7)!;
  t.true(demand > 70 && demand < 90, `${demand}`);
  t.deepEqual([Math.round(from / 1e6), Math.round(until / 1e6)], [10, 20]);
});

test("random arrivals below the limit are no burst", (t) => {
  for (const rate of [1, 8, 80])
    for (const seed of "abcdefghij")
      t.is(findBurst(createArrivals(seed, rate, rate, rate), rate / 0.8, 3e7), undefined);
});

test("requests that arrive together are no burst if they fit into a second", (t) => {
  const together = Array.from({ length: 100 }, () => ({ invoked: 0, units: 1 }));
  t.is(findBurst(together, 100, 1e7), undefined);
  t.like(findBurst(together, 50, 1e7), { demand: 100 });
});
