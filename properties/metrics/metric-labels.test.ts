import test from "ava";
import {
  comparedMetrics,
  formatMetric,
  getMetricLabel,
  isHigherBetter,
  listKeyMetrics,
  listScenarioMetrics,
} from "./metric-labels.ts";
import { testRule } from "./rule-table.test-helper.ts";

const createCase = (values: Readonly<Record<string, number>>) => ({
  measures: Object.fromEntries(
    Object.entries(values).map(([name, value]) => [name, { value, unit: "count" }]),
  ),
});

test("a metric has a readable label, also with a tenant or an error in its name", (t) => {
  t.is(getMetricLabel("writeLatencyP99"), "write p99");
  t.is(getMetricLabel("partialBatches"), "partial batches");
  t.is(getMetricLabel("rcuPerScan"), "RCU per scan");
  t.is(getMetricLabel("before.admittedPerSecond"), "before: requests admitted per second");
  t.is(getMetricLabel("rejectedWithNoLeader"), "rejected (no leader)");
  t.is(getMetricLabel("cartsAbandoned"), "carts abandoned");
  t.is(getMetricLabel("constructor"), "constructor");
});

test("the scenario's label takes precedence", (t) => {
  const lead = { labels: { retries: "SDK retries", "eu.lost": "lost in Europe" } };
  t.is(getMetricLabel("retries", lead), "SDK retries");
  t.is(getMetricLabel("us.retries", lead), "us: SDK retries");
  t.is(getMetricLabel("eu.lost", lead), "lost in Europe");
});

test("a value omits the unit that its label states", (t) => {
  t.is(formatMetric("rcuPerScan", { value: 5.561, unit: "units" }), "5.56");
  t.is(
    formatMetric("staleEventualReadShare", { value: 0.25, unit: "share of eventual reads" }),
    "25\u00a0%",
  );
  t.is(formatMetric("cartSize", { value: 3, unit: "items" }), "3\u00a0items");
});

test("the key metrics are the scenario's, followed by the standard ones that say something", (t) => {
  const cases = [
    createCase({ lost: 0, acknowledged: 9, failovers: 0, appliedTwice: 0, elections: 1 }),
    createCase({ appliedTwice: 2, hintsStored: 3, deadlocks: 0 }),
  ];
  const run = { cases, figures: ["deadlocks", "units"], lead: { metrics: ["units|hintsStored"] } };
  t.deepEqual(listScenarioMetrics(run), ["hintsStored", "deadlocks"]);
  t.deepEqual(listKeyMetrics(run).slice(2), ["acknowledged", "lost", "appliedTwice"]);
  t.deepEqual(listKeyMetrics({ cases: [createCase({ lost: 0, acknowledged: 0 })] }), []);
});

testRule(
  "a label has the deadline and the sides of its cases",
  (name: string, cases: { deadline?: number; hasMinority?: boolean }[]) =>
    getMetricLabel(name, undefined, cases),
  [
    ["availability", [{}], "served within the deadline"],
    ["availability", [{ deadline: 1e6 }, { hasMinority: true }], "served within 1 s"],
    [
      "availability",
      [{ deadline: 3e6 }, { deadline: 1e6 }],
      "served within the deadline (1 s to 3 s)",
    ],
    ["longestOutage", [{}], "longest write outage"],
    ["longestOutage", [{}, { hasMinority: true }], "write outage, except on the minority side"],
    ["failedWithoutResponse", [], "no response"],
    ["throttledness", [], "throttledness"],
    ["e.retries|lost", [], "e: retries"],
  ],
);

testRule("higher is better only for successes", isHigherBetter, [
  ["acknowledged", true],
  ["requestsServed", true],
  ["lost", false],
  ["carts", false],
]);

testRule("a value that is not one number keeps its full format", formatMetric, [
  ["rcuPerScan", { value: Number.NaN, unit: "units" }, "none"],
  ["rcuPerScan", { value: 2, unit: "units", lower: 2, upper: null }, "at least 2 units"],
]);
test("a comparison shows only the metrics that are marked for it", (t) => {
  t.true(comparedMetrics.includes("lost"));
  t.false(comparedMetrics.includes("retries"));
});

testRule(
  "a key metric that is 0 is shown always, with writes or never",
  (values: Record<string, number>) => listKeyMetrics({ cases: [createCase(values)] }),
  [
    [{ requestsServed: 0, lost: 0, retries: 0 }, ["requestsServed"]],
    [{ writeAttempts: 1, lost: 0 }, ["lost"]],
  ],
);

testRule(
  "the count of an error is labeled with its class",
  (name: string) => getMetricLabel(name),
  [
    ["failedWithDiskFull", "no response (disk full)"],
    ["throttledHotKey", "throttled (hot key)"],
  ],
);
