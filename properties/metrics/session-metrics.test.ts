import test from "ava";
import {
  eventual,
  fromAttempts,
  get,
  numberAttempts,
  put,
  toValues,
  version,
} from "./attempts.test-helper.ts";
import { like, testRule } from "./rule-table.test-helper.ts";
import { computeSessionMetrics } from "./session-metrics.ts";

const written = [put(0, 1, version(1)), put(2, 3, version(2))];
const read = (at: number, position: number, client = 0) =>
  get(at, at + 1, eventual, version(position), { client });
const query = (at: number, position: number) =>
  get(at, at + 1, eventual, {
    kind: "query",
    range: { index: "byDate" },
    page: { items: [{ of: { key: "k" }, version: position }] },
  });

testRule(
  "each session guarantee has its own count of violations",
  fromAttempts(computeSessionMetrics),
  [
    [[...written, get(4, 5, version(1))], {}],
    [[read(4, 1)], {}],
    [[put(0, 1), get(4, 5, eventual, { result: 1 })], {}],
    [
      [...written, read(4, 1), read(6, 1), read(8, 2, 1), read(10, 1, 1)],
      {
        eventualReadYourWritesViolations: 2,
        eventualMonotonicReadsViolations: 1,
        eventualWritesFollowReadsViolations: 0,
        eventualCausalityViolations: 3,
        monotonicWritesViolations: 0,
      },
    ],
    [
      [...written, query(4, 1), query(6, 2), query(8, 1), query(10, 2)],
      like({
        indexOwnWriteMissRate: 0.5,
        indexNonMonotonicReadRate: 0.25,
        indexReadYourWritesViolations: 2,
      }),
    ],
    [
      [...written, { ...query(4, 2), consistency: "strong" }],
      { strongOwnWriteMissRate: 0, strongNonMonotonicReadRate: 0 },
    ],
  ],
);

test("a client's own missing items violate read-your-writes and causality", (t) => {
  const metrics = computeSessionMetrics(numberAttempts([...written, query(4, 2)]), [
    { type: "index", count: 4, own: 3 },
  ]);
  t.like(toValues(metrics), {
    indexOwnWriteMissRate: 0.6,
    indexCausalityViolations: 3,
    indexMonotonicReadsViolations: 0,
    monotonicWritesViolations: 0,
  });
});

test("writes are ordered by their log positions, and reads by their renumbered versions", (t) => {
  const create = (last: number) =>
    numberAttempts([put(0, 1, version(5)), read(2, 5), put(4, 5, version(last)), read(6, last)]);
  t.like(toValues(computeSessionMetrics(create(6), [], create(4))), {
    monotonicWritesViolations: 1,
    eventualWritesFollowReadsViolations: 1,
    eventualMonotonicReadsViolations: 0,
  });
});
