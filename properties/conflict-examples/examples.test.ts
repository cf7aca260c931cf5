import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import type { MessageRecord } from "../../sim/kernel/observer.ts";
import type { Address, AnyMessage } from "../../sim/kernel/role.ts";
import type { SimTime } from "../../sim/kernel/time.ts";
import type { Statement, VersionStamp } from "../results/example-data.ts";
import { recordStatements } from "./statement-recorder.ts";
import { listTransactionExamples } from "./transaction-examples.ts";
import { findVersionExample } from "./version-example.ts";

/** Each row is a client, the times of request and response, and the other fields. */
type Row = readonly [client: number, invoked: number, completed: number, fields: object];

const toHistory = (rows: readonly Row[]) => ({
  operations: rows.map(
    ([client, invoked, completed, fields], request) =>
      ({
        ...{ request, client, process: `c${client}`, invoked, completed, key: "k" },
        ...{ outcome: "ok", phase: "load", attempt: 0, consistency: "strong" },
        ...fields,
      }) as unknown as Operation,
  ),
});
const get = (result: unknown) => ({ kind: "get", result });
const put = (value: unknown) => ({ kind: "put", argument: value, result: value });
const final = (...values: unknown[]): Row => [
  0,
  900,
  901,
  { kind: "get", phase: "audit", ...(values.length > 1 ? { siblings: values } : get(values[0])) },
];

/** A transaction that reads the initial version of one key and writes version 1 of another. */
function readThenWrite(client: number, read: string, write: string, fields: object = {}) {
  const parts = [
    { kind: "get", key: read, version: 0 },
    { kind: "put", key: write, argument: 7, result: 7, version: 1 },
  ];
  const row: Row = [client, client, 50, { kind: "transaction", key: "", parts, ...fields }];
  const statements: Statement[] = [
    { kind: "get", key: read, value: undefined, version: 0, sent: 10, answered: 11 },
    { kind: "put", key: write, value: 7, sent: 20, answered: 21 },
  ];
  return { row, statements };
}

const listExamples = (...all: ReturnType<typeof readThenWrite>[]) =>
  listTransactionExamples(
    toHistory(all.map(({ row }) => row)),
    new Map(all.map(({ statements }, request) => [request, statements])),
  );

test("a cycle of three transactions points from each read to the write that it missed", (t) => {
  const [cycle] = listExamples(
    readThenWrite(0, "x", "z"),
    readThenWrite(1, "y", "x"),
    readThenWrite(2, "z", "y"),
  );
  t.like(cycle, { pattern: "dependency cycle", isAnomaly: true, formalName: "G2-item" });
  t.deepEqual(
    cycle!.transactions.map(({ client }) => client),
    ["c0", "c1", "c2"],
  );
  t.deepEqual(
    cycle!.dependencies,
    [0, 1, 2].map((from) => ({ kind: "rw", from: [from, 0], to: [(from + 1) % 3, 1] })),
  );
});

test("an abort is attributed to another transaction only if no third one fits", (t) => {
  const failure = { outcome: "fail", error: "serialization-failure", parts: [] };
  const pair = [readThenWrite(0, "x", "y"), readThenWrite(1, "y", "x", failure)];
  t.like(listExamples(...pair), [{ pattern: "write skew", isAnomaly: false }]);
  const patterns = listExamples(...pair, readThenWrite(2, "z", "x")).map(({ pattern }) => pattern);
  t.false(patterns.includes("write skew"));
});

test("two increments are a lost update only if they read the same value and both succeed", (t) => {
  const list = (second: number, fields = {}) =>
    listTransactionExamples(
      toHistory([
        [0, 0, 10, get(4)],
        [1, 5, 15, get(second)],
        [0, 10, 20, put(5)],
        [1, 15, 25, { ...put(second + 1), ...fields }],
      ]),
      new Map(),
    ).map(({ pattern, isAnomaly }) => [pattern, isAnomaly]);
  t.deepEqual(list(4), [["lost update", true]]);
  t.deepEqual(list(4, { outcome: "fail", error: "condition-failed" }), [["lost update", false]]);
  t.deepEqual(list(4, { outcome: "info" }), []);
  t.deepEqual(list(5), []);
});

