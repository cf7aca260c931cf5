import test from "ava";
import { timesThatOf, within } from "../checks/figures/figures.ts";
import type { Measure } from "../results/measure.ts";
import { estimateDifference } from "../study/distribution.ts";
import {
  checkMetric,
  divideMetrics,
  explainLatencyBounds,
  isPrecise,
  type Limit,
  selectExtreme,
} from "./bounds.ts";
import { measureText } from "./measure-text.ts";
import { runMetricCheck } from "./metric-check.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

const between = (lower: number, upper: number | null) => ({
  value: lower,
  lower,
  upper,
  unit: "s",
});

test("a limit holds if both bounds meet it, and fails if no value between them does", (t) => {
  for (const [upper, limit, verdict] of [
    [5, { atMost: 5 }, "holds"],
    [5, { atMost: 4 }, "unknown"],
    [5, { atMost: 1 }, "broken"],
    [5, { atLeast: 6 }, "broken"],
    [5, { atLeast: 3, atMost: 4 }, "unknown"],
    [null, { atLeast: 2 }, "holds"],
    [null, { atLeast: 6 }, "unknown"],
    [null, { atMost: 1e9 }, "unknown"],
  ] as const) {
    const finding = runMetricCheck(
      within("lag", limit, "", ""),
      { lag: between(2, upper) },
      new Map(),
    );
    t.is(finding.verdict, verdict, finding.reason);
  }
});

test("a ratio covers the bounds of both cases", (t) => {
  const earlier = new Map([["first", { lag: between(1, 2) }]]);
  const check = (atMost: number) =>
    runMetricCheck(timesThatOf("first", "lag", { atMost }, "", ""), { lag: between(4, 6) }, earlier)
      .verdict;
  t.deepEqual([1.9, 2, 5.9, 6].map(check), ["broken", "unknown", "unknown", "holds"]);
});

test("close bounds are printed as one number", (t) => {
  const texts = [11, 12, null].map((upper) => measureText(between(10, upper)).replace(/\s/g, " "));
  t.deepEqual(texts, ["10 s", "10 s to 12 s", "at least 10 s"]);
});

test("a study's difference covers the bounds of both points", (t) => {
  const toRuns = (lower: number, upper: number | null) => ({
    seeds: [1, 2],
    verdicts: [],
    tones: [],
    metrics: { lag: [lower, lower] },
    lowerBounds: { lag: [1, 2] },
    upperBounds: { lag: [upper, upper] },
  });
  t.deepEqual(estimateDifference(toRuns(5, 8), toRuns(1, 2), "lag"), { mean: 4, low: 3, high: 7 });
  t.true(estimateDifference(toRuns(5, 8), toRuns(1, null), "lag")!.isUncertain);
});

const ranged = (value: number, lower: number, upper: number | null) => ({
  value,
  unit: "ms",
  lower,
  upper,
});

testRule("a metric is precise if its value and bounds are within 10%", isPrecise, [
  [ranged(100, 100, 110), true],
  [ranged(100, 100, 111), false],
  [ranged(50, 100, 100), false],
  [ranged(200, 100, 100), false],
  [ranged(100, 100, null), false],
]);

testRule(
  "an extreme has the extreme of each bound",
  (pick: typeof Math.max) => selectExtreme([ranged(3, 1, 9), ranged(4, 2, 5)], pick),
  [
    [Math.max, ranged(4, 2, 9)],
    [Math.min, ranged(3, 1, 5)],
  ],
);

testRule(
  "a limit includes its ends, and an unknown result shows both bounds",
  (measure: Measure, limit: Limit) =>
    checkMetric(
      "x",
      measure,
      limit,
      String,
      (text) => text,
      () => "why",
    ),
  [
    [
      ranged(102, 100, 105),
      { atLeast: 100, atMost: 105 },
      like({ verdict: "holds", checked: 1, reason: "102" }),
    ],
    [
      ranged(102, 100, 105),
      { atMost: 100 },
      like({ verdict: "unknown", reason: "100 to 105, but why" }),
    ],
    [ranged(102, 100, 105), { atLeast: 105 }, like({ verdict: "unknown" })],
    [ranged(2, 1, 5), { atLeast: 6 }, like({ verdict: "broken", reason: "1 to 5" })],
  ],
);

testRule(
  "an unknown result says what to change",
  (name: string, lower: number, upper: number | null) =>
    checkMetric(name, ranged(lower, lower, upper), { atMost: 2 }, String, String).reason,
  [
    ["longestOutage", 1, 3, /too few requests/],
    ["longestOutage", 1, null, /the workload ended before/],
    ["nines", 1, null, /too few requests/],
    ["nines", 0, 3, /the workload ended before/],
    ["requestsServed", 1, 3, /no client ran/],
    ["writeLatencyP95", 1, null, /limit writeLatencyWithFailuresP99 and/],
    ["writeLatencyWithFailuresMax", 1, null, /limit writeAttemptLatencyMax and/],
    ["lost", 1, 3, /use more keys/],
    ["indexLagMax", 1, null, /did not show its end/],
  ],
);

testRule(
  "the suggested latency must have an upper bound itself",
  (upper: number | null) => explainLatencyBounds("writeLatencyP50", () => ranged(1, 1, upper)),
  [
    [2, /writeLatencyWithFailuresP50/],
    [null, /writeAttemptLatencyP50/],
  ],
);

testRule("a ratio divides each bound by the opposite one", divideMetrics, [
  [ranged(12, 8, 20), ranged(3, 2, 4), { value: 4, unit: "ratio", lower: 2, upper: 10 }],
]);
