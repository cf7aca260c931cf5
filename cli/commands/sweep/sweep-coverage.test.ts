import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const stormy = ["sweep", "all-well", "--weather", "20", "--quiet"];

const linesOf = (text: string) =>
  text
    .trim()
    .split("\n")
    .slice(1)
    .map((line) => JSON.parse(line));

test("a guided search gives the same results with any number of workers and after an interruption [slow]", async (t) => {
  let now = 0;
  const { type, directory } = createTestCli(t).with({ now: () => new Date((now += 400)) });
  const results = (folder: string): string =>
    readFileSync(join(directory, folder, "results.jsonl"), "utf8");
  const guided = [...stormy, "--guided", "--seeds", "1..36"];
  await type(...guided, "--jobs", "1", "--out", "one", "--time-budget", "8s");
  const before = linesOf(results("one")).length;
  t.true(before > 16 && before < 32, `${before}`);
  t.is((await type(...guided, "--jobs", "1", "--out", "one")).code, 0);
  t.is((await type(...guided, "--jobs", "2", "--out", "two")).code, 0);
  t.is(results("two"), results("one"));

  const lines = linesOf(results("one"));
  const reached = lines.flatMap((line) => line.reached);
  t.is(new Set(reached).size, reached.length);
  t.true(reached.includes("move replica candidate on promised > waiting"));

  // The first runs of the search use the faults generated from their seeds.
  const plain = [...stormy, "--coverage", "--seeds", "1..4", "--jobs", "1", "--out", "plain"];
  t.is((await type(...plain)).code, 0);
  const told = ({ fingerprint, reached: first }: (typeof lines)[number]) => [fingerprint, first];
  t.deepEqual(linesOf(results("plain")).map(told), lines.slice(0, 4).map(told));
});

test("a sweep stops at its coverage plateau and lists what it never reached [slow]", async (t) => {
  const { type } = createTestCli(t);
  const words = ["sweep", "all-well", "--seeds", "1..60", "--until-plateau", "3", "--jobs", "1"];
  const { code, out } = await type(...words, "--json");
  t.is(code, 0);
  const { runs, planned, coverage } = JSON.parse(out);
  t.true(runs < planned, `${runs}`);
  t.is(coverage.plateau, 3);
  t.is(coverage.features, coverage.moves + coverage.groups + coverage.marks);
  t.true(coverage.marksNeverLeft.includes("stepped-down"));
  t.false(coverage.marksNeverLeft.includes("election-won"));
  t.deepEqual(coverage.sometimes, [
    {
      scenario: "all-well",
      case: "dynamodb",
      property: "reached write-acknowledged",
      runs,
      met: runs,
    },
  ]);
});

test("a failure from a guided search is saved as a file that replays without the search [slow]", async (t) => {
  const { type } = createTestCli(t);
  const words = ["sweep", "all-well", "--guided", "--seeds", "1..2", "--bug", "ack-before-quorum"];
  const { code, out } = await type(...words, "--jobs", "1", "--json");
  t.is(code, 1);
  const { groups, shrunk } = JSON.parse(out);
  t.regex(
    groups[0].shortest.replay,
    /^npx quorate sweep all-well --guided --seeds 1\.\.[12] --set bug=ack-before-quorum$/,
  );
  const again = await type("replay", shrunk[0], "--quiet");
  t.is(again.code, 0);
  t.regex(again.out, /^reproduced — /);
});

test("a search that depends on all earlier runs cannot be sharded", async (t) => {
  const { code, err } = await createTestCli(t).type(
    "sweep",
    "all-well",
    "--guided",
    "--shard",
    "1/2",
  );
  t.is(code, 254);
  t.is(
    err,
    "quorate: --guided cannot be used with --shard, because it depends on the results of all earlier runs\n",
  );
});

test("--coverage lists the coverage points that no run reached", async (t) => {
  const { out } = await createTestCli(t).type(
    "sweep",
    "all-well",
    "--seeds",
    "1..2",
    "--jobs",
    "1",
    "--coverage",
  );
  t.regex(out, /\nreached +\d+ features.*\nnot reached .*stepped-down/s);
});
