import test from "ava";
import { strayTimes } from "./time-outliers.ts";

const [second, day] = [1_000_000, 86_400_000_000];

test("times within a day of one another belong together", (t) => {
  t.deepEqual(strayTimes([]), []);
  t.deepEqual(strayTimes([5]), []);
  t.deepEqual(strayTimes([0, second, day]), []);
});

test("one time that is days from all others is astray, at either end", (t) => {
  t.deepEqual(strayTimes([0, 1, 2, 365 * day]), [
    { from: 3, below: 4, why: "the time is 365 days after the other lines" },
  ]);
  t.deepEqual(strayTimes([0, 18_000 * day, 18_000 * day + 1]), [
    { from: 0, below: 1, why: "the time is 18000 days before the other lines" },
  ]);
});

test("a log with a quiet weekend is whole", (t) => {
  const friday = Array.from({ length: 100 }, (_, at) => at * second);
  const monday = friday.slice(0, 40).map((time) => time + 3 * day);
  t.deepEqual(strayTimes([...friday, ...monday]), []);
});
