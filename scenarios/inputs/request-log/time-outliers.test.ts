import test from "ava";
import { findTimeOutliers } from "./time-outliers.ts";

const [second, day] = [1_000_000, 86_400_000_000];

test("timestamps within a day of each other are not outliers", (t) => {
  t.deepEqual(findTimeOutliers([]), []);
  t.deepEqual(findTimeOutliers([5]), []);
  t.deepEqual(findTimeOutliers([0, second, day]), []);
});

test("a single timestamp days from all others is an outlier, at either end", (t) => {
  t.deepEqual(findTimeOutliers([0, 1, 2, 365 * day]), [
    { from: 3, below: 4, why: "the timestamp is 365 days after the rest of the log" },
  ]);
  t.deepEqual(findTimeOutliers([0, 18_000 * day, 18_000 * day + 1]), [
    { from: 0, below: 1, why: "the timestamp is 18000 days before the rest of the log" },
  ]);
});

test("a log with an idle weekend has no outliers", (t) => {
  const friday = Array.from({ length: 100 }, (_, at) => at * second);
  const monday = friday.slice(0, 40).map((time) => time + 3 * day);
  t.deepEqual(findTimeOutliers([...friday, ...monday]), []);
});
