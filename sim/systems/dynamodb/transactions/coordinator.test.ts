import test from "ava";
import type { Address, Effect } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import type {
  RequestId,
  Response,
  TransactAction,
  TransactGet,
  TransactWrite,
} from "../../../parts/requests/operation.ts";
import { type Config, configure } from "../config.ts";
import type { AnyRequest } from "../messages/internal-requests.ts";
import type { TransactionId } from "../messages/transactions.ts";
import type { DynamoMessage } from "../messages.ts";
import { isRequest, isTransactionPart } from "../request-path/requests.ts";
import { createRoleHarness, marks, sent } from "../request-path/role-harness.test-helper.ts";
import { transactionCoordinator } from "./coordinator.ts";
import { parseLedgerEntry } from "./ledger.ts";
import { createTimestamp } from "./timestamps.ts";

type Asked = readonly Effect<DynamoMessage, never>[];
type Refusal = "unsupported" | "condition-failed" | "transaction-conflict" | "no-leader";

/** Creates a coordinator with a simulated ledger and items whose responses the test controls. */
function stage(number = 1, changes: Partial<Config> = {}) {
  const near = ["router-a-1"] as Address[];
  const own = "router-of-coordinator-a-1" as Address;
  const setup = { config: configure(changes), number, own, near, far: [] };
  return {
    coordinator: createRoleHarness(transactionCoordinator, setup),
    ledger: new Map<string, string>(),
    /** By key: the reason to reject the item's next request. */
    refusals: new Map<string, Refusal>(),
    /** Kinds of requests that get no response. */
    silent: new Set<string>(),
    /** A description of every request that the coordinator sent. */
    log: [] as string[],
    version: 0,
  };
}
type Stage = ReturnType<typeof stage>;

/**
 * Responds to the coordinator's requests until it sends no more. Returns the messages it sent to
 * others.
 */
function settle(on: Stage, asked: Asked, at = 0): Asked {
  const toOthers: Effect<DynamoMessage, never>[] = [];
  const waiting = [...asked];
  for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
    if (next.kind !== "send" || !isRequest(next.message)) {
      toOthers.push(next);
      continue;
    }
    on.log.push(wordsOf(next.message));
    if (on.silent.has(next.message.kind)) continue;
    const response = isTransactionPart(next.message)
      ? partOf(on, next.message)
      : ledgerOf(on, next.message);
    waiting.push(...on.coordinator.deliver(next.to, response, at));
  }
  return toOthers;
}

function wordsOf(request: AnyRequest): string {
  if (request.kind === "put") return `ledger ${parseLedgerEntry(request.value).stage}`;
  return request.kind === "get" ? "ledger read" : request.kind;
}

function ledgerOf({ ledger }: Stage, request: AnyRequest): Response {
  const { request: id, key } = request;
  const before = ledger.get(key);
  if (request.kind === "put") {
    const { condition } = request;
    const isAsMeant =
      condition?.kind === "equals" ? before === condition.value : before === undefined;
    if (!isAsMeant) return { kind: "rejected", request: id, reason: "condition-failed" };
    ledger.set(key, String(request.value));
  }
  return { kind: "done", request: id, value: ledger.get(key), version: 1, units: 1 };
}

function partOf(on: Stage, { kind, request, key }: AnyRequest): Response {
  const item = [...on.refusals.keys()].find((name) => key.endsWith(name));
  const reason = item === undefined ? undefined : on.refusals.get(item);
  if (item !== undefined && reason !== undefined) {
    on.refusals.delete(item);
    return { kind: "rejected", request, reason };
  }
  on.version += 1;
  const units = kind === "commit-part" ? 0 : 2;
  return { kind: "done", request, value: 1, version: on.version, units };
}

const action = (key: string, value = 1): TransactAction => ({
  kind: "put",
  table: "orders",
  key,
  value,
  bytes: 10,
  condition: undefined,
});

const write = (request: number, token?: string, value = 1): TransactWrite => ({
  kind: "transact-write",
  request: request as RequestId,
  key: "",
  actions: [action("x", value), action("y", value)],
  ...(token === undefined ? {} : { token }),
});

const ask = (on: Stage, message: DynamoMessage, at = 0): Asked =>
  settle(on, on.coordinator.deliver("router-a-1", message, at), at);