test("the statement recorder ignores forwarded requests, lost responses and late responses", (t) => {
  const { observer, log } = recordStatements();
  const note = (fact: object) => observer.onNote!("c" as Address, fact as AnyMessage, 0 as SimTime);
  const send = (from: string, to: string, now: number, message: object, fate = "delivered") =>
    observer.onMessage!({ from, to, sentAt: now - 1, now, message, fate } as MessageRecord);
  note({ kind: "invoked", request: { kind: "transaction", request: 1 } });
  const read = { kind: "get", request: 2, key: "x", transaction: 1, consistency: "for-update" };
  send("c", "proxy", 2, read);
  send("proxy", "db", 3, read);
  send("db", "proxy", 4, { kind: "done", request: 2, value: 9, version: 3 });
  send("proxy", "c", 5, { kind: "done", request: 2, value: 9, version: 3 });
  send("c", "proxy", 7, { kind: "put", request: 3, key: "x", value: 10, transaction: 1 });
  send("proxy", "c", 8, { kind: "done", request: 3 }, "dropped");
  note({ kind: "completed", request: 1 });
  send("proxy", "c", 9, { kind: "done", request: 3 });
  t.deepEqual(log.get(1), [
    { kind: "get", key: "x", value: 9, version: 3, locks: true, sent: 1, answered: 5 },
    { kind: "put", key: "x", value: 10, condition: undefined, sent: 6 },
  ]);
});

const findVersions = (rows: readonly Row[], stamps: [number, VersionStamp][] = []) =>
  findVersionExample(toHistory(rows), {
    suspects: new Set(),
    details: { stamps: new Map(stamps) },
    findPartition: () => undefined,
  });

test("the final read decides what happened to two concurrent changes of a cart", (t) => {
  const rows: Row[] = [
    [0, 0, 1, put("book pen")],
    [1, 2, 3, get("book pen")],
    [1, 10, 11, put("book pen mug")],
    [0, 20, 21, put("book")],
  ];
  const find = (...values: string[]) => findVersions([...rows, final(...values)]);
  t.like(find("book", "book pen mug"), { result: "item-returned", item: "pen", loser: 1 });
  t.like(find("book"), { result: "item-lost", item: "mug", loser: 0 });
  t.like(find("book mug"), { result: "both-kept", isAnomaly: false });
  const removedLater: Row[] = [
    [1, 30, 31, put("book pen")],
    [1, 40, 41, put("book")],
  ];
  t.false(findVersions([...rows, ...removedLater, final("book")])?.isAnomaly);
});

test("a stale read is not a lost write, unless it is final or the timestamps are reversed", (t) => {
  const writes: Row[] = [
    [0, 0, 1, put(1)],
    [1, 10, 11, put(2)],
  ];
  const stale: Row = [0, 20, 21, get(1)];
  const lost = { result: "later-write-lost", loser: 1 };
  t.is(findVersions([...writes, stale]), undefined);
  t.like(findVersions([...writes, final(1)]), lost);
  t.like(
    findVersions(
      [...writes, stale],
      [
        [0, { timestamp: 30 }],
        [1, { timestamp: 10 }],
      ],
    ),
    lost,
  );
  t.like(findVersions([writes[0]!, [1, 10, 11, { kind: "delete" }], final(1)]), {
    result: "key-returned",
  });
});

test("the replicas of a global table count as one key", (t) => {
  const inRegion = (region: string) => ({
    key: `${region}:t/k`,
    item: { table: `${region}:t`, key: "k" },
  });
  const find = (us: number, eu: number) =>
    findVersions([
      [0, 0, 1, { kind: "update", argument: 1, result: 5, ...inRegion("us") }],
      [1, 10, 11, { kind: "update", argument: 2, result: 6, ...inRegion("eu") }],
      [0, 900, 901, { ...get(us), phase: "audit", ...inRegion("us") }],
      [1, 902, 903, { ...get(eu), phase: "audit", ...inRegion("eu") }],
    ]);
  t.like(find(6, 6), { key: "t/k", result: "increment-lost", loser: 0 });
  t.like(find(6, 5), { result: "diverged", reads: [{ region: "us" }, { region: "eu" }] });
  t.is(find(7, 7), undefined);
});

test("a canceled transaction is paired with the one that was writing the contested item", (t) => {
  const write = (...keys: string[]) => ({
    kind: "transact-write",
    parts: keys.map((key) => ({ kind: "put", key, argument: 1, version: 1 })),
  });
  const failure = {
    outcome: "fail",
    error: "transaction-canceled",
    reasons: ["None", "TransactionConflict"],
  };
  const history = toHistory([
    [0, 0, 10, write("hot", "a")],
    [1, 1, 11, write("b", "c")],
    [2, 2, 12, { ...write("b", "hot"), ...failure }],
  ]);
  t.like(listTransactionExamples(history, new Map()), [
    {
      transactions: [{ client: "c0" }, { client: "c2" }],
      dependencies: [{ kind: "overlaps", from: [1, 1], to: [0, 0] }],
    },
  ]);
});
