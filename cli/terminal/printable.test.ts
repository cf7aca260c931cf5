import test from "ava";
import { printable, printableJson } from "./printable.ts";

test("printed text cannot move the cursor or change colors", (t) => {
  t.is(printable("a\u001b[2Jb\u009b31mc\u0007\u007fd"), "a[2Jb31mcd");
});

test("printed text stays on one line", (t) => {
  t.is(printable("one\r\ntwo\tthree\u2028four"), "one two threefour");
});

test("printed numbers use ordinary spaces", (t) => {
  t.is(printable("1\u202f284 events, 2\u00a0s"), "1 284 events, 2 s");
});

test("bidirectional formatting characters are removed", (t) => {
  t.is(printable("user\u202egnp.exe\u2066"), "usergnp.exe");
});

test("letters of any script are unchanged", (t) => {
  t.is(printable("Größe 数据 é 🚀"), "Größe 数据 é 🚀");
});

test("printed JSON escapes unsafe characters and keeps its value", (t) => {
  const value = { key: "a\u009b31m\u2028\u0000\u202e" };
  const text = printableJson(value);
  t.is(text, '{"key":"a\\u009b31m\\u2028\\u0000\\u202e"}');
  t.deepEqual(JSON.parse(text), value);
});
