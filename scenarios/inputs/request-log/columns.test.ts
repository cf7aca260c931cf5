import test from "ava";
import { columnNamed, columnsAmong } from "./columns.ts";

/** What a name stands for, without how sure that is. */
const meaning = (name: string) => {
  const { column, unit } = columnNamed(name) ?? {};
  return { column, unit };
};

test("letter case, spaces and punctuation of a name do not matter", (t) => {
  for (const name of ["value_size", "Value size", "valueSize", "VALUE-SIZE"]) {
    t.deepEqual(meaning(name), { column: "valueBytes", unit: undefined }, name);
  }
});

test("a time's name may end in its unit", (t) => {
  t.deepEqual(meaning("timestamp"), { column: "time", unit: undefined });
  t.deepEqual(meaning("ts"), { column: "time", unit: undefined });
  t.deepEqual(meaning("time_ms"), { column: "time", unit: "ms" });
  t.deepEqual(meaning("Time (s)"), { column: "time", unit: "s" });
  t.deepEqual(meaning("timestamp_us"), { column: "time", unit: "us" });
  t.deepEqual(meaning("atNanoseconds"), { column: "time", unit: "ns" });
});

test("other names stand for nothing", (t) => {
  for (const name of ["", "timezone", "constructor", "timeconstructor", "1584662400", "get"]) {
    t.is(columnNamed(name), undefined, name);
  }
});

test("a column's own name goes before others that would do", (t) => {
  const taken = (...names: string[]) => names[columnsAmong(names).get("key")?.at ?? -1];
  t.is(taken("id", "time", "pk"), "pk");
  t.is(taken("id", "pk", "key"), "key");
  t.is(taken("id", "time"), "id");
  t.is(taken("request id", "time"), undefined);
});
