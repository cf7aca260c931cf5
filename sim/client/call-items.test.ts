import test from "ava";
import { listCallItems } from "./call-items.ts";

const item = { key: "k", sort: 7, table: "orders" };

test("a put lists only the key of its item", (t) => {
  t.deepEqual(listCallItems({ kind: "put", ...item, condition: undefined, bytes: 10 }), [item]);
});

test("a transaction lists all of its items, and a query lists none", (t) => {
  const other = { key: "l" };
  const actions = [
    { kind: "delete", ...item, condition: undefined },
    { kind: "condition-check", ...other, condition: { kind: "exists" } },
  ] as const;
  const whole = { key: "", bytes: 0 };
  t.deepEqual(listCallItems({ kind: "transact-write", ...whole, actions, token: true }), [
    item,
    other,
  ]);
  t.deepEqual(listCallItems({ kind: "transact-get", ...whole, items: [other] }), [other]);
  const page = {
    consistency: "strong",
    limit: undefined,
    startAfter: undefined,
    follow: true,
  } as const;
  t.deepEqual(listCallItems({ kind: "scan", ...whole, ...page }), []);
});
