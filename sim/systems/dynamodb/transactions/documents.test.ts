import test from "ava";
import { linearizable } from "../../../../properties/checks/histories/linearizable.ts";
import { transactionsSerializable } from "../../../../properties/checks/histories/transactions-serializable.ts";
import { ms, seconds } from "../../../kernel/time.ts";
import { documentRegion } from "../document-region.test-helper.ts";
import type { DocumentChange } from "../documents/change.ts";
import type { TableSpec } from "../tables.ts";

const table = (name: string): TableSpec => ({
  name,
  documents: true,
  capacity: { mode: "on-demand" },
  partitions: 2,
});

const change = (of: string, key: string, how: DocumentChange) => ({
  kind: "change-document",
  table: of,
  key,
  change: how,
  bytes: 20,
});
const account = (key: string, balance: number) => ({
  id: { S: key },
  balance: { N: `${balance}` },
});
const put = (of: string, key: string, balance: number) =>
  change(of, key, { write: { kind: "put", item: account(key, balance) } });
/** Adds `amount`, with a condition that prevents taking more than the item has. */
const add = (of: string, key: string, amount: number) =>
  change(of, key, {
    condition: {
      kind: "compare",
      comparator: ">=",
      left: { kind: "path", path: ["balance"] },
      right: { kind: "value", value: { N: `${-amount}` } },
    },
    write: {
      kind: "update",
      key: { id: { S: key } },
      actions: [{ kind: "add", path: ["balance"], value: { N: `${amount}` } }],
    },
  });
const get = (of: string, key: string) => ({ kind: "get", table: of, key, consistency: "strong" });
const write = (...actions: object[]) => ({ kind: "transact-write", key: "", actions });

test("documents in several tables are changed atomically", (t) => {
  const region = documentRegion({
    system: { tables: [table("savings"), table("cash")], transactions: true },
    mode: "check",
  });
  const { answer, run, runChecks } = region;
  answer(put("savings", "ann", 10));
  answer(put("cash", "ann", 0));
  const moved = answer(write(add("savings", "ann", -7), add("cash", "ann", 7)));
  t.like(moved, {
    kind: "done",
    units: 4,
    parts: [
      { before: JSON.stringify(account("ann", 10)), value: JSON.stringify(account("ann", 3)) },
      { before: JSON.stringify(account("ann", 0)), value: JSON.stringify(account("ann", 7)) },
    ],
  });
  const refused = answer(write(add("savings", "ann", -7), add("cash", "ann", 7)));
  t.like(refused, {
    kind: "rejected",
    reason: "transaction-canceled",
    reasons: ["ConditionalCheckFailed", "None"],
    details: [{ found: JSON.stringify(account("ann", 3)) }, {}],
  });
  const check = change("savings", "ann", { write: { kind: "check" } });
  t.is(answer(write(check, add("cash", "ann", 1)))?.kind, "done");
  t.like(answer(get("savings", "ann")), { value: JSON.stringify(account("ann", 3)) });
  t.like(answer(get("cash", "ann")), { value: JSON.stringify(account("ann", 8)) });
  run(seconds(2));
  const { broken, checked } = runChecks([linearizable, transactionsSerializable]);
  t.deepEqual(broken, []);
  t.is(checked.get("linearizable"), 7);
});

test("a transaction retried with the same token runs once", (t) => {
  const { answer, run, runChecks } = documentRegion({
    system: { tables: [table("cash")], transactions: true },
  });
  answer(put("cash", "ann", 0));
  const asked = { ...write(add("cash", "ann", 1)), token: "once" };
  t.is(answer(asked)?.kind, "done");
  t.like(answer(asked), { kind: "done", replayed: true });
  run(ms(100));
  t.like(answer(get("cash", "ann")), { value: JSON.stringify(account("ann", 1)) });
  t.deepEqual(runChecks([linearizable]).broken, []);
});

test("a transaction cannot produce an item with an invalid index key", (t) => {
  const byBalance = {
    name: "by-balance",
    documents: { partition: [{ name: "balance", type: "N" }], sort: [], projection: "all" },
  } as const;
  const { answer } = documentRegion({
    system: { tables: [{ ...table("cash"), indexes: [byBalance] }], transactions: true },
  });
  answer(put("cash", "ann", 0));
  const text = { kind: "value", value: { S: "much" } } as const;
  const actions = [{ kind: "set", path: ["balance"], value: text }] as const;
  const update = { kind: "update", key: { id: { S: "ann" } }, actions } as const;
  const refused = answer(write(change("cash", "ann", { write: update }), put("cash", "bob", 1)));
  t.like(refused, { kind: "rejected", reasons: ["ValidationError", "None"] });
  t.regex(JSON.stringify(refused), /secondary index key to unsupported type/);
  t.like(answer(get("cash", "bob")), { value: undefined });
});
