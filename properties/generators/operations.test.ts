import test from "ava";
import * as fc from "fast-check";
import { findCounterexample } from "./counterexample.test-helper.ts";
import { type OperationClass, operations } from "./operations.ts";

const sample = (classes: readonly OperationClass[], count = 50) =>
  fc.sample(operations({ classes, keys: 2 }), { numRuns: count, seed: 1 });

test("generates every requested class and no other, for the requested keys", async (t) => {
  const calls = await sample(["get", "putIfAbsent", "update", "delete"]);
  t.deepEqual([...new Set(calls.map(({ kind }) => kind))].sort(), [
    "delete",
    "get",
    "put",
    "update",
  ]);
  t.true(calls.every(({ key }) => /^(key|counter)-[01]$/.test(key)));
  for (const call of calls) {
    if (call.kind === "put") t.deepEqual(call.condition, { kind: "absent" });
    if (call.kind === "update")
      t.true(call.key.startsWith("counter-"), "numbers are added to counters");
  }
});

test("a transaction never repeats an item, and a scan has no key", async (t) => {
  for (const call of await sample(["transactWrite", "transactGet", "scan"])) {
    t.is(call.key, "");
    if (call.kind !== "transact-write") continue;
    const keys = call.actions.map(({ key }) => key);
    t.is(new Set(keys).size, keys.length);
    t.is(call.bytes, 100 * keys.length);
  }
});

test("a failure shrinks to the first item", async (t) => {
  const deletes = operations({ classes: ["delete"], keys: 9 });
  const call = await findCounterexample(deletes, ({ key }) => key === "", { seed: 3 });
  t.is(call.key, "key-0");
});

test("rejects an empty class list, an unknown class and zero keys", (t) => {
  t.throws(() => operations({ classes: ["drop" as "put"] }), {
    message: 'expected an operation class such as "put", got "drop"',
  });
  t.throws(() => operations({ classes: [] }), {
    message: "expected at least one operation class, got 0",
  });
  t.throws(() => operations({ keys: 0.5 }), {
    message: "expected the number of keys to be a positive integer, got 0.5",
  });
});
