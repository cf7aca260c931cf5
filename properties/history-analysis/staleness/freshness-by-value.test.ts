import test from "ava";
import * as fc from "fast-check";
import type { Operation } from "../../../sim/client/history.ts";
import { mayProduce } from "../possible-writes.ts";
import { classifyRead, indexFreshness } from "./freshness-by-value.ts";

const create = (kind: string, invoked: number, length: number, fields: object) =>
  ({ kind, key: "k", invoked, completed: invoked + length, outcome: "ok", ...fields }) as Operation;

const value = fc.nat(6);
const writes = fc
  .tuple(
    fc.constantFrom("put", "put", "delete", "update"),
    fc.nat(30),
    fc.nat(8),
    fc.record({
      argument: value,
      result: value,
      outcome: fc.constantFrom("ok", "ok", "ok", "fail", "info"),
    }),
  )
  .map((each) => create(...each));
const reads = fc
  .tuple(
    fc.nat(40),
    fc.nat(5),
    fc.record({ result: value, siblings: fc.tuple(value, value) }, { requiredKeys: [] }),
  )
  .map((each) => create("get", ...each));

test("the index classifies every read as a scan of all writes does", async (t) => {
  const seen = new Set();
  await fc.assert(
    fc.property(fc.array(writes), reads, (all, read) => {
      const expected = classifyRead(read, all, (value) =>
        all.some((write) => mayProduce(write, value)),
      );
      seen.add(expected);
      return indexFreshness(all)(read) === expected;
    }),
    { numRuns: 2_000 },
  );
  t.is(seen.size, 3);
});

test("a stale read of a busy item examines only a few writes", (t) => {
  const touched = new Set();
  const all = Array.from(
    { length: 1_000 },
    (_, at) =>
      new Proxy(create("put", 10 * at, 5, { argument: at }), {
        get: (write, key) => touched.add(at) && Reflect.get(write, key),
      }),
  );
  const classify = indexFreshness(all);
  classify(create("get", 0, 1, {}));
  touched.clear();
  t.is(classify(create("get", 9_000, 1, { result: 500 })), "stale");
  t.true(touched.size > 0 && touched.size < 5);
});
