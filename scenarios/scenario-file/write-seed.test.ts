import test from "ava";
import { parse } from "yaml";
import { writeSeed } from "./write-seed.ts";

test("a seed is written without changing the other lines", (t) => {
  t.is(writeSeed("a:   {b: 1} # mine", 7), "a:   {b: 1} # mine\nseed: 7\n");
  t.is(writeSeed("seed: 1 # mine\r\na: {b: 1}", 7), "seed: 7 # mine\r\na: {b: 1}");
});

test("a file in any style gets its seed", (t) => {
  for (const text of [
    '{"a": 1}',
    "{a: 1}",
    "  a: 1\n",
    "a: 1\n...\n",
    "seed: &s 1\na: *s",
    "\ufeffa: 1",
  ])
    t.deepEqual(parse(writeSeed(text, 7)), { a: 1, seed: 7 }, text);
});