test("a transaction takes four sequential writes, and a fifth after the response", (t) => {
  const on = stage();
  const answers = ask(on, write(1));
  t.deepEqual(on.log, [
    "ledger preparing",
    "prepare-part",
    "prepare-part",
    "ledger committing",
    "commit-part",
    "commit-part",
    "ledger completed",
  ]);
  t.like(sent(answers, "done")[0]?.message, { request: 1, units: 4 });
});

test("the client gets no response until every item is written", (t) => {
  const on = stage();
  on.silent.add("commit-part");
  t.deepEqual(sent(ask(on, write(1)), "done"), []);
});

test("one failed prepare cancels the transaction, and the reasons are in request order", (t) => {
  const on = stage();
  on.refusals.set("y", "condition-failed");
  const answers = ask(on, write(1));
  t.deepEqual(on.log.slice(3), [
    "ledger cancelling",
    "cancel-part",
    "cancel-part",
    "ledger completed",
  ]);
  t.like(sent(answers, "rejected")[0]?.message, {
    reason: "transaction-canceled",
    reasons: ["None", "ConditionalCheckFailed"],
  });
});

test("a request that a leader cannot serve is retried", (t) => {
  const on = stage();
  on.refusals.set("x", "no-leader");
  t.deepEqual(sent(ask(on, write(1)), "done"), []);
  const answers = settle(on, on.coordinator.fire("asks", 50_000));
  t.is(sent(answers, "done").length, 1);
});

test("a retry with the same token gets a response without running again", (t) => {
  const on = stage();
  ask(on, write(1, "t1"));
  const before = on.log.length;
  const answers = ask(on, write(2, "t1"), 100);
  t.deepEqual(on.log.slice(before), ["ledger preparing", "ledger read"]);
  t.like(sent(answers, "done")[0]?.message, { request: 2, units: 4 });
});

test("a different transaction with the same token is rejected", (t) => {
  const on = stage();
  ask(on, write(1, "t1"));
  const answers = ask(on, write(2, "t1", 2), 100);
  t.like(sent(answers, "rejected")[0]?.message, { reason: "idempotent-parameter-mismatch" });
});

test("a token can be reused ten minutes after its transaction completes", (t) => {
  const on = stage();
  ask(on, write(1, "t1"));
  const answers = ask(on, write(2, "t1", 2), seconds(600));
  t.is(sent(answers, "done").length, 1);
});

test("every coordinator rejects the token of a transaction in progress", (t) => {
  const one = stage();
  const other = { ...stage(2), ledger: one.ledger };
  one.silent.add("prepare-part");
  ask(one, write(1, "t1"));
  for (const on of [one, other]) {
    const answers = ask(on, write(2, "t1"), 100);
    t.like(sent(answers, "rejected")[0]?.message, { reason: "in-progress" });
  }
});

/** Runs a transaction until its client has the response, but the ledger still says "committing". */
function respondBeforeLedgerWrite(on: Stage): Asked {
  on.silent.add("commit-part");
  ask(on, write(1, "t1"));
  on.silent.clear();
  return sent(on.coordinator.fire("asks", seconds(2)), "commit-part").flatMap(({ to, message }) =>
    on.coordinator.deliver(to, partOf(on, message), seconds(2)),
  );
}

test("a repeat succeeds on every coordinator before the ledger records the completion", (t) => {
  const one = stage();
  const other = { ...stage(2), ledger: one.ledger };
  const pending = respondBeforeLedgerWrite(one);
  t.is(sent(pending, "done").length, 1);
  t.is(parseLedgerEntry(one.ledger.get("t1")!).stage, "committing");
  const replayed = { request: 2, replayed: true };
  t.like(sent(ask(one, write(2, "t1"), seconds(2)), "done")[0]?.message, replayed);
  t.deepEqual(sent(ask(other, write(2, "t1"), seconds(2)), "rejected"), []);
  settle(one, pending, seconds(2));
  const answers = settle(other, other.coordinator.fire("asks", seconds(3)), seconds(3));
  t.like(sent(answers, "done")[0]?.message, replayed);
  t.false(other.log.includes("commit-part"));
});

test("a repeat that waits for a crashed coordinator finishes the transaction", (t) => {
  const one = stage();
  const other = { ...stage(2), ledger: one.ledger };
  respondBeforeLedgerWrite(one);
  ask(other, write(2, "t1"), seconds(2));
  const answers = settle(other, other.coordinator.fire("asks", seconds(6)), seconds(6));
  t.like(sent(answers, "done")[0]?.message, { request: 2 });
});

