import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("the verdict names the missing shards, and the exit code covers the given runs", async (t) => {
  const { type } = createTestCli(t);
  const sweep = ["sweep", "all-well", "--seeds", "1..3", "--jobs", "1"];
  for (const shard of ["1", "3"]) await type(...sweep, "--shard", `${shard}/3`, "--out", shard);
  const one = await type("merge", "1/results.jsonl", "3/results.jsonl", "--quiet", "--out", "all");
  t.is(one.code, 0);
  t.is(
    one.out.trimEnd().split("\n").at(-1),
    "verdict: holds — no check failed in any of 2 runs. Shard 2/3 is missing, so this verdict covers only 2 of 3 planned runs.",
  );
  const two = await type("merge", "3/results.jsonl", "--json");
  t.regex(JSON.parse(two.out).sentence, /Shards 1\/3 and 2\/3 are missing, .* only 1 of 3 planned/);
  // A merged file no longer records its shards.
  t.regex((await type("merge", "all")).out, /A shard is missing or unfinished, .* only 2 of 3/);
});
