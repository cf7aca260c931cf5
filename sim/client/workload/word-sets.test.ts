import test from "ava";
import type { Done } from "../../parts/requests/operation.ts";
import { applySetChange, parseSetResponse } from "./word-sets.ts";

const read = (...carts: readonly string[]) =>
  parseSetResponse({
    kind: "done",
    context: "seen",
    ...(carts.length > 1 ? { siblings: carts } : { value: carts[0] }),
  } as Done);

test("DY-34, DY-35: a word in any version is kept, even if another version removed it", (t) => {
  const both = read("a", "a b c");
  t.deepEqual(both, { text: "a b c", context: "seen" });
  t.is(applySetChange(both, { kind: "add", word: "d" }, 7), "a b c d");
  t.is(applySetChange(both, { kind: "remove", word: "b" }, 7), "a c");
});

test("a word appears in a set once, and an addition without a word uses the request ID", (t) => {
  t.is(applySetChange(read("a b"), { kind: "add", word: "a" }, 7), "b a");
  t.is(applySetChange(read(), { kind: "add" }, 7), "7");
});
