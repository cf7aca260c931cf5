import test from "ava";
import type { StalenessCurve } from "../../properties/results/run-result.ts";
import { computeVisibilityPoints, findVisibilityTime } from "./visibility.ts";

const curve = (...visibility: StalenessCurve["visibility"]): StalenessCurve => ({
  ...{ reads: "eventual", items: 1, visibility, behind: [1] },
});

test("an interval with few reads is merged with the next, and the last one with the previous", (t) => {
  const few = curve([0, 5, 0], [100, 15, 5], [1_000, 40, 40], [5_620, 3, 3]);
  t.deepEqual(computeVisibilityPoints(few), [
    { from: 0, until: 133, items: 20, share: 0.25 },
    { from: 1_000, until: 7_500, items: 43, share: 1 },
  ]);
});

test("a fraction is reached once no later interval falls below it", (t) => {
  const dented = computeVisibilityPoints(curve([0, 20, 20], [100, 20, 10], [1_000, 20, 20]));
  t.is(findVisibilityTime(dented, 0.99), 1_000);
  t.is(findVisibilityTime(dented, 0.5), 0);
  t.is(findVisibilityTime(computeVisibilityPoints(curve([0, 20, 10])), 0.99), undefined);
});
