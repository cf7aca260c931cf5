import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { crash } from "../../sim/faults/crash.ts";
import { cut } from "../../sim/faults/cut.ts";
import { seconds } from "../../sim/kernel/time.ts";
import leaderCrash from "../catalog/failover/leader-crash.ts";
import moneyMovesOnce from "../catalog/transactions/money-moves-once.ts";
import { listedSystems } from "../systems/databases.ts";
import { explainNotComparable } from "./comparable.ts";
import { compare } from "./compare.ts";
import { checkLinearizable, countDivergentKeys, findStaleReads } from "./consistency.ts";
import { computeConfidenceInterval } from "./seed-statistics.ts";
import { buildSharedWorld } from "./shared-world.ts";
import { measureWriteOutage } from "./write-outage.ts";
import { findPartitionSide, findZonePartitions } from "./zone-partitions.ts";

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 2 }));
const apart = findZonePartitions(
  [cut({ groups: [["a"], ["b", "c"]], from: seconds(1), until: seconds(3) })],
  zones,
);

test("the side with more than half of the machines is the majority", (t) => {
  t.is(findPartitionSide(apart[0]!, "a"), "minority");
  t.is(findPartitionSide(apart[0]!, "c"), "majority");
  const [even] = findZonePartitions(
    [cut({ groups: [["a"], ["b"]], from: seconds(1), until: seconds(3) })],
    [
      { name: "a", machines: 1 },
      { name: "b", machines: 1 },
    ],
  );
  t.is(findPartitionSide(even!, "a"), undefined);
  t.deepEqual(
    findZonePartitions([crash({ machine: "x", from: seconds(1), until: seconds(2) })], zones),
    [],
  );
});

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

test("the counterexample shows an acknowledged write and a later read that misses it", (t) => {
  const [old, write] = [operation("in-a", "put", 1, [0, 1]), operation("in-a", "put", 2, [2, 3])];
  const read = operation("in-b", "get", 1, [4, 5]);
  const stale = findStaleReads([old, write, read]);
  t.deepEqual(stale, [read]);
  const { verdict, operations } = checkLinearizable([old, write, read], stale);
  t.is(verdict, "broken");
  t.deepEqual(
    operations.map(({ request }) => request),
    [write.request, read.request],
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

test("a read-modify-write does not write until its read has a response", (t) => {
  const write = operation("in-a", "put", 1, [1, 2]);
  const read = { ...operation("in-a", "get", undefined, [3, 8]), outcome: "info" } as Operation;
  const outage = (load: readonly Operation[], readsFirst: boolean) =>
    measureWriteOutage(load, seconds(9), readsFirst).longestOutage?.value;
  t.is(outage([write, read], true), 6_000);
  t.is(outage([write, read], false), 1_000);
  const unknown = { ...write, outcome: "fail", error: "unsupported" } as Operation;
  t.is(outage([unknown, read], true), undefined);
});

test("faults are applied to the equivalent machines of the other system [long]", async (t) => {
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

test("a multi-step transfer is recorded as one request", (t) => {
  const { operations } = buildSharedWorld(moneyMovesOnce, 1).script;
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
