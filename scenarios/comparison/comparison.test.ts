import test from "ava";
import { allRequestsLinearizable } from "../../properties/checks/histories/all-requests-linearizable.ts";
import { countRepeatedIncrements } from "../../properties/history-analysis/repeated-increments.ts";
import { listStaleReads } from "../../properties/history-analysis/staleness/stale-reads.ts";
import {
  countDivergentKeys,
  findPartitionSide,
  type NetworkPartition,
} from "../../properties/metrics/client-partitions.ts";
import { computeConfidenceInterval } from "../../properties/study/confidence-interval.ts";
import type { Operation } from "../../sim/client/history.ts";
import { seconds } from "../../sim/kernel/time.ts";
import leaderCrash from "../catalog/generated/leader-crash.generated.ts";
import moneyMovesOnce from "../catalog/generated/money-moves-once.generated.ts";
import { parseConsistencyLevel } from "../systems/registry/consistency-level.ts";
import { listedSystems } from "../systems/registry/databases.ts";
import { explainNotComparable } from "./comparable.ts";
import { compare } from "./compare.ts";
import { explainLinearizability } from "./counterexample.ts";
import { prepareSharedSetup, recordSharedRequests } from "./shared-world.ts";

const apart: NetworkPartition[] = [
  {
    from: seconds(1),
    until: seconds(3),
    groupOf: new Map([
      ["a", 0],
      ["b", 1],
      ["c", 1],
    ]),
    majority: 1,
  },
];

test("a place is on the majority or minority side only if a majority exists", (t) => {
  t.is(findPartitionSide(apart[0]!, "a"), "minority");
  t.is(findPartitionSide(apart[0]!, "c"), "majority");
  t.is(findPartitionSide({ ...apart[0]!, majority: undefined }, "a"), undefined);
});

function checkLinearizable(
  operations: readonly Operation[],
  stale: readonly Operation[],
  hidesCounterValues = false,
) {
  const finding = allRequestsLinearizable(hidesCounterValues).check({ operations });
  return explainLinearizability(operations, finding, stale);
}

let requests = 0;
const operation = (
  process: string,
  kind: "get" | "put",
  value: number | undefined,
  [from, until]: readonly [number, number],
): Operation =>
  ({
    request: ++requests,
    client: 0,
    process,
    kind,
    key: "x",
    consistency: kind === "get" ? "eventual" : undefined,
    ...(kind === "get" ? { result: value } : { argument: value, result: value }),
    attempt: 0,
    phase: "load",
    outcome: "ok",
    invoked: seconds(from),
    completed: seconds(until),
  }) as unknown as Operation;

const zoneOf = new Map([
  ["in-a", "a"],
  ["in-b", "b"],
  ["in-c", "c"],
]);

test("a key is divergent if both sides of a partition acknowledged writes to it", (t) => {
  const mine = operation("in-a", "put", 1, [1.2, 1.3]);
  t.is(countDivergentKeys([mine, operation("in-b", "put", 2, [1.5, 1.6])], apart, zoneOf), 1);
  // These writes are on one side only, before the partition, or acknowledged after it ended.
  t.is(countDivergentKeys([mine, operation("in-a", "put", 2, [1.5, 1.6])], apart, zoneOf), 0);
  t.is(countDivergentKeys([mine, operation("in-b", "put", 2, [0.5, 0.6])], apart, zoneOf), 0);
  t.is(countDivergentKeys([mine, operation("in-b", "put", 2, [2.9, 3.1])], apart, zoneOf), 0);
  t.is(countDivergentKeys([mine], [], zoneOf), undefined);
});

test("the counterexample shows the write that was read, the later write, and the read", (t) => {
  const [old, write] = [operation("in-a", "put", 1, [0, 1]), operation("in-a", "put", 2, [2, 3])];
  const read = operation("in-b", "get", 1, [4, 5]);
  t.deepEqual(listStaleReads({ operations: [old, write, read] }), [read.request]);
  const { verdict, operations } = checkLinearizable([old, write, read], [read]);
  t.is(verdict, "broken");
  t.deepEqual(
    operations.map(({ request }) => request),
    [old.request, write.request, read.request],
  );
  const current = operation("in-b", "get", 2, [4, 5]);
  t.is(checkLinearizable([old, write, current], []).verdict, "holds");
});

test("a read that returns several versions is shown after the last acknowledged write", (t) => {
  const write = operation("in-a", "put", 2, [2, 3]);
  const read = { ...operation("in-b", "get", undefined, [4, 5]), siblings: [1, 2] } as Operation;
  const { verdict, operations } = checkLinearizable([write, read], []);
  t.is(verdict, "broken");
  t.deepEqual(
    operations.map(({ value }) => value),
    [2, "1 beside 2"],
  );
});

test("the consistency verdict is unknown if no write was acknowledged", (t) => {
  const refused = { ...operation("in-a", "put", 1, [1, 2]), outcome: "fail" } as Operation;
  const read = operation("in-b", "get", undefined, [4, 5]);
  t.is(checkLinearizable([refused, read], []).verdict, "unknown");
});