test("concurrent repeats of a completed transaction all succeed", (t) => {
  const on = stage();
  ask(on, write(1, "t1"));
  const asked = [2, 3, 4].flatMap((n) => on.coordinator.deliver("router-a-1", write(n, "t1"), 100));
  const answers = sent(settle(on, asked, 100), "done");
  t.deepEqual(
    answers.map(({ message }) => [message.request, message.replayed]),
    [2, 3, 4].map((request) => [request, true]),
  );
});

test("after five seconds, a retry with the same token finishes the transaction and gets its result", (t) => {
  const one = stage();
  const other = { ...stage(2), ledger: one.ledger };
  one.silent.add("commit-part");
  ask(one, write(1, "t1"));
  const answers = ask(other, write(2, "t1"), seconds(6));
  t.deepEqual(other.log.slice(2), ["commit-part", "commit-part", "ledger completed"]);
  t.like(sent(answers, "done")[0]?.message, { request: 2 });
});

const finish = { kind: "finish-transaction", id: "t1" as TransactionId } as const;

test("if two coordinators handle one transaction, the ledger lets only one decide", (t) => {
  const one = stage();
  const other = { ...stage(2), ledger: one.ledger };
  one.silent.add("prepare-part");
  const begun = one.coordinator.deliver("router-a-1", write(1, "t1"));
  settle(one, begun);
  ask(other, finish, seconds(5));
  t.true(other.log.includes("ledger committing"));
  // The first coordinator learns of a rejection only now. The other's decision stands.
  one.silent.clear();
  one.refusals.set("x", "transaction-conflict");
  const answers = settle(one, one.coordinator.fire("asks", seconds(6)), seconds(6));
  t.true(one.log.includes("ledger cancelling"));
  t.false(one.log.includes("cancel-part"));
  t.is(sent(answers, "done").length, 1);
});

test("an item still prepared by a completed transaction is released", (t) => {
  const on = stage();
  ask(on, write(1, "t1"));
  const before = on.log.length;
  ask(on, { ...finish, found: { table: "orders", key: "x" } }, seconds(7));
  t.deepEqual(on.log.slice(before), ["ledger read", "cancel-part"]);
});

test("an oversized item cancels the transaction with a validation error", (t) => {
  const on = stage();
  on.refusals.set("y", "unsupported");
  t.like(sent(ask(on, write(1)), "rejected")[0]?.message, {
    reason: "transaction-canceled",
    reasons: ["None", "ValidationError"],
  });
});

test("a transaction with more than 100 actions, or two on one item, is rejected", (t) => {
  const on = stage();
  const actions = Array.from({ length: 101 }, (_, number) => action(`k${number}`));
  for (const [index, wrong] of [actions, [action("x"), action("x", 2)], []].entries()) {
    const answers = ask(on, { ...write(index + 1), actions: wrong });
    t.like(sent(answers, "rejected")[0]?.message, { reason: "unsupported" });
  }
  t.deepEqual(on.log, []);
});

test("a write transaction is limited to 4 MB", (t) => {
  const of = (last: number) => {
    const actions = Array.from({ length: 11 }, (_, place) => ({
      ...action(`k${place}`),
      bytes: place === 10 ? last : 409_600,
    }));
    return ask(stage(1, { transactionItemDelay: ms(0) }), { ...write(1), actions });
  };
  t.is(sent(of(98_304), "done").length, 1);
  t.like(sent(of(98_305), "rejected")[0]?.message, { reason: "transaction-too-large" });
});

const read: TransactGet = {
  kind: "transact-get",
  request: 9 as RequestId,
  key: "",
  items: [
    { table: "orders", key: "x" },
    { table: "orders", key: "y" },
  ],
};

/** Responds to all pending reads with these versions, in order. */
const versions = (on: Stage, asked: Asked, numbers: readonly number[], itemBytes = 10): Asked =>
  sent(asked, "read-part").flatMap(({ to, message: { request } }, index) =>
    on.coordinator.deliver(to, {
      kind: "done",
      request,
      value: index,
      version: numbers[index] ?? 0,
      units: 1,
      itemBytes,
    }),
  );

test("a read transaction reads every item twice and is charged for both reads", (t) => {
  const on = stage();
  const second = versions(on, on.coordinator.deliver("router-a-1", read), [4, 7]);
  t.is(sent(second, "read-part").length, 2);
  const answers = versions(on, second, [4, 7]);
  t.like(sent(answers, "done")[0]?.message, {
    units: 4,
    parts: [
      { value: 0, version: 4 },
      { value: 1, version: 7 },
    ],
  });
});

