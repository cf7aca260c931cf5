import test from "ava";
import type { RequestId, Update } from "../../../../client/operation.ts";
import type { PreparedPart, Timestamp, TransactionId } from "../../messages/transactions.ts";
import { leading, responses } from "../leading.test-helper.ts";
import { sendBackWaiting } from "./waiting-writes.ts";

const item = { table: "orders", key: "k" };
const update = (request: number): Update => ({
  kind: "update",
  request: request as RequestId,
  ...item,
  add: 1,
  bytes: 10,
  condition: undefined,
});
const id = "t1" as TransactionId;
const part: PreparedPart = {
  id,
  stamp: 100_000 as Timestamp,
  action: { kind: "put", value: 40, bytes: 10 },
};

/** An item that waits for a transaction, and an update that has come since. */
function waiting(changes: Parameters<typeof leading>[0]) {
  const group = leading(changes);
  group.answer(update(1));
  group.answer({ kind: "prepare-part", request: 2 as RequestId, ...item, part });
  const answer = group.answer(update(3));
  return { group, answer };
}

test("a single write waits for the transaction, and adds to what that has written", (t) => {
  const { group, answer } = waiting({ singleWritesWait: true });
  t.is(answer, undefined);
  group.ask({ kind: "commit-part", request: 4 as RequestId, ...item, part });
  t.like(responses(group.settle()), [
    { request: 4, kind: "done", value: 40 },
    { request: 3, kind: "done", value: 41 },
  ]);
});

test("it is done as well when the transaction is cancelled", (t) => {
  const { group } = waiting({ singleWritesWait: true });
  group.ask({ kind: "cancel-part", request: 4 as RequestId, ...item, id });
  t.like(responses(group.settle())[1], { request: 3, kind: "done", value: 2 });
});

test("unless it is to wait, it is refused", (t) => {
  const { answer } = waiting({});
  t.like(answer, { kind: "rejected", reason: "transaction-conflict" });
});

test("whoever leads no more sends back what waits: nothing was done", (t) => {
  const { group } = waiting({ singleWritesWait: true });
  const sent: unknown[] = [];
  const effects = { mark() {}, send: (_to: unknown, message: unknown) => sent.push(message) };
  sendBackWaiting(group.state, effects as never);
  t.like(sent[0], { kind: "not-leader", request: 3 });
  t.is(group.state.waitingWrites?.size, 0);
});
