import test from "ava";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import {
  conditionFailed,
  eventual,
  fromAttempts,
  get,
  healed,
  noLeader,
  numberAttempts,
  put,
  retry,
  timedOut,
} from "./attempts.test-helper.ts";
import { computeRequestMetrics } from "./request-metrics.ts";
import { testRule } from "./rule-table.test-helper.ts";

test("reports request kinds, units by consistency, failed conditions and lost increments", (t) => {
  const { history } = readSample(`# by hand
client-1  put counter-0=1          0..4    ok
client-2  put counter-0=1          0..4    ok
client-2  put counter-0=2 if absent 5..6   fail
client-1  get counter-0 -> 1       7..8    ok
client-1  get counter-0 -> 1 eventual 7..8 ok
client-1  get counter-0 -> 1 eventual 9..9 fail
audit     get counter-0 -> 1       90..91  ok`);
  const operations = history.operations.map((operation) => ({
    ...operation,
    units: operation.consistency === "eventual" ? 0.5 : 1,
  }));
  t.deepEqual(computeRequestMetrics({ operations }), {
    requestTypes: { value: 2, unit: "calls" },
    rcuPerStrongRead: { value: 1, unit: "units" },
    rcuPerEventualRead: { value: 0.5, unit: "units" },
    conditionsFailed: { value: 1, unit: "count" },
    lostIncrements: { value: 1, unit: "count" },
    lostUpdates: { value: 1, unit: "count" },
  });
});

test("an empty history reports only that there were no request kinds", (t) => {
  t.deepEqual(computeRequestMetrics({ operations: [] }), {
    requestTypes: { value: 0, unit: "calls" },
  });
});

const increment = { kind: "update", argument: 1 };

testRule(
  "units are averaged over the successful reads of each level",
  fromAttempts((operations) => computeRequestMetrics({ operations })),
  [
    [
      [
        get(0, 1, { units: 2 }),
        get(0, 1, { units: 5 }),
        get(0, 1, noLeader),
        get(0, 1, eventual),
        get(0, 1, { consistency: "QUORUM", units: 9 }),
        get(0, 1, { kind: "scan", units: 9 }),
      ],
      { requestTypes: 2, rcuPerStrongRead: 3.5 },
    ],
    [[put(0, 1, conditionFailed, healed)], { requestTypes: 1 }],
  ],
);

testRule(
  "a counter above its requests shows increments that were applied twice",
  (result: number) =>
    computeRequestMetrics({
      operations: numberAttempts([
        put(0, 1, increment, timedOut),
        put(2, 3, increment, retry(0), { result }),
        get(8, 9, { phase: "audit", result }),
      ]),
    }).appliedTwice?.value,
  [
    [1, 0],
    [2, 1],
  ],
);
