import test from "ava";
import { LagSeries } from "./lag-series.ts";

test("a pending update counts toward the maximum, and optionally toward the percentiles", (t) => {
  const create = (isInPercentiles: boolean): LagSeries => {
    const series = new LagSeries();
    series.add(1_000, 3_000);
    series.addPending(5_000, 905_000, isInPercentiles);
    return series;
  };
  t.like(create(true).summarize(), { p99: 900_000, max: 900_000, maxFrom: 5_000, pending: 1 });
  t.like(create(false).measure("lag"), { lagP99: { value: 2 }, lagMax: { value: 900 } });
  t.deepEqual(new LagSeries().measure("lag"), {});
});

test("the timeline rises while an update waits, and keeps its peak when intervals merge", (t) => {
  const series = new LagSeries();
  series.add(10_000, 45_000);
  t.deepEqual(series.toTimeline(), { interval: 10_000, ages: [0, 10_000, 20_000, 30_000, 35_000] });
  series.add(60_000_000, 60_001_000);
  const { interval, ages } = series.toTimeline();
  t.is(interval, 160_000);
  t.deepEqual([ages[0], ages[1], ages.at(-1)], [35_000, 0, 1_000]);
});
