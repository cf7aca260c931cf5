import test from "ava";
import { runMetricCheck } from "../../metrics/metric-check.ts";
import type { Measures } from "../../results/measure.ts";
import { alike, timesThatOf, within } from "./figures.ts";

const ms = (value: number): Measures => ({ latency: { value, unit: "ms" } });
const nobody: ReadonlyMap<string, Measures> = new Map();
const others = new Map([
  ["small", ms(2)],
  ["large", ms(2.1)],
]);
const because = ["statement", "source"] as const;

test("a metric at its bound holds, and one beyond it is broken with both numbers reported", (t) => {
  const figure = within("latency", { atMost: 4 }, ...because);
  t.is(runMetricCheck(figure, ms(4), nobody).verdict, "holds");
  const { verdict, reason } = runMetricCheck(figure, ms(4.2), nobody);
  t.is(verdict, "broken");
  t.is(reason, "measured 4.20\u00a0ms, expected at most 4\u00a0ms");
});

test("a bound in a check's name is rounded to a readable number of digits", (t) => {
  t.is(within("latency", { atMost: 1 / 6 }, ...because).name, "latency at most 0.166667");
  t.is(within("latency", { atLeast: 248.75 }, ...because).name, "latency at least 248.75");
});

test("a metric that was not measured gives an unknown verdict", (t) => {
  t.is(
    runMetricCheck(within("latency", { atLeast: 1 }, ...because), {}, nobody).verdict,
    "unknown",
  );
  t.is(
    runMetricCheck(timesThatOf("small", "latency", { atMost: 1 }, ...because), ms(1), nobody)
      .verdict,
    "unknown",
  );
  t.is(runMetricCheck(alike("latency", 1.05, ...because), ms(1), nobody).verdict, "unknown");
});

test("a positive value exceeds every multiple of zero", (t) => {
  const figure = timesThatOf("idle", "latency", { atLeast: 2 }, ...because);
  t.is(runMetricCheck(figure, ms(1), new Map([["idle", ms(0)]])).verdict, "holds");
});

test("a ratio with a zero is decided unless both values can be zero", (t) => {
  const between = (lower: number, upper: number): Measures => ({
    latency: { value: lower, unit: "ms", lower, upper },
  });
  const figure = timesThatOf("other", "latency", { atMost: 5 }, ...because);
  for (const [own, other, expected] of [
    [ms(1), ms(0), "broken"],
    [between(1, 9), ms(0), "broken"],
    [ms(6), between(0, 1), "broken"],
    [ms(0), ms(1), "holds"],
    [ms(0), ms(0), "unknown"],
    [between(0, 9), ms(0), "unknown"],
    [ms(0), between(0, 9), "unknown"],
    [ms(1), between(0, 9), "unknown"],
    [ms(Number.NaN), ms(1), "unknown"],
  ] as const) {
    const { verdict, reason } = runMetricCheck(figure, own, new Map([["other", other]]));
    t.is(verdict, expected, reason);
    t.notRegex(reason, /Infinity|NaN|∞/);
  }
});

test("a count that a run omits while it is 0 is compared as 0", (t) => {
  const requests = { value: 50, unit: "count" };
  const throttled = { requests, requestsThrottled: requests };
  const earlier = new Map<string, Measures>([
    ["idle", { requests }],
    ["busy", throttled],
  ]);
  t.is(
    runMetricCheck(alike("requestsThrottled", 2, ...because), throttled, earlier).verdict,
    "broken",
  );
  const none = within("requestsThrottled", { atMost: 0 }, ...because);
  t.is(runMetricCheck(none, { requests }, nobody).verdict, "holds");
});

test("a ratio is computed against the named case", (t) => {
  const figure = timesThatOf("small", "latency", { atLeast: 2, atMost: 3 }, ...because);
  t.is(runMetricCheck(figure, ms(5), others).verdict, "holds");
  const { verdict, reason } = runMetricCheck(figure, ms(6.2), others);
  t.is(verdict, "broken");
  t.is(
    reason,
    "measured 6.20\u00a0ms versus 2\u00a0ms in the other case, a ratio of 3.10, expected from 2 to 3",
  );
});

test("cases are alike if the ratio of the largest to the smallest is within the bound, in any order", (t) => {
  const figure = alike("latency", 1.05, ...because);
  t.is(runMetricCheck(figure, ms(2.05), others).verdict, "holds");
  t.is(runMetricCheck(figure, ms(1.9), others).verdict, "broken");
});

test("a reason rounds its numbers, unless the value would then equal the bound it misses", (t) => {
  const explain = (value: number, unit: string, atLeast: number): string =>
    runMetricCheck(
      within("rate", { atLeast }, "", ""),
      { rate: { value, unit } },
      nobody,
    ).reason.replaceAll("\u00a0", " ");
  t.is(explain(998.86, "1/s", 900), "measured 999 /s, expected at least 900 /s");
  t.is(explain(0.25, "share", 0.5), "measured 25 %, expected at least 50 %");
  t.is(explain(999.86, "1/s", 1_000), "measured 999.86, expected at least 1000");
});
