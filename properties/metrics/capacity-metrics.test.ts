import type { OutageScopes } from "../../sim/client/history.ts";
import { at, seconds } from "../../sim/kernel/time.ts";
import { get, numberAttempts, put, toValues } from "./attempts.test-helper.ts";
import { computeCapacityMetrics } from "./capacity-metrics.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

const operations = numberAttempts([
  put(0, 1, { units: 2 }),
  get(0, 1, { units: 4 }),
  put(1, 999, { units: 3 }),
  put(2, 3),
  put(999, 1000, { units: 1 }),
  get(1999, 2000, { units: 7 }),
  get(3000, 3001, { units: 50, phase: "audit" }),
]);

testRule(
  "the mean rate covers the workload, and the peak any one second",
  (scopes: OutageScopes) => toValues(computeCapacityMetrics({ history: { operations, scopes } })),
  [
    [
      {},
      like({ readUnits: 11, writeUnits: 6, billedWriteUnits: 6, writeUnitsPerSecond: undefined }),
    ],
    [
      { loadEnds: at(seconds(2)) },
      like({
        writeUnitsPerSecond: 3,
        readUnitsPerSecond: 2,
        peakWriteUnitsPerSecond: 5,
        peakReadUnitsPerSecond: 7,
      }),
    ],
  ],
);
