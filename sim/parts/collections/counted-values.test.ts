import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import { CountedValues } from "./counted-values.ts";

testProp(
  "quantiles and places are those of the sorted list",
  [
    fc.array(fc.integer({ min: 0, max: 30 }), { minLength: 1, maxLength: 60 }),
    fc.double({ min: 0, max: 1, noNaN: true }),
  ],
  (t, values, share) => {
    const counted = new CountedValues();
    for (const value of values) counted.add(value);
    const sorted = [...values].sort((one, other) => one - other);
    t.is(counted.quantile(share), sorted[Math.max(1, Math.ceil(share * sorted.length)) - 1]!);
    t.deepEqual(
      sorted.map((_, place) => counted.atPlace(place)),
      sorted,
    );
  },
  { seed: 7 },
);

test("every quantile of an empty histogram is 0", (t) => {
  t.is(new CountedValues().quantile(0.5), 0);
});
