import test from "ava";
import { measureUnion } from "./periods.ts";

test("the union counts overlapping and nested periods once, and no gap", (t) => {
  const periods = [
    { from: 20, until: 23 },
    { from: 1, until: 10 },
    { from: 8, until: 12 },
    { from: 2, until: 5 },
  ];
  t.is(measureUnion(periods), 14);
});
