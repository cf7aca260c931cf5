import test from "ava";
import type { Operation, PartOperation } from "../../../sim/client/history.ts";
import { measureConsumption } from "../../metrics/cost-measures.ts";
import { readSample } from "../samples/read-sample.test-helper.ts";
import { unitsAgree } from "./units-agree.ts";

/** Each line has an operation, its item size in bytes (0 if unknown) and the units reported. */
function history(...lines: readonly (readonly [string, number, number])[]) {
  const { operations } = readSample(["# sizes", ...lines.map(([line]) => line)].join("\n")).history;
  return {
    operations: operations.map((operation, index): Operation => {
      const [, bytes, units] = lines[index]!;
      return { ...operation, units, ...(bytes === 0 ? {} : { bytes }) };
    }),
  };
}

const right = history(
  ["client-1 put k=1 0..1 ok", 1_024, 1],
  ["client-1 put k=2 2..3 ok", 5_000, 5],
  ["client-1 get k -> 2 4..5 ok", 0, 2],
  ["client-1 get k -> 2 eventual 4..5 ok", 0, 1],
  ["client-1 put k=3 6..7 ok", 1_000, 5],
  ["client-1 delete k 8..9 ok", 0, 1],
  ["client-1 delete k 10..11 ok", 0, 1],
  ["client-1 get k 12..13 ok", 0, 1],
  ["client-1 add 5 to n -> 5 12..13 ok", 100, 1],
  ["client-1 get n -> 5 eventual 14..15 ok", 0, 0.5],
);

test("reads are charged per 4 KB read, and writes per 1 KB of the larger image", (t) => {
  const { verdict, checked, reason } = unitsAgree.check(right);
  t.is(verdict, "holds", reason);
  t.is(checked, 10);
});

test("the units predicted from sizes match the reported units and are priced", (t) => {
  const { operations } = right;
  const {
    units,
    predictedCapacityUnits,
    predictedWriteUnits,
    responsesWithUncertainCapacity,
    onDemandCost,
  } = measureConsumption({
    operations,
  });
  t.is(units?.value, 18.5);
  t.is(predictedCapacityUnits?.value, 18.5);
  t.is(predictedWriteUnits?.value, 14);
  t.is(responsesWithUncertainCapacity?.value, 0);
  // 14 WCU at 625 billionths of a dollar plus 4.5 RCU at 125 billionths, rounded.
  t.is(onDemandCost?.value, 9.313);
  t.deepEqual(measureConsumption({ operations: [] }), {});
});

for (const [shows, index, units, says] of [
  ["a write charged for what it leaves alone", 4, 1, /r5 \(put k\) consumed 1 units, expected 5/],
  ["a strong read charged as an eventual one", 2, 1, /r3 \(get k\) consumed 1 units, expected 2/],
  ["a missing item read for nothing", 7, 0, /r8 \(get k\) consumed 0 units, expected 1/],
] as const) {
  test(`rejects: ${shows}`, (t) => {
    const operations = right.operations.map((operation, place) =>
      place === index ? { ...operation, units } : operation,
    );
    const { verdict, reason } = unitsAgree.check({ operations });
    t.is(verdict, "broken");
    t.regex(reason, says);
  });
}

const doubtful = (units: number) =>
  history(
    ["client-1 put k=1 0..1 ok", 1_000, 1],
    ["client-2 put k=2 2.. info", 9_000, 0],
    ["client-1 put k=3 6..7 ok", 1_000, units],
  );

test("a size that depends on a write with an unknown outcome counts as uncertain", (t) => {
  for (const units of [1, 9]) {
    const finding = unitsAgree.check(doubtful(units));
    t.is(finding.verdict, "holds");
    t.is(finding.checked, 1);
    t.regex(finding.reason, /responses with an uncertain item size: 1$/);
  }
  t.is(unitsAgree.check(doubtful(4)).verdict, "broken");
  t.is(measureConsumption(doubtful(1)).predictedCapacityUnits?.value, 10);
});

test("the verdict is unknown without item sizes", (t) => {
  const { verdict } = unitsAgree.check(history(["client-1 put k=1 0..1 ok", 0, 1]));
  t.is(verdict, "unknown");
});

const refusedUpdate = { kind: "update", outcome: "fail", error: "condition-failed" } as const;
const cancelledBy = (reason: string) =>
  ({ outcome: "fail", error: "transaction-canceled", reasons: [reason, "None", "None"] }) as const;
const missing = { kind: "get", result: undefined, argument: undefined } as const;
const asked = (about: Partial<Operation>): Operation => ({ ...right.operations[0]!, ...about });
const part = (key: string, about: Partial<PartOperation> = {}): PartOperation => ({
  kind: "put",
  key,
  item: { key },
  argument: 1,
  condition: undefined,
  result: 1,
  version: 1,
  bytes: 500,
  ...about,
});
const three = [part("x"), part("y"), part("z", { bytes: 1_500 })];

for (const [what, operation, expected] of [
  ["a refused put of 2 KB", { outcome: "fail", error: "condition-failed", bytes: 2_048 }, 2],
  ["a refused update on nothing", { ...refusedUpdate, bytes: 9_000 }, 1],
  ["a transaction of three items", { kind: "transact-write", key: "", parts: three }, 8],
  [
    "one that was cancelled by a condition",
    { kind: "transact-write", key: "", parts: three, ...cancelledBy("ConditionalCheckFailed") },
    8,
  ],
  [
    "one that is told again",
    { kind: "transact-write", key: "", parts: three, replayed: true, attempt: 1 },
    6,
  ],
  [
    "a transaction that reads two missing items",
    {
      kind: "transact-get",
      key: "",
      parts: [part("x", missing), part("y", missing)],
    },
    4,
  ],
] as const) {
  test(`${what} costs exactly ${expected} units`, (t) => {
    const judged = (units: number) =>
      unitsAgree.check({ operations: [asked({ ...operation, units })] });
    t.is(judged(expected).verdict, "holds");
    t.is(judged(expected).checked, 1);
    t.is(judged(expected + 1).verdict, "broken");
  });
}

test("the cost of a transaction canceled by a conflict is not predicted", (t) => {
  const about = { kind: "transact-write", key: "", parts: three } as const;
  const operations = [asked({ ...about, ...cancelledBy("TransactionConflict"), units: 3 })];
  t.is(unitsAgree.check({ operations }).verdict, "unknown");
});

test("a read's cost does not examine every write of the same value", (t) => {
  const [put, get] = history(
    ["a put k=1 0..1 ok", 100, 1],
    ["a get k -> 1 2..3 ok", 0, 1],
  ).operations;
  const countAccesses = (length: number) => {
    let accesses = 0;
    const operations = Array.from({ length }, () => ({
      ...put!,
      get bytes() {
        accesses += 1;
        return 100;
      },
    })).flatMap((write) => [write, { ...get! }]);
    t.is(unitsAgree.check({ operations }).verdict, "holds");
    return accesses;
  };
  t.true(countAccesses(200) <= 10 * countAccesses(20));
});
