import test from "ava";
import { configure } from "../config.ts";
import { computeTargetCapacity } from "./target-tracking.ts";

const policy = { least: 1, most: 1_000 };
const minutes = (count: number, used: number): readonly number[] =>
  Array.from({ length: count }, () => used);

/**
 * The alarms of a table with 5 units: above 210 units per minute for two minutes, or below 150 for
 * fifteen.
 */
for (const [what, used, expected] of [
  ["one minute above its target", [1, 1, 3.6], 5],
  ["two minutes above it", [1, 3.6, 3.6], 6],
  ["two minutes at it", [3.5, 3.5], 5],
  ["two minutes far above, which is seen at once", [20, 30], 43],
  ["fourteen quiet minutes", minutes(14, 1), 5],
  ["fifteen quiet ones", minutes(15, 1), 2],
  ["fifteen minutes less than 20 points below it", minutes(15, 2.5), 5],
  ["fifteen quiet minutes, one of them busier", [...minutes(14, 0.5), 2.4], 4],
  ["nobody who asks for anything", minutes(15, 0), 1],
] as const) {
  test(`a table with 5 units has ${expected} after ${what}`, (t) => {
    t.is(computeTargetCapacity(used, 5, policy, configure()), expected);
  });
}

test("capacity stays between the policy's minimum and maximum", (t) => {
  const bounds = { least: 4, most: 25 };
  t.is(computeTargetCapacity([100, 100], 5, bounds, configure()), 25);
  t.is(computeTargetCapacity(minutes(15, 0.1), 5, bounds, configure()), 4);
  t.is(computeTargetCapacity([], 1, bounds, configure()), 4);
});
