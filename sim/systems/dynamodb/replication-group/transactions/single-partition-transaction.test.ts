import test from "ava";
import type { RequestId } from "../../../../client/operation.ts";
import { itemKey } from "../../../../parts/primary-key.ts";
import { recordAt } from "../../../../parts/replicated-log.ts";
import type { PartAction, Timestamp, WriteTogether } from "../../messages/transactions.ts";
import { leading, responses } from "../leading.test-helper.ts";
import { unfinished } from "./single-partition-transaction.ts";

const keys = [1, 2, 3].map((sort) => itemKey("customer", sort));
const put: PartAction = { kind: "put", value: 5, bytes: 100 };

const together = (actions: readonly PartAction[], request = 1, stamp = 1_000): WriteTogether => ({
  kind: "write-together",
  request: request as RequestId,
  table: "orders",
  key: keys[0]!,
  stamp: stamp as Timestamp,
  actions: actions.map((action, index) => ({ key: keys[index]!, action })),
});

test("all items are written behind one another, and answered for once the last is on disk", (t) => {
  const group = leading();
  const asked = group.ask(together([put, put, put]));
  t.deepEqual(responses(asked), []);
  t.is(asked.filter(({ kind }) => kind === "persist").length, 1);
  const [answer] = responses(group.settle());
  t.like(answer, { kind: "done", units: 6 });
  t.deepEqual(answer?.kind === "done" && answer.parts?.map(({ version }) => version), [1, 2, 3]);
});

test("if one item will not do, none is written, and each has its reason", (t) => {
  const group = leading();
  const demanding: PartAction = { ...put, condition: { kind: "exists" } };
  t.like(group.answer(together([put, demanding])), {
    reason: "transaction-canceled",
    reasons: ["None", "ConditionalCheckFailed"],
  });
  t.is(group.state.log.last as number, 0);
});

test("an item that waits for another transaction is in conflict", (t) => {
  const group = leading();
  const part = { id: "t1", stamp: 900, action: put } as never;
  const place = { request: 9 as RequestId, table: "orders", key: keys[1]! };
  group.answer({ kind: "prepare-part", ...place, part });
  t.like(group.answer(together([put, put])), { reasons: ["None", "TransactionConflict"] });
});

test("items that another partition has are not for this leader to judge", (t) => {
  const group = leading({}, { range: { from: "", to: keys[1] } });
  t.like(group.answer(together([put, put])), { kind: "rejected", reason: "unsupported" });
});

test("a new leader that finds the first record alone writes the others", (t) => {
  const group = leading();
  group.answer(together([put, put, put]));
  const [first, second, third] = [1, 2, 3].map((lsn) => recordAt(group.state.log, lsn));
  t.deepEqual(unfinished(group.state, first), [second, third]);
  t.deepEqual(unfinished(group.state, second), [third]);
  t.deepEqual(unfinished(group.state, third), []);
});
