import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

test("a merge that lacks a shard is unknown, and names the shard [slow]", async (t) => {
  const { type } = createTestCli(t);
  const sweep = ["sweep", "all-well", "--seeds", "1..3", "--jobs", "1"];
  for (const shard of ["1", "3"]) await type(...sweep, "--shard", `${shard}/3`, "--out", shard);
  const one = await type("merge", "1/results.jsonl", "3/results.jsonl", "--quiet", "--out", "all");
  t.is(one.code, 2);
  t.is(
    one.out.trimEnd().split("\n").at(-1),
    "verdict: unknown — no check failed in any of 2 runs. Shard 2/3 is missing, so this verdict covers only 2 of 3 planned runs.",
  );
  const two = await type("merge", "3/results.jsonl", "--json");
  t.regex(JSON.parse(two.out).sentence, /Shards 1\/3 and 2\/3 are missing, .* only 1 of 3 planned/);
  // A merged file no longer records its shards.
  t.regex(
    (await type("merge", "all")).out,
    /unknown .* A shard is missing or unfinished, .* only 2 of 3/,
  );
  await type(...sweep, "--shard", "2/3", "--out", "2");
  t.is((await type("merge", "all", "2/results.jsonl")).code, 0);
});

test("shards of a file that was edited in between are rejected [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const sweep = (shard: string, lease: string, comment = "") => {
    const text = `${comment}systems: dynamodb-partition\nsettings: {leaderLease: ${lease}}\nduration: 1s`;
    writeFileSync(join(directory, "a.yaml"), text);
    const flags = ["--seeds=1..2", "--jobs=1", `--shard=${shard}/2`, `--out=${shard}`];
    return type("sweep", "a.yaml", ...flags);
  };
  const merge = () => type("merge", "1/results.jsonl", "2/results.jsonl");
  await sweep("1", "1s");
  await sweep("2", "1s", "# A comment changes nothing.\r\n");
  t.is((await merge()).code, 0);
  await sweep("2", "4s");
  const { code, err } = await merge();
  t.is(code, 254);
  t.regex(err, /ran different contents of a\.yaml/);
});

test("a merge states the coverage of all shards, as the whole sweep does [slow]", async (t) => {
  const { type } = createTestCli(t);
  const sweep = "sweep all-well --seeds 1..2 --jobs 1 --coverage".split(" ");
  const findCoverage = ({ out }: { out: string }) => /^reached .*^plateau [^\n]*/ms.exec(out)?.[0];
  const whole = findCoverage(await type(...sweep));
  for (const shard of ["1", "2"]) await type(...sweep, "--shard", `${shard}/2`, "--out", shard);
  t.truthy(whole);
  t.is(findCoverage(await type("merge", "1/results.jsonl", "2/results.jsonl")), whole);
});
