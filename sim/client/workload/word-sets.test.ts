import test from "ava";
import type { Done } from "../operation.ts";
import { setRead, withChange } from "./word-sets.ts";

const read = (...carts: readonly string[]) =>
  setRead({
    kind: "done",
    context: "seen",
    ...(carts.length > 1 ? { siblings: carts } : { value: carts[0] }),
  } as Done);

test("DY-34, DY-35: what is in any version stays, also what another one had taken out", (t) => {
  const both = read("a", "a b c");
  t.deepEqual(both, { words: ["a", "b", "c"], context: "seen" });
  t.is(withChange(both, { kind: "add", word: "d" }, 7), "a b c d");
  t.is(withChange(both, { kind: "remove", word: "b" }, 7), "a c");
});

test("a word is in a set once; who names none adds its own number", (t) => {
  t.is(withChange(read("a b"), { kind: "add", word: "a" }, 7), "b a");
  t.is(withChange(read(), { kind: "add" }, 7), "7");
});
