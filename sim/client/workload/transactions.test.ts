import test from "ava";
import { type LocalTime, seconds } from "../../kernel/time.ts";
import type { RequestId } from "../../parts/requests/operation.ts";
import type { Call, InteractiveCall } from "../call.ts";
import { buildRequest } from "../request-builder.ts";
import { poisson } from "./arrivals.ts";
import { createWorkloadKeyState } from "./choose-item.ts";
import { uniformKeys } from "./keys.ts";
import { nextCall } from "./next-call.test-helper.ts";
import type { TransactionChoice } from "./transaction-choice.ts";
import { openLoop } from "./workload.ts";

const workload = (mix: Parameters<typeof openLoop>[0]["mix"], transactions: TransactionChoice) =>
  openLoop({
    arrivals: poisson({ perSecond: 10 }),
    mix: mix ?? {},
    keys: uniformKeys({ keys: 4 }),
    valueBytes: 100,
    table: "t",
    transactions,
  });

/** Returns the calls of one of two clients. */
function calls(of: ReturnType<typeof workload>, count: number): readonly Call[] {
  let state = 1;
  const u32 = () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state;
  };
  const keys = createWorkloadKeyState(of, 0, 2);
  return Array.from({ length: count }, () =>
    nextCall(of, keys, u32, seconds(5) as number as LocalTime),
  );
}

const sentAs = (call: Call) => buildRequest(call, 5 as RequestId, 3, undefined);

test("a transaction uses distinct items, of which the given number are hot", (t) => {
  const choice = { items: 3, hot: 1, others: uniformKeys({ keys: 1_000 }) };
  for (const call of calls(workload({ transactWrite: 1 }, choice), 50)) {
    const request = sentAs(call);
    if (request.kind !== "transact-write") return t.fail(request.kind);
    const keys = request.actions.map(({ key }) => key);
    t.is(new Set(keys).size, 3);
    t.true(["key-0", "key-1", "key-2", "key-3"].includes(keys[0] ?? ""));
  }
});

test("a put in a transaction has the same attributes as a single put", (t) => {
  const attributes = [{ name: "total", values: { kind: "numbers", below: 9 } }] as const;
  const of = { ...workload({ transactWrite: 1 }, { items: 2 }), attributes };
  const request = sentAs(calls(of, 1)[0]!);
  if (request.kind !== "transact-write") return t.fail(request.kind);
  for (const action of request.actions) {
    if (action.kind !== "put") return t.fail(action.kind);
    t.is(typeof action.attributes?.total, "number");
    t.true(action.bytes > 100 + action.key.length);
  }
});

test("a transaction writes the ID of its first attempt to every item, under one token", (t) => {
  const [call] = calls(workload({ transactWrite: 1 }, { items: 2 }), 1);
  t.like(sentAs(call!), {
    token: "t3",
    actions: [
      { kind: "put", value: 3, table: "t" },
      { kind: "put", value: 3, table: "t" },
    ],
  });
});

test("without a token, every attempt is a separate transaction", (t) => {
  const [call] = calls(workload({ transactWrite: 1 }, { items: 2, token: false }), 1);
  t.false("token" in sentAs(call!));
});

const moves = { accounts: 3, opening: 100, amount: 7 };

test("a client creates its accounts before it transfers money", (t) => {
  const [first, second, third] = calls(
    workload({ transactWrite: 1 }, { items: 3, writes: moves }),
    3,
  );
  const opening = { kind: "put", value: 100, condition: { kind: "absent" } };
  t.like(first, { ...opening, key: "account-0" });
  t.like(second, { ...opening, key: "account-2" });
  t.is(third?.kind, "transact-write");
});

test("a transfer debits and credits the same amount if the balance is sufficient", (t) => {
  const all = calls(workload({ transactWrite: 1 }, { items: 3, writes: moves }), 40).slice(2);
  for (const call of all) {
    const request = sentAs(call);
    if (request.kind !== "transact-write") return t.fail(request.kind);
    const [debit, credit] = request.actions;
    t.not(debit?.key, credit?.key);
    t.like(debit, { kind: "update", add: -7, condition: { kind: "at-least", value: 7 } });
    t.like(credit, { kind: "update", add: 7, condition: { kind: "exists" } });
  }
});

test("a read transaction reads all accounts", (t) => {
  const [, , call] = calls(workload({ transactGet: 1 }, { items: 3, writes: moves }), 3);
  t.deepEqual(call?.kind === "transact-get" ? call.items.map(({ key }) => key) : [], [
    "account-0",
    "account-1",
    "account-2",
  ]);
});

test("an interactive transaction reads all of its items and adds 1 to the first", (t) => {
  const choice = { items: 2, writes: "update", isolation: "serializable" } as const;
  const [call] = calls(workload({ transaction: 1 }, choice), 1) as readonly { kind: string }[];
  const { steps, isolation } = call as unknown as InteractiveCall;
  t.is(isolation, "serializable");
  t.deepEqual(
    steps.map(({ kind }) => kind),
    ["get", "get", "put"],
  );
  t.deepEqual(steps[2]!.item, steps[0]!.item);
  t.notDeepEqual(steps[1]!.item, steps[0]!.item);
});

test("an upsert reads all of its items, optionally with locks, and inserts missing ones", (t) => {
  const choice = { items: 2, writes: "upsert", locks: true } as const;
  const [call] = calls(workload({ transaction: 1 }, choice), 1) as readonly { kind: string }[];
  const { steps } = call as unknown as InteractiveCall;
  t.like(steps, [
    { kind: "get", locks: true },
    { kind: "get", locks: true },
    { kind: "put", adds: 1, inserts: true },
    { kind: "put", adds: 1, inserts: true },
  ]);
});

test("random steps give every order of reads and writes in which a write follows its read", (t) => {
  const choice = { items: 2, writes: "upsert", randomSteps: true } as const;
  const shapes = calls(workload({ transaction: 1 }, choice), 300).map((call) => {
    const { steps } = call as unknown as InteractiveCall;
    return steps
      .map(({ kind, item }) => `${kind} ${item === steps[0]!.item ? "x" : "y"}`)
      .join(", ");
  });
  t.deepEqual([...new Set(shapes)].sort(), [
    "get x, get y",
    "get x, get y, put x",
    "get x, get y, put x, put y",
    "get x, get y, put y",
    "get x, get y, put y, put x",
    "get x, put x, get y",
    "get x, put x, get y, put y",
  ]);
});