test("faults are applied to the equivalent machines of the other system [slow]", async (t) => {
  const contenders = await Promise.all(
    listedSystems
      .filter(({ name }) => name === "dynamodb" || name === "dynamo")
      .map(async ({ name, load }) => ({ name, system: await load([]) })),
  );
  const found = compare(leaderCrash, contenders, { seed: 3 });
  t.deepEqual(compare(leaderCrash, contenders, { seed: 3 }), found);
  for (const { name, figures, broken } of found.systems) {
    t.deepEqual(broken, [], name);
    t.true(figures.longestOutage!.value > 10, name);
    t.false("availabilityMinority" in figures, name);
    t.true(figures.availabilityDuringFaults!.value < 1, name);
  }
});

test("a multi-step transfer is recorded as one request [slow]", (t) => {
  const { operations } = recordSharedRequests(prepareSharedSetup(moneyMovesOnce, 1), 1);
  const transfers = operations.filter(({ call }) => "move" in call && call.move !== undefined);
  t.true(transfers.length > 100);
  for (const { call } of transfers) t.like(call, { kind: "get", move: { side: "debit" } });
});

test("a scenario that uses one database's table features cannot be compared", (t) => {
  t.is(explainNotComparable(leaderCrash), undefined);
  const load = leaderCrash.workload!;
  t.regex(
    explainNotComparable({ ...leaderCrash, workload: { ...load, table: "orders" } }) ?? "",
    /^uses table features specific to dynamodb/,
  );
});

test("a mean over several seeds has a Student's t confidence interval", (t) => {
  const { mean, low = 0, high = 0 } = computeConfidenceInterval([1, 2, 3, 4, 5], "ms");
  t.is(mean, 3);
  // 2.776 times the standard error, which is the square root of 2.5 / 5.
  t.true(Math.abs(high - 4.963) < 0.001);
  t.true(Math.abs(low - 1.037) < 0.001);
  t.deepEqual(computeConfidenceInterval([7], "ms"), { mean: 7, unit: "ms", seeds: 1 });
});

const increment = (result: number | undefined, times: readonly [number, number], more = {}) =>
  ({
    ...operation("in-a", "put", 1, times),
    kind: "update",
    result,
    outcome: result === undefined ? "info" : "ok",
    ...more,
  }) as Operation;

test("an increment counts as applied twice if the counter exceeds the requests sent so far", (t) => {
  const timedOut = increment(undefined, [1, 2]);
  const retry = (result: number) => increment(result, [2, 3], { retryOf: timedOut.request });
  t.is(countRepeatedIncrements({ operations: [timedOut, retry(1)] }), 0);
  t.is(countRepeatedIncrements({ operations: [timedOut, retry(2)] }), 1);
  // A later increment that was never applied does not hide the repetition.
  const later = [increment(undefined, [4, 5]), operation("in-b", "get", 2, [6, 7])];
  t.is(countRepeatedIncrements({ operations: [timedOut, retry(2), ...later] }), 1);
  t.is(countRepeatedIncrements({ operations: [operation("in-a", "put", 1, [1, 2])] }), undefined);
});

test("the counterexample of a counter says how many increments came before", (t) => {
  const history = [increment(1, [1, 2]), increment(2, [3, 4]), increment(2, [5, 6])];
  const { verdict, bounds, operations } = checkLinearizable(history, []);
  t.is(verdict, "broken");
  t.regex(bounds!, /^2 increments had been acknowledged before .* at least 3$/);
  t.like(operations, [{ request: history[2]!.request, returned: 2 }]);
});

test("a value that the real system does not return is no evidence against it", (t) => {
  const increments = [increment(1, [1, 2]), increment(1, [3, 4])];
  const check = (value: number) =>
    checkLinearizable([...increments, operation("in-b", "get", value, [5, 6])], [], true).verdict;
  t.is(check(2), "holds");
  t.is(check(1), "broken");
});

test("two levels name the write level and the read level, or are rejected", (t) => {
  const driver = {
    reads: { strong: "weaker", eventual: "weaker", local: "weaker", majority: "weaker" },
    writes: { "w:1": "weaker", "w:2": "weaker", majority: "weaker" },
  } as const;
  const parse = (text: string) => parseConsistencyLevel(text, driver);
  t.deepEqual(parse("w:1+majority"), { writes: "w:1", reads: "majority" });
  t.deepEqual(parse("majority+local"), { writes: "majority", reads: "local" });
  t.deepEqual(parse("local+w:1"), { writes: "w:1", reads: "local" });
  t.deepEqual(parse("majority"), { writes: "majority", reads: "majority" });
  for (const text of ["w:1+w:2", "w:1+local+majority"])
    t.throws(() => parse(text), {
      message: /expected one level, or a write level and a read level/,
    });
});
