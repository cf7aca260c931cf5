import test from "ava";
import * as fc from "fast-check";
import { computeQuantiles } from "./quantile.ts";

test("an empty list has no quantiles", (t) => {
  t.is(computeQuantiles([]), undefined);
});

test("each quantile of the numbers 1 to 100 equals its rank", (t) => {
  const values = Array.from({ length: 100 }, (_, index) => 100 - index);
  t.deepEqual(computeQuantiles(values), { count: 100, p50: 50, p95: 95, p99: 99, max: 100 });
});

test("with fewer than 100 values, p99 is the maximum", (t) => {
  t.like(computeQuantiles([3, 9, 1]), { p50: 3, p99: 9, max: 9 });
});

test("every quantile is an observed value that the given fraction of values does not exceed", async (t) => {
  await fc.assert(
    fc.property(fc.array(fc.nat(1_000), { minLength: 1, maxLength: 300 }), (values) => {
      const found = computeQuantiles(values);
      if (found === undefined) return false;
      const reached = (quantile: number, percent: number): boolean =>
        values.includes(quantile) &&
        values.filter((value) => value <= quantile).length * 100 >= values.length * percent &&
        values.filter((value) => value < quantile).length * 100 < values.length * percent;
      return reached(found.p50, 50) && reached(found.p95, 95) && reached(found.p99, 99);
    }),
  );
  t.pass();
});
