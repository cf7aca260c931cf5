import { toBaseUnit, toMetrics, withNamedZeros } from "./metric-values.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

testRule(
  "times become µs, costs dollars and percentages shares",
  (value: number, unit: string) => Object.values(toBaseUnit({ value, unit })).join(" "),
  [
    [1.005, "ms", "1005 µs"],
    [2, "s", "2000000 µs"],
    [2, "min", "120000000 µs"],
    [500_000, "µ$", "0.5 $"],
    [25, "%", "0.25 share"],
    [3, "count", "3 count"],
  ],
);

testRule("bounds are converted with their value", toBaseUnit, [
  [
    { value: 2, unit: "ms", lower: 1, upper: 3 },
    { value: 2e3, unit: "µs", lower: 1e3, upper: 3e3 },
  ],
  [{ value: 2, unit: "ms", lower: 2, upper: null }, like({ upper: null })],
]);
const requests = { value: 5, unit: "count" };
const table = { system: "dynamodb", features: ["table", "stream"] } as const;

testRule("an omitted count is 0 only if the run could have reported it", toMetrics, [
  [{}, table, {}],
  [
    { requests },
    table,
    like({
      requests: 5,
      splits: 0,
      requestsRejected: 0,
      throttledByGsi: undefined,
      lost: undefined,
    }),
  ],
  [
    { requests },
    { system: "mongodb", features: [] },
    like({ splits: undefined, requestsRejected: 0 }),
  ],
  [
    { strongReadLatencyP50: { value: 2, unit: "ms" }, carts: { value: Number.NaN, unit: "count" } },
    table,
    { strongReadLatencyP50: 2e3, readLatencyP50: 2e3 },
  ],
]);

testRule(
  "a named metric that is omitted becomes 0",
  (name: string) => withNamedZeros({ requests, throttled: requests }, [name], table)[name],
  [
    ["splits", { value: 0, unit: "count" }],
    ["streamBacklogAgeAtEnd", { value: 0, unit: "ms" }],
    ["throttled", requests],
    ["lost", undefined],
    ["carts", undefined],
  ],
);
