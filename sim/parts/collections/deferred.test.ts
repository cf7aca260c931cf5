import test from "ava";
import { deferFields, deferRecord, once } from "./deferred.ts";

type Counts = Record<string, number>;

test("a value is computed once, even if it is undefined", (t) => {
  let calls = 0;
  const get = once(() => void (calls += 1));
  t.deepEqual([calls, get(), get(), calls], [0, undefined, undefined, 1]);
});

test("deferred fields are computed together, and one that has no value is absent", (t) => {
  let calls = 0;
  const target = deferFields<Counts>({ known: 1, late: 0 }, ["late", "absent"], () => ({
    late: ++calls,
  }));
  t.deepEqual([target.known, calls], [1, 0]);
  t.is(JSON.stringify(target), '{"known":1,"late":1}');
  t.deepEqual([Object.keys(target), calls], [["known", "late"], 1]);
});

test("a write to a deferred field is not overwritten later", (t) => {
  const target = deferFields<Counts>({}, ["one", "other"], () => ({ one: 1, other: 2 }));
  target.one = 3;
  t.deepEqual(target, { one: 3, other: 2 });
});

test("a deferred record is computed only for a key that is not known", (t) => {
  let calls = 0;
  const record = deferRecord<Counts>(
    { known: 1 },
    once(() => ({ known: 1, late: ++calls })),
  );
  t.deepEqual([record.known, "known" in record, calls], [1, true, 0]);
  t.deepEqual([record.absent, "late" in record, calls], [undefined, true, 1]);
  t.deepEqual({ ...record }, { known: 1, late: 1 });
});
