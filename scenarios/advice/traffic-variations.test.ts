import test from "ava";
import { findMax, type Timeline } from "../capacity/plan/timeline.ts";
import { movePeak } from "./traffic-variations.ts";

const toTimeline = (hours: readonly number[], write: readonly number[]): Timeline => ({
  ends: hours.map((hour) => hour * 3_600),
  read: write.map(() => 0),
  write,
});

const countWrites = ({ ends, write }: Timeline): number =>
  Array.from(ends).reduce((sum, end, at) => sum + write[at]! * (end - (ends[at - 1] ?? 0)), 0);

test("a job on top of the daily peak is moved to the night, with the same requests", (t) => {
  const day = toTimeline([5, 7, 12, 24], [500, 900, 500, 100]);
  const moved = movePeak(day);
  t.is(countWrites(moved), countWrites(day));
  t.deepEqual(
    Array.from(moved.write).filter((rate, at, all) => rate !== all[at - 1]),
    [100, 500, 100, 500],
  );
  t.is(findMax(moved.write), 500);
});

test("a workload that starts at a long peak starts at its quietest time instead", (t) => {
  const day = toTimeline([10, 24], [900, 100]);
  const moved = movePeak(day);
  t.deepEqual([moved.write[0], findMax(moved.write)], [100, 900]);
  t.is(countWrites(moved), countWrites(day));
});
