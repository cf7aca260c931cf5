import test from "ava";
import type { RequestId, Update } from "../../../../parts/requests/operation.ts";
import type { PreparedPart, Timestamp, TransactionId } from "../../messages/transactions.ts";
import { createLeaderHarness, responses } from "../leader-harness.test-helper.ts";
import { rejectBlockedWrites } from "./waiting-writes.ts";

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

/** Prepares an item for a transaction and then sends an update to it. */
function createBlockedUpdate(changes: Parameters<typeof createLeaderHarness>[0]) {
  const group = createLeaderHarness(changes);
  group.answer(update(1));
  group.answer({ kind: "prepare-part", request: 2 as RequestId, ...item, part });
  const answer = group.answer(update(3));
  return { group, answer };
}

test("a queued single write waits for the transaction and adds to its result", (t) => {
  const { group, answer } = createBlockedUpdate({ queueWritesBehindPrepared: true });
  t.is(answer, undefined);
  group.ask({ kind: "commit-part", request: 4 as RequestId, ...item, part });
  t.like(responses(group.settle()), [
    { request: 4, kind: "done", value: 40 },
    { request: 3, kind: "done", value: 41 },
  ]);
});

test("a queued write also runs if the transaction is canceled", (t) => {
  const { group } = createBlockedUpdate({ queueWritesBehindPrepared: true });
  group.ask({ kind: "cancel-part", request: 4 as RequestId, ...item, id });
  t.like(responses(group.settle())[1], { request: 3, kind: "done", value: 2 });
});

test("a conflicting write is rejected if queuing is disabled", (t) => {
  const { answer } = createBlockedUpdate({});
  t.like(answer, { kind: "rejected", reason: "transaction-conflict" });
});

test("a leader that steps down rejects its queued writes without applying them", (t) => {
  const { group } = createBlockedUpdate({ queueWritesBehindPrepared: true });
  const sent: unknown[] = [];
  const effects = { mark() {}, send: (_to: unknown, message: unknown) => sent.push(message) };
  rejectBlockedWrites(group.state, effects as never);
  t.like(sent[0], { kind: "not-leader", request: 3 });
  t.is(group.state.waitingWrites?.size, 0);
});
