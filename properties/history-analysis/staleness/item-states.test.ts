import test from "ava";
import * as fc from "fast-check";
import type { Operation } from "../../../sim/client/history.ts";
import { type ItemState, ItemStates, mayHold } from "./item-states.ts";

const value = fc.nat(12);
const operations = fc
  .record({
    kind: fc.constantFrom("put", "put", "put", "delete", "update"),
    outcome: fc.constantFrom("ok", "ok", "ok", "info"),
    invoked: fc.nat(30),
    length: fc.nat(4),
    argument: value,
    result: value,
  })
  .map((each) => ({ completed: each.invoked + each.length, ...each }) as unknown as Operation);

test("a search by value finds the same states of a busy item as a scan", async (t) => {
  const results = fc.array(fc.option(value, { nil: undefined }), { maxLength: 3 });
  await fc.assert(
    fc.property(
      fc.array(operations, { minLength: 33, maxLength: 40 }),
      operations,
      results,
      (writes, read, values) => {
        const states = new ItemStates(writes);
        const explains = (state: ItemState) => values.some((each) => mayHold(state, each));
        const current = states.all.filter(
          ({ at, until }) => at <= read.completed! && until >= read.invoked,
        );
        const locate = (list: ItemState[]) => list.map((each) => states.all.indexOf(each)).sort();
        t.deepEqual(
          locate(states.listCurrentByValue(read, values)),
          locate(current.filter(explains)),
        );
        t.is(states.findOutdatedByValue(read, values), states.findOutdated(read, explains));
      },
    ),
  );
});
