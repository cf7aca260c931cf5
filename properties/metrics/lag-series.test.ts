import test from "ava";
import { toValues } from "./attempts.test-helper.ts";
import { LagSeries, LagsByDestination } from "./lag-series.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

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

test("the percentiles of 100 different lags are their ranks", (t) => {
  const series = new LagSeries();
  for (let lag = 100; lag >= 1; lag -= 1) series.add(7, 7 + lag * 1_000);
  t.deepEqual(series.summarize(), {
    count: 100,
    p10: 10e3,
    p50: 50e3,
    p99: 99e3,
    max: 100e3,
    maxFrom: 7,
  });
  t.deepEqual(toValues(series.measure("lag")), { lagP50: 50, lagP99: 99, lagMax: 100 });
});

testRule(
  "a pending update leaves open only the percentiles that it can reach",
  (arrived: number, isInPercentiles: boolean) => {
    const series = new LagSeries();
    for (let count = 0; count < arrived; count += 1) series.add(0, 2e3);
    series.addPending(1e3, 9e3, isInPercentiles);
    return { ...series.summarize(), ...toValues(series.measure("lag")) };
  },
  [
    [
      0,
      false,
      like({
        count: 0,
        p50: 8e3,
        isLowerBound: true,
        atLeast: ["p50", "p99"],
        lagP50: undefined,
        lagMax: [8, 8, null],
      }),
    ],
    [
      1,
      true,
      like({
        count: 2,
        isLowerBound: true,
        atLeast: ["p99"],
        lagP50: 2,
        lagP99: [8, 8, null],
        lagMax: [8, 8, null],
      }),
    ],
    [1, false, like({ count: 1, lagP99: [2, 8, null] })],
    [99, true, like({ atLeast: [], lagP99: 2 })],
  ],
);

type Update = [committed: number, arrived: number];

testRule(
  "an update needed the healing if it had waited longer than all that arrived during the fault",
  (earlier: Update[], last: Update) => {
    const series = new LagSeries({ from: 10, healedAt: 100 });
    for (const update of earlier) series.add(...update);
    return [series.add(...last), series.wasHealed];
  },
  [
    [[], [20, 99], [false, false]],
    [[], [99, 100], [true, true]],
    [
      [
        [10, 30],
        [40, 41],
      ],
      [80, 150],
      [false, false],
    ],
    [[[10, 30]], [79, 150], [true, true]],
    [[[9, 30]], [80, 150], [true, true]],
    [[[99, 100]], [100, 150], [false, true]],
  ],
);

test("each destination has its own lags, and the total has all of them", (t) => {
  const lags = new LagsByDestination({ from: 10, healedAt: 100 });
  lags.add("us", 20, 110);
  lags.add("eu", 1, 4);
  lags.add("eu", 2, 5);
  t.like(lags.all.summarize(), { count: 3, max: 90, isLowerBound: true, pending: undefined });
  lags.addPending("us", 5, 200);
  t.like(
    lags.list().map(([name, series]) => ({ name, ...series.summarize() })),
    [
      { name: "eu", count: 2, max: 3, maxFrom: 1 },
      { name: "us", count: 2, max: 195, pending: 1 },
    ],
  );
  t.like(lags.all.summarize(), { count: 4, pending: 1 });
});

testRule(
  "the timeline has at most 512 intervals, each with its oldest update",
  (last: number) => {
    const series = new LagSeries();
    series.add(1e3, 42e3);
    series.add(41e3, 43e3);
    series.add(50e3, 52e3);
    series.add(last, last);
    const { interval, ages } = series.toTimeline();
    return [interval, ages.length, ages.slice(0, 6)];
  },
  [
    [5_119_999, [10e3, 512, [9e3, 19e3, 29e3, 39e3, 41e3, 2e3]]],
    [5_120_000, [20e3, 257, [19e3, 39e3, 41e3, 0, 0, 0]]],
  ],
);
