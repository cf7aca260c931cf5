import test from "ava";
import { splitQuery, splitText, toTerm } from "./search-terms.ts";

test("a flag is a term of its own, and a text also has its words", (t) => {
  t.deepEqual(splitQuery("--set a well--known set").map(toTerm), [
    "--set",
    null,
    "well",
    "known",
    "set",
  ]);
  t.deepEqual(splitText("`--max-cost=5`"), ["--max-cost", "max", "cost", "5"]);
  t.is(toTerm("--seeds"), "--seeds");
});
