import { testRule } from "../metrics/rule-table.test-helper.ts";
import {
  busy,
  createFacts,
  fromFacts,
  lag,
  overload,
  type Sketch,
  saturated,
  span,
  takeovers,
} from "./cases.test-helper.ts";
import {
  describeBusiestResource,
  describeReplicaLag,
  explainTemporaryPass,
  labelOverload,
  listLoadProblems,
} from "./load-text.ts";

const behind = { replicaLag: { ...lag("region", 6e6), nearestMax: 2e6 }, ...takeovers() };

testRule(
  "replica lag is a problem after a fault or an overload, unless a failover explains it",
  (sketch: Sketch, hasFaults: boolean) =>
    listLoadProblems(createFacts(sketch), hasFaults).map(({ text }) => text),
  [
    [behind, false, []],
    [behind, true, ["every replica fell 2 s behind"]],
    [{ ...behind, ...takeovers(1) }, true, []],
    [{ ...behind, outage: span(1, 2) }, true, []],
    [
      { ...behind, ...saturated },
      false,
      ["the CPU of a was saturated", "every replica fell 2 s behind"],
    ],
  ],
);

testRule("replica lag is described like any other", fromFacts(describeReplicaLag), [
  [{}, []],
  [behind, ["p50 5 ms, p99 9 ms, max 6 s (for a write at 4 s)"]],
]);
const load = "CPU of a: mean load 88% of its assumed capacity, backlog up to 3 s";

testRule("the busiest resource has its load and saturation", fromFacts(describeBusiestResource), [
  [{}, []],
  [{ busiestResource: busy }, [load]],
  [saturated, [`${load}, saturated between 2 s and 7 s`]],
]);

testRule("only a stuck consumer fails under any load", labelOverload, [
  [
    { ...overload, kind: "consumer", unit: "records/s", supply: 1 },
    "cannot last: orders gets 30 records/s from one shard and sustains 1",
  ],
  [{ ...overload, kind: "consumer", supply: 0 }, "orders is stuck on a rejected record"],
]);

testRule(
  "a limit that cannot last has the overload, and the run that breaks it",
  explainTemporaryPass,
  [
    [overload, undefined, /: orders needs 30 WCU and sustains 20\. A longer run may break it\./],
    [{ ...overload, throttlesAt: 499_999 }, 9e6, /sustains 20\. A duration of 9s would break it\./],
    [{ ...overload, throttlesAt: 500_000 }, 9e6, /, so throttling starts after about 1 s\./],
  ],
);
