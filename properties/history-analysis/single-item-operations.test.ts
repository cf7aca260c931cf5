import test from "ava";
import type { Operation, PartOperation } from "../../sim/client/history.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { RequestId } from "../../sim/parts/requests/operation.ts";
import { linearizable } from "../checks/histories/linearizable.ts";
import { transactionsSerializable } from "../checks/histories/transactions-serializable.ts";
import { splitTransactions } from "./single-item-operations.ts";

const operation = (request: number, changes: Partial<Operation>): Operation => ({
  request: request as RequestId,
  client: 0,
  process: "client-1",
  kind: "transact-write",
  key: "",
  consistency: undefined,
  argument: undefined,
  condition: undefined,
  attempt: 0,
  retryOf: undefined,
  phase: "load",
  invoked: (request * 10) as SimTime,
  completed: (request * 10 + 5) as SimTime,
  outcome: "ok",
  result: undefined,
  version: 0,
  units: 0,
  error: undefined,
  ...changes,
});

const put = (key: string, value: number, version = 0): PartOperation => ({
  kind: "put",
  key,
  item: { key },
  argument: value,
  condition: undefined,
  result: version === 0 ? undefined : value,
  version,
});

const seen = (key: string, value: number | undefined, version: number): PartOperation => ({
  kind: "get",
  key,
  item: { key },
  argument: undefined,
  condition: undefined,
  result: value,
  version,
});

const read = (request: number, key: string, value: number | undefined, version = 0) =>
  operation(request, { kind: "get", key, consistency: "strong", result: value, version });

test("a transaction becomes one request per item", (t) => {
  const both = operation(1, { parts: [put("x", 1, 1), put("y", 1, 4)] });
  t.deepEqual(
    splitTransactions([both]).map(({ kind, key, argument, version }) => ({
      kind,
      key,
      argument,
      version,
    })),
    [
      { kind: "put", key: "x", argument: 1, version: 1 },
      { kind: "put", key: "y", argument: 1, version: 4 },
    ],
  );
});

test("attempts with the same token become one request that starts with the first attempt", (t) => {
  const lost = operation(1, {
    parts: [put("x", 1)],
    token: "t1",
    outcome: "info",
    error: "time-out",
  });
  const overwritten = operation(2, { kind: "put", key: "x", argument: 2, version: 2 });
  const again = operation(3, { parts: [put("x", 1, 1)], token: "t1", retryOf: lost.request });
  const last = read(4, "x", 2, 2);
  t.is(linearizable.check({ operations: [lost, overwritten, again, last] }).verdict, "holds");
  const twice = { ...again, token: "t3" };
  t.is(linearizable.check({ operations: [lost, overwritten, twice, last] }).verdict, "broken");
});

test("a transaction in progress in another attempt has an unknown outcome", (t) => {
  const lost = operation(1, { parts: [put("x", 1)], token: "t1", outcome: "info" });
  const told = { retryOf: lost.request, outcome: "fail", error: "in-progress" } as const;
  const again = operation(2, { parts: [put("x", 1)], token: "t1", ...told });
  t.deepEqual(
    splitTransactions([lost, again]).map(({ outcome }) => outcome),
    ["info"],
  );
});

test("a transaction that sees half of another is not serializable", (t) => {
  const both = operation(1, { parts: [put("x", 1, 1), put("y", 1, 1)] });
  const half = operation(2, {
    kind: "transact-get",
    parts: [seen("x", 1, 1), seen("y", undefined, 0)],
  });
  const whole = operation(2, { kind: "transact-get", parts: [seen("x", 1, 1), seen("y", 1, 1)] });
  t.is(transactionsSerializable.check({ operations: [both, half] }).verdict, "broken");
  t.is(transactionsSerializable.check({ operations: [both, whole] }).verdict, "holds");
});

test("single reads of two items may fall on different sides of a transaction", (t) => {
  const both = operation(1, { parts: [put("x", 1, 1), put("y", 1, 1)] });
  const reads = [read(2, "x", 1, 1), read(3, "y", undefined)];
  t.is(transactionsSerializable.check({ operations: [both, ...reads] }).verdict, "holds");
});

test("without positions, serializability is decided from values or reported as unknown", (t) => {
  const unplaced = (part: PartOperation) => ({ ...part, version: undefined });
  const both = operation(1, { parts: [unplaced(put("x", 1)), unplaced(put("y", 1))] });
  const reader = (y: number | undefined) =>
    operation(2, {
      kind: "transact-get",
      parts: [unplaced(seen("x", 1, 0)), unplaced(seen("y", y, 0))],
    });
  const judged = (...operations: ReturnType<typeof operation>[]) =>
    transactionsSerializable.check({ operations });
  t.is(judged(both, reader(undefined)).verdict, "broken");
  t.is(judged(both, reader(1)).verdict, "holds");
  const again = operation(3, { parts: [unplaced(put("x", 1)), unplaced(put("y", 1))] });
  const { verdict, reason } = judged(both, again, reader(1));
  t.is(verdict, "unknown");
  t.regex(reason, /neither the responses nor the values determine the order/);
});

test("two transactions that replaced the same version are not serializable, even without positions", (t) => {
  const transfer = (request: number) =>
    operation(request, {
      kind: "transaction",
      parts: [seen("x", 5, 1), { ...put("x", 4), version: undefined }],
    });
  // The values alone do not show which of these writes a transfer read.
  const writes = [0, 3].map((request) => operation(request, { parts: [put("x", 5, request + 1)] }));
  t.like(transactionsSerializable.check({ operations: [...writes, transfer(1), transfer(2)] }), {
    verdict: "broken",
    reason: "lost-update: r1 and r2 read the same version of x, and both replaced it.",
    operations: [1, 2],
  });
});

test("a rejected retry leaves the outcome of an unanswered attempt open", (t) => {
  const attempt = { token: "t1", parts: [put("a", 1)] };
  const operations = [
    operation(1, { ...attempt, outcome: "info", error: "time-out" }),
    operation(2, { ...attempt, outcome: "fail", error: "no-primary" }),
    operation(3, { kind: "transact-get", parts: [seen("a", 1, 1)] }),
  ];
  t.is(linearizable.check({ operations }).verdict, "holds");
});

test("a value that an unanswered update may have written is not attributed to an unanswered put", (t) => {
  const operations = [
    operation(1, { kind: "update", key: "a", argument: 1, outcome: "info" }),
    operation(2, { kind: "transact-get", parts: [seen("a", 1, 1), seen("b", undefined, 0)] }),
    operation(3, { parts: [put("a", 1), put("b", 1)], outcome: "info" }),
    operation(4, { kind: "transact-get", parts: [seen("b", 1, 2)] }),
  ];
  t.is(transactionsSerializable.check({ operations }).verdict, "holds");
});
