import test from "ava";
import type { Response, TransactAction } from "../../parts/requests/operation.ts";
import { getResponseValue, replicaSet } from "./replica-set.test-helper.ts";

type Members = ReturnType<typeof replicaSet>;

const add = (key: string, amount: number, least: number): TransactAction => ({
  kind: "update",
  key,
  add: amount,
  bytes: 10,
  condition: { kind: "at-least", value: least },
});

const transfer = (set: Members, amount: number, token?: string) =>
  set.ask("a", {
    kind: "transact-write",
    key: "",
    actions: [add("x", -amount, amount), add("y", amount, 0)],
    ...(token === undefined ? {} : { token }),
  });

const both = { kind: "transact-get", key: "", items: [{ key: "x" }, { key: "y" }] } as const;

const parts = (answer: Response | undefined): unknown =>
  answer?.kind === "done" ? answer.parts?.map(({ value }) => value) : getResponseValue(answer);

/** Creates two accounts with a balance of ten each. */
function bank(): Members {
  const set = replicaSet({ a: {}, b: {}, c: { late: 1 } });
  set.run(3);
  for (const key of ["x", "y"]) set.ask("a", { kind: "put", key, value: 10, consistency: "w:1" });
  return set;
}

test("a transaction changes all its documents in one oplog entry and waits for a majority", (t) => {
  const set = bank();
  const answer = transfer(set, 4);
  t.is(getResponseValue(answer()), "none");
  set.run(0.01);
  t.deepEqual(parts(answer()), [6, 14]);
  const { last } = set.state("a");
  t.deepEqual(
    ["x", "y"].map((key) => set.state("b").documents.get(key)?.at(-1)?.at),
    [last, last],
  );
});

test("if one condition fails, nothing changes and each action has a reason", (t) => {
  const set = bank();
  const answer = transfer(set, 11);
  set.run(0.01);
  t.like(answer(), { reason: "transaction-aborted", reasons: ["condition-failed", "none"] });
  const seen = set.ask("a", both);
  set.run(0.01);
  t.deepEqual(parts(seen()), [10, 10]);
});

test("a retry with the same token is not applied twice, even after a failover", (t) => {
  const set = bank();
  transfer(set, 4, "once");
  set.run(0.01);
  set.kill("a");
  set.run(15);
  const [primary] = set.primaries();
  t.not(primary, "a");
  const again = set.ask(primary!, {
    kind: "transact-write",
    key: "",
    actions: [add("x", -4, 4), add("y", 4, 0)],
    token: "once",
  });
  set.run(3);
  t.deepEqual(parts(again()), [6, 14]);
  t.is(set.state(primary!).documents.get("x")?.at(-1)?.value, 6);
});

test("a transaction fails immediately if an open transaction has written one of its documents", (t) => {
  const set = bank();
  const transaction = set.next();
  set.ask("a", { kind: "begin" });
  set.ask("a", { kind: "put", key: "y", value: 1, transaction });
  const answer = transfer(set, 4);
  set.run(0.01);
  t.is(getResponseValue(answer()), "write-conflict");
});
