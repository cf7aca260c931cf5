import test from "ava";
import { period, toValues } from "./attempts.test-helper.ts";
import { FaultLatencyTally } from "./latency-around-faults.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

const createTally = () => new FaultLatencyTally([period(300, 400), period(100, 200)]);

testRule(
  "a request that touches any fault counts as during the faults",
  (from: number, until: number) => {
    const tally = createTally();
    tally.add(from * 1e3, until * 1e3);
    return Object.keys(tally.metrics("write"))[0];
  },
  [
    [90, 99, /Before/],
    [90, 100, /During/],
    [200, 210, /During/],
    [201, 299, /After/],
    [290, 410, /During/],
    [401, 410, /After/],
  ],
);

testRule(
  "a failed request opens the bounds of its own period",
  (startedAt: number, hasFailed: boolean) => {
    const tally = createTally();
    tally.add(110e3, 112e3);
    tally.add(110e3, 115e3);
    return toValues(
      tally.metrics("write", [{ startedAt, latency: 8e3, hasFailed, isWaiting: false }]),
    );
  },
  [
    [
      95e3,
      true,
      { writeLatencyDuringFaultsP50: [2, 5, 5], writeLatencyDuringFaultsP99: [5, 8, null] },
    ],
    [95e3, false, like({ writeLatencyDuringFaultsP99: 5 })],
    [50e3, true, { writeLatencyDuringFaultsP50: 2, writeLatencyDuringFaultsP99: 5 }],
  ],
);

test("the percentiles of 100 different latencies in a period are their ranks", (t) => {
  const tally = createTally();
  for (let latency = 1; latency <= 100; latency += 1) tally.add(500e3, (500 + latency) * 1e3);
  t.deepEqual(toValues(tally.metrics("read")), {
    readLatencyAfterFaultsP50: 50,
    readLatencyAfterFaultsP99: 99,
  });
});
