import test from "ava";
import { itemKey } from "../../../parts/items/primary-key.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { DocumentChange } from "../documents/change.ts";
import type { Document } from "../documents/document.ts";
import { createLeaderHarness, responses } from "./leader-harness.test-helper.ts";

const id = { id: { S: "x" } };
const counted = (count: string): Document => ({ ...id, count: { N: count } });

const put = (item: Document, isNew = false): DocumentChange => ({
  write: { kind: "put", item },
  ...(isNew ? { condition: { kind: "attribute_not_exists", path: ["id"] } } : {}),
});
const addOne: DocumentChange = {
  write: {
    kind: "update",
    key: id,
    actions: [{ kind: "add", path: ["count"], value: { N: "1" } }],
  },
};

/** Creates a leader without transactions and a helper that changes one item. */
function createLeader() {
  const replica = createLeaderHarness({}, { transactions: undefined } as object);
  let last = 0;
  const request = (change: DocumentChange, bytes = 20) =>
    ({
      kind: "change-document",
      request: (last += 1) as RequestId,
      table: "orders",
      key: itemKey("x"),
      change,
      bytes,
    }) as const;
  return {
    ...replica,
    change: (change: DocumentChange) => replica.answer(request(change)),
    request,
  };
}

test("the response includes the old and the new item", (t) => {
  const { change } = createLeader();
  t.like(change(put(counted("1"))), { value: JSON.stringify(counted("1")), version: 1, units: 1 });
  t.like(change(addOne), {
    before: JSON.stringify(counted("1")),
    value: JSON.stringify(counted("2")),
    version: 2,
  });
  const gone = change({ write: { kind: "delete" } });
  t.like(gone, { kind: "done", before: JSON.stringify(counted("2")), value: undefined });
  t.false("before" in change({ write: { kind: "delete" } })!);
});

test("concurrent uncommitted changes see each other", (t) => {
  const { ask, settle, request, change } = createLeader();
  change(put(counted("1")));
  ask(request(addOne));
  ask(request(addOne));
  t.deepEqual(
    responses(settle()).map((answer) => answer.kind === "done" && answer.value),
    [JSON.stringify(counted("2")), JSON.stringify(counted("3"))],
  );
});

test("a rejection includes the item that failed the condition, or the reason the change is invalid", (t) => {
  const { change } = createLeader();
  const text = { ...id, count: { S: "many" } };
  t.is(change(put(text, true))?.kind, "done");
  t.like(change(put(counted("1"), true)), {
    kind: "rejected",
    reason: "condition-failed",
    found: JSON.stringify(text),
    units: 1,
  });
  const invalid = change(addOne);
  t.like(invalid, { kind: "rejected", reason: "invalid" });
  t.regex((invalid as { message: string }).message, /incorrect data type/i);
});

test("a write is charged by the resulting item size, not the request size", (t) => {
  const { change } = createLeader();
  change(put({ ...counted("1"), text: { S: "a".repeat(3_000) } }));
  t.like(change(addOne), { units: 3 });
});
