import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { crash } from "../../sim/faults/crash.ts";
import { cut } from "../../sim/faults/cut.ts";
import { seconds } from "../../sim/kernel/time.ts";
import leaderCrash from "../catalog/failover/leader-crash.ts";
import moneyMovesOnce from "../catalog/transactions/money-moves-once.ts";
import { listedSystems } from "../systems/databases.ts";
import { whyNotCompared } from "./comparable.ts";
import { compare } from "./compare.ts";
import { divergentKeys, judgeLinearizable, staleReads } from "./consistency.ts";
import { cutsOf, sideOf } from "./cuts.ts";
import { intervalOf } from "./over-seeds.ts";
import { sharedWorld } from "./shared-world.ts";
import { withoutWrites } from "./without-writes.ts";

const zones = ["a", "b", "c"].map((name) => ({ name, machines: 2 }));
const apart = cutsOf(
  [cut({ groups: [["a"], ["b", "c"]], from: seconds(1), until: seconds(3) })],
  zones,
);

test("the side with more than half of the machines is the majority", (t) => {
  t.is(sideOf(apart[0]!, "a"), "minority");
  t.is(sideOf(apart[0]!, "c"), "majority");
  const [even] = cutsOf(
    [cut({ groups: [["a"], ["b"]], from: seconds(1), until: seconds(3) })],
    [
      { name: "a", machines: 1 },
      { name: "b", machines: 1 },
    ],
  );
  t.is(sideOf(even!, "a"), undefined);
  t.deepEqual(cutsOf([crash({ machine: "x", from: seconds(1), until: seconds(2) })], zones), []);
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

test("a key has diverged when both sides were told of writes during the cut", (t) => {
  const mine = operation("in-a", "put", 1, [1.2, 1.3]);
  t.is(divergentKeys([mine, operation("in-b", "put", 2, [1.5, 1.6])], apart, zoneOf), 1);
  // Of one side alone, before the cut, or answered when it was over.
  t.is(divergentKeys([mine, operation("in-a", "put", 2, [1.5, 1.6])], apart, zoneOf), 0);
  t.is(divergentKeys([mine, operation("in-b", "put", 2, [0.5, 0.6])], apart, zoneOf), 0);
  t.is(divergentKeys([mine, operation("in-b", "put", 2, [2.9, 3.1])], apart, zoneOf), 0);
  t.is(divergentKeys([mine], [], zoneOf), undefined);
});

test("a write that was acknowledged and a later read that misses it are the two that are shown", (t) => {
  const [old, write] = [operation("in-a", "put", 1, [0, 1]), operation("in-a", "put", 2, [2, 3])];
  const read = operation("in-b", "get", 1, [4, 5]);
  const stale = staleReads([old, write, read]);
  t.deepEqual(stale, [read]);
  const { verdict, operations } = judgeLinearizable([old, write, read], stale);
  t.is(verdict, "broken");
  t.deepEqual(
    operations.map(({ request }) => request),
    [write.request, read.request],
  );
  const current = operation("in-b", "get", 2, [4, 5]);
  t.is(judgeLinearizable([old, write, current], []).verdict, "holds");
});

test("a read of several versions is shown behind the write that its client was told of", (t) => {
  const write = operation("in-a", "put", 2, [2, 3]);
  const read = { ...operation("in-b", "get", undefined, [4, 5]), siblings: [1, 2] } as Operation;
  const { verdict, operations } = judgeLinearizable([write, read], []);
  t.is(verdict, "broken");
  t.deepEqual(
    operations.map(({ value }) => value),
    [2, "1 beside 2"],
  );
});

test("where no write was acknowledged nothing is known of consistency", (t) => {
  const refused = { ...operation("in-a", "put", 1, [1, 2]), outcome: "fail" } as Operation;
  const read = operation("in-b", "get", undefined, [4, 5]);
  t.is(judgeLinearizable([refused, read], []).verdict, "unknown");
});

test("whoever reads before it writes waits to write while its read has no answer", (t) => {
  const write = operation("in-a", "put", 1, [1, 2]);
  const read = { ...operation("in-a", "get", undefined, [3, 8]), outcome: "info" } as Operation;
  const outage = (load: readonly Operation[], readsFirst: boolean) =>
    withoutWrites(load, seconds(9), readsFirst).longestOutage?.value;
  t.is(outage([write, read], true), 6_000);
  t.is(outage([write, read], false), 1_000);
  const unknown = { ...write, outcome: "fail", error: "unsupported" } as Operation;
  t.is(outage([unknown, read], true), undefined);
});

test("faults reach the counterparts of the machines that they name [long]", async (t) => {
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

test("a transfer of several steps is written down as one request", (t) => {
  const { operations } = sharedWorld(moneyMovesOnce, 1).script;
  const transfers = operations.filter(({ call }) => "move" in call && call.move !== undefined);
  t.true(transfers.length > 100);
  for (const { call } of transfers) t.like(call, { kind: "get", move: { side: "debit" } });
});

test("a scenario about tables of one database is none of the others' business", (t) => {
  t.is(whyNotCompared(leaderCrash), undefined);
  const load = leaderCrash.workload!;
  t.regex(
    whyNotCompared({ ...leaderCrash, workload: { ...load, table: "orders" } }) ?? "",
    /^is about tables of dynamodb alone/,
  );
});

test("a mean of several seeds has an interval by Student's t", (t) => {
  const { mean, low = 0, high = 0 } = intervalOf([1, 2, 3, 4, 5], "ms");
  t.is(mean, 3);
  // 2.776 times the standard error, the square root of 2.5 / 5.
  t.true(Math.abs(high - 4.963) < 0.001);
  t.true(Math.abs(low - 1.037) < 0.001);
  t.deepEqual(intervalOf([7], "ms"), { mean: 7, unit: "ms", seeds: 1 });
});