test("a read transaction is limited to 4 MB", (t) => {
  const asked = (bytes: number) => {
    const on = stage();
    return versions(on, on.coordinator.deliver("router-a-1", read), [4, 7], bytes);
  };
  t.is(sent(asked(2_097_152), "read-part").length, 2, "it goes on with its second round");
  t.deepEqual(
    sent(asked(2_097_153), "rejected").map(({ message }) => message.reason),
    ["transaction-too-large"],
  );
});

test("a read transaction is canceled by a write between its rounds", (t) => {
  const on = stage();
  const second = versions(on, on.coordinator.deliver("router-a-1", read), [4, 7]);
  const answers = versions(on, second, [4, 8]);
  t.like(sent(answers, "rejected")[0]?.message, { reasons: ["None", "TransactionConflict"] });
  t.deepEqual(marks(answers), ["read-transaction-canceled"]);
});

test("a read transaction is canceled by an item that another transaction has prepared", (t) => {
  const on = stage();
  on.refusals.set("x", "transaction-conflict");
  const answers = ask(on, read);
  t.like(sent(answers, "rejected")[0]?.message, { reasons: ["TransactionConflict", "None"] });
});

test("a timestamped read transaction takes one round and is charged for one", (t) => {
  const on = stage(1, { oneRoundReadTransactions: true });
  const asked = on.coordinator.deliver("router-a-1", read, 1_000);
  const stamps = sent(asked, "read-part").map(({ message }) => message.stamp);
  t.deepEqual(stamps, [
    createTimestamp(1_000 as LocalTime, 1),
    createTimestamp(1_000 as LocalTime, 1),
  ]);
  t.like(sent(versions(on, asked, [4, 7]), "done")[0]?.message, { units: 2 });
});

test("a rejected one-round read can retry once with a later timestamp", (t) => {
  const on = stage(1, { oneRoundReadTransactions: true });
  on.refusals.set("x", "transaction-conflict");
  t.is(sent(ask(on, read), "done").length, 1);
  t.deepEqual(on.log, ["read-part", "read-part", "read-part", "read-part"]);
  const strict = stage(1, { oneRoundReadTransactions: true, maxReadTransactionRounds: 1 });
  strict.refusals.set("x", "transaction-conflict");
  t.like(sent(ask(strict, read), "rejected")[0]?.message, {
    reasons: ["TransactionConflict", "None"],
  });
});

/** Creates a transaction without a token on two items of one customer. */
const ofOneCustomer = (request: number): TransactWrite => {
  const actions = [1, 2].map((sort) => ({ ...action("customer"), sort }));
  return { ...write(request), actions };
};

test("a transaction on a single partition key can run as one request without the ledger", (t) => {
  const on = stage(1, { singlePartitionFastPath: true });
  const [answer] = sent(ask(on, ofOneCustomer(1)), "done");
  t.deepEqual(on.log, ["write-together"]);
  t.is(answer?.message.request, 1 as RequestId);
});

test("a transaction with a token or two partition keys uses the ledger", (t) => {
  for (const request of [{ ...ofOneCustomer(1), token: "t" }, write(1)]) {
    const on = stage(1, { singlePartitionFastPath: true });
    ask(on, request);
    t.is(on.log[0], "ledger preparing");
  }
});

test("a transaction that the leader cannot evaluate falls back to the two-phase protocol", (t) => {
  const on = stage(1, { singlePartitionFastPath: true });
  on.refusals.set("", "unsupported");
  const [answer] = sent(ask(on, ofOneCustomer(1)), "done");
  t.deepEqual(on.log.slice(0, 2), ["write-together", "ledger preparing"]);
  t.is(answer?.message.request, 1 as RequestId);
});

test("a one-round transaction is not retried, and an unknown outcome is reported to the client", (t) => {
  const on = stage(1, { singlePartitionFastPath: true });
  on.silent.add("write-together");
  ask(on, ofOneCustomer(1));
  const [id] = on.coordinator.state.pendingRequests.keys();
  const failed = { kind: "failed", request: id!, reason: "no-answer" } as const;
  const [answer] = sent(on.coordinator.deliver("router-a-1", failed, 0), "failed");
  t.is(answer?.message.request, 1 as RequestId);
  t.deepEqual(on.log, ["write-together"]);
});
