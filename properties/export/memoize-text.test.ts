import test from "ava";
import { memoizeText } from "./memoize-text.ts";

test("a name is formatted once, until many other names have displaced it", (t) => {
  let calls = 0;
  const format = memoizeText((text) => `${text} ${++calls}`);
  t.deepEqual([format("a"), format("b"), format("a")], ["a 1", "b 2", "a 1"]);
  for (let name = 0; name < 50_000; name += 1) format(`${name}`);
  t.is(format("a"), "a 50003");
});
