import test from "ava";
import { matchColumns, recognizeColumn } from "./columns.ts";

/** Returns the column that a name refers to, without its rank. */
const meaning = (name: string) => {
  const { column, unit } = recognizeColumn(name) ?? {};
  return { column, unit };
};

test("case, spaces and punctuation in a name are ignored", (t) => {
  for (const name of ["value_size", "Value size", "valueSize", "VALUE-SIZE"]) {
    t.deepEqual(meaning(name), { column: "valueBytes", unit: undefined }, name);
  }
});

test("the name of a time column may end in its unit", (t) => {
  t.deepEqual(meaning("timestamp"), { column: "time", unit: undefined });
  t.deepEqual(meaning("ts"), { column: "time", unit: undefined });
  t.deepEqual(meaning("time_ms"), { column: "time", unit: "ms" });
  t.deepEqual(meaning("Time (s)"), { column: "time", unit: "s" });
  t.deepEqual(meaning("timestamp_us"), { column: "time", unit: "us" });
  t.deepEqual(meaning("atNanoseconds"), { column: "time", unit: "ns" });
});

test("unknown names match no column", (t) => {
  for (const name of ["", "timezone", "constructor", "timeconstructor", "1584662400", "get"]) {
    t.is(recognizeColumn(name), undefined, name);
  }
});

test("a column's canonical name takes precedence over its aliases", (t) => {
  const taken = (...names: string[]) => names[matchColumns(names).get("key")?.at ?? -1];
  t.is(taken("id", "time", "pk"), "pk");
  t.is(taken("id", "pk", "key"), "key");
  t.is(taken("id", "time"), "id");
  t.is(taken("request id", "time"), undefined);
});
