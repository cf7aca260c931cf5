import test from "ava";
import { itemKey } from "../../../../parts/items/primary-key.ts";
import { recordAt } from "../../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../../parts/requests/operation.ts";
import type { PartAction, SinglePartitionWrite, Timestamp } from "../../messages/transactions.ts";
import { createLeaderHarness, responses } from "../leader-harness.test-helper.ts";
import { listUnfinishedTransactionRecords } from "./single-partition-transaction.ts";

const keys = [1, 2, 3].map((sort) => itemKey("customer", sort));
const put: PartAction = { kind: "put", value: 5, bytes: 100 };

const together = (
  actions: readonly PartAction[],
  request = 1,
  stamp = 1_000,
): SinglePartitionWrite => ({
  kind: "write-together",
  request: request as RequestId,
  table: "orders",
  key: keys[0]!,
  stamp: stamp as Timestamp,
  actions: actions.map((action, index) => ({ key: keys[index]!, action })),
});

test("all items are logged consecutively, and the response waits until the last is durable", (t) => {
  const group = createLeaderHarness();
  const asked = group.ask(together([put, put, put]));
  t.deepEqual(responses(asked), []);
  t.is(asked.filter(({ kind }) => kind === "persist").length, 1);
  const [answer] = responses(group.settle());
  t.like(answer, { kind: "done", units: 6 });
  t.deepEqual(answer?.kind === "done" && answer.parts?.map(({ version }) => version), [1, 2, 3]);
});

test("if one action fails, nothing is written and each action has a cancellation reason", (t) => {
  const group = createLeaderHarness();
  const demanding: PartAction = { ...put, condition: { kind: "exists" } };
  t.like(group.answer(together([put, demanding])), {
    reason: "transaction-canceled",
    reasons: ["None", "ConditionalCheckFailed"],
  });
  t.is(group.state.log.last as number, 0);
});

test("an item prepared by another transaction causes a conflict", (t) => {
  const group = createLeaderHarness();
  const part = { id: "t1", stamp: 900, action: put } as never;
  const place = { request: 9 as RequestId, table: "orders", key: keys[1]! };
  group.answer({ kind: "prepare-part", ...place, part });
  t.like(group.answer(together([put, put])), { reasons: ["None", "TransactionConflict"] });
});

test("the leader does not evaluate a transaction with items in another partition", (t) => {
  const group = createLeaderHarness({}, { range: { from: "", to: keys[1] } });
  t.like(group.answer(together([put, put])), { kind: "rejected", reason: "unsupported" });
});

test("a new leader that finds only the first record writes the rest", (t) => {
  const group = createLeaderHarness();
  group.answer(together([put, put, put]));
  const [first, second, third] = [1, 2, 3].map((lsn) => recordAt(group.state.log, lsn));
  t.deepEqual(listUnfinishedTransactionRecords(group.state, first), [second, third]);
  t.deepEqual(listUnfinishedTransactionRecords(group.state, second), [third]);
  t.deepEqual(listUnfinishedTransactionRecords(group.state, third), []);
});
