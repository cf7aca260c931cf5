import test from "ava";
import { seconds } from "../../kernel/time.ts";
import { getResponseValue, replicaSet } from "./replica-set.test-helper.ts";

/** Begins a transaction and returns its operations. Each returns the response received so far. */
function begin(set: ReturnType<typeof replicaSet>) {
  const transaction = set.next();
  set.ask("a", { kind: "begin" });
  return {
    get: (key: string) =>
      getResponseValue(set.ask("a", { kind: "get", key, consistency: "strong", transaction })()),
    put: (key: string, value: number) =>
      getResponseValue(set.ask("a", { kind: "put", key, value, transaction })()),
    commit: () => set.ask("a", { kind: "commit", transaction }),
    abort: () => set.ask("a", { kind: "abort", transaction }),
  };
}

function started(...changes: Parameters<typeof replicaSet>[1][]) {
  const set = replicaSet({ a: {}, b: {}, c: {} }, ...changes);
  set.run(3);
  set.ask("a", { kind: "put", key: "x", value: 1, consistency: "w:1" });
  return set;
}

const alone = { kind: "get", key: "x", consistency: "local" } as const;

test("if two transactions write the same document, the second fails immediately", (t) => {
  const set = started();
  const [first, second] = [begin(set), begin(set)];
  t.is(first.put("x", 2), 2);
  t.is(second.put("x", 3), "write-conflict");
  t.is(second.get("x"), "no-such-transaction");
  const done = first.commit();
  set.run(0.01);
  t.is(getResponseValue(set.ask("a", alone)()), 2);
  t.deepEqual(done(), {
    kind: "done",
    request: done()!.request,
    value: undefined,
    version: set.state("a").last,
    parts: [{ value: 2, version: set.state("a").last }],
  });
});

test("a transaction sees its starting snapshot and its own writes", (t) => {
  const set = started();
  const late = begin(set);
  for (let value = 2; value < 5; value += 1) {
    set.ask("a", { kind: "put", key: "x", value, consistency: "majority" });
    set.run(1);
  }
  t.is(late.get("x"), 1);
  t.is(late.put("y", 7), 7);
  t.is(late.get("y"), 7);
  t.is(getResponseValue(set.ask("a", { ...alone, key: "y" })()), undefined);
  // The document has been written since the transaction began.
  t.is(late.put("x", 8), "write-conflict");
});

test("a standalone write waits for a transaction that has written its document", (t) => {
  const set = started();
  const first = begin(set);
  first.put("x", 2);
  const write = set.ask("a", { kind: "put", key: "x", value: 3, consistency: "w:1" });
  t.is(getResponseValue(write()), "none");
  first.abort();
  t.is(getResponseValue(write()), 3);
});

test("a transaction that is open for more than 60 s is aborted", (t) => {
  const set = started();
  const [forgotten, other] = [begin(set), begin(set)];
  forgotten.put("x", 2);
  set.run(58);
  t.is(other.get("x"), 1);
  set.run(4);
  t.is(other.get("x"), "no-such-transaction");
  t.is(
    getResponseValue(set.ask("a", { kind: "put", key: "x", value: 3, consistency: "w:1" })()),
    3,
  );
});

test("a transaction is aborted when its primary fails", (t) => {
  const set = started({ stepDownAt: seconds(5) });
  const open = begin(set);
  open.put("x", 2);
  set.run(5);
  t.deepEqual(set.primaries(), ["b"]);
  const transaction = 2;
  const commit = set.ask("b", { kind: "commit", transaction: transaction as never });
  t.is(getResponseValue(commit()), "no-such-transaction");
});
