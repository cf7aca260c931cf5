import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

const read = (...path: readonly string[]): string => readFileSync(join(...path), "utf8");

test("if all seeds pass, the output gives an upper bound on the failure rate [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const { code, out } = await type(
    "sweep",
    "all-well",
    "--seeds",
    "1..6",
    "--verbose",
    "--jobs",
    "1",
  );
  t.is(code, 0);
  t.deepEqual(out.match(/.*fewer than.*/g), [
    "with 95 % confidence, fewer than 50 % of all seeds fail a check",
  ]);
  t.true(out.endsWith("verdict: holds — no check failed in any of 6 runs.\n"));
  const [folder] = readdirSync(join(directory, "store/sweeps"));
  const files = readdirSync(join(directory, "store/sweeps", folder!));
  t.deepEqual(files, [
    ".quorate-sweep.json",
    "results.jsonl",
    "runs.csv",
    "summary.json",
    "sweep.html",
    "timing.json",
  ]);
});

test("failures are grouped by check and case, with the command for the shortest one [slow]", async (t) => {
  const { type } = createTestCli(t);
  const words = [
    "sweep",
    "goes-wrong",
    "all-well",
    "--seeds",
    "5..7",
    "--jobs",
    "1",
    "--no-shrink",
  ];
  const { code, out } = await type(...words);
  t.is(code, 1);
  t.regex(
    out,
    /^all-well, goes-wrong, seeds 5 to 7\n\n✖ Seed 5 of goes-wrong: always-broken fails:\n.*\n {2}In 3 runs: seeds 5, 6, 7\.\n/,
  );
  t.deepEqual(out.match(/replay: .*/g), ["replay: npx quorate run goes-wrong --seed 5"]);
  t.true(out.endsWith("verdict: broken — a check failed in 3 of 6 runs.\n"));
  t.false(out.includes("\u001b"));
});

test("--json prints the same results as one document, without wall-clock times", async (t) => {
  const { type } = createTestCli(t);
  const { code, out } = await type(
    "sweep",
    "cannot-tell",
    "--seeds",
    "1..2",
    "--jobs",
    "1",
    "--json",
  );
  t.is(code, 2);
  const { verdict, runs, planned, unknown, groups, seconds } = JSON.parse(out);
  t.deepEqual(
    { verdict, runs, planned, unknown },
    { verdict: "unknown", runs: 2, planned: 2, unknown: 2 },
  );
  t.is(groups[0].kind, "unknown");
  t.is(groups[0].shortest.replay, "npx quorate run cannot-tell --seed 1");
  t.is(seconds, undefined);
});

test("an internal crash is recorded as a result line and has its own exit code [slow]", async (t) => {
  const { type } = createTestCli(t);
  const { code, out } = await type(
    "sweep",
    "crashes",
    "all-well",
    "--seeds",
    "1..2",
    "--jobs",
    "1",
  );
  t.is(code, 255);
  t.true(
    out.includes(
      "✖ Seed 1 of crashes: the run threw an exception:\n  TypeError: a mistake of ours\n  In 2 runs: seeds 1, 2.\n",
    ),
  );
});

test("a control run must fail on at least one seed, and is reported if it never does [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  await type("sweep", "two-cases", "--seeds", "1..8", "--jobs", "1", "--out", "all");
  const lines = read(directory, "all/results.jsonl").trim().split("\n").slice(1);
  const idle = lines.map((line) => JSON.parse(line)).find((line) => line.idle.length > 0);
  const seed = String(idle.seed);
  const one = await type("sweep", "two-cases", "--seeds", `${seed}..${seed}`, "--jobs", "1");
  t.is(one.code, 2);
  t.true(
    one.out
      .replaceAll(/\s+/g, " ")
      .includes(
        "two-cases: odd-seed was expected to fail on at least one seed, but never did (dynamodb, slow heartbeat)",
      ),
  );
  const both = await type("sweep", "two-cases", "--seeds", "1..8", "--jobs", "1");
  t.is(both.code, 0);
  const words = ["--seeds", `${seed}..${seed}`, "--jobs", "1", "--main-only"];
  t.is((await type("sweep", "two-cases", ...words)).code, 0);
});

test("a sweep that stops at a failure includes all earlier runs and no later ones, with any number of jobs [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const words = [
    "sweep",
    "all-well",
    "goes-wrong",
    "--seeds",
    "3..9",
    "--stop-on-failure",
    "--no-shrink",
  ];
  await type(...words, "--jobs", "1", "--out", "one");
  const two = await type(...words, "--jobs", "2", "--out", "two", "--verbose");
  t.notRegex(two.out, /95 %|planned runs/);
  t.is(two.code, 1, two.err);
  const results = read(directory, "one/results.jsonl");
  t.is(results.trim().split("\n").length, 3);
  const [, finished, discarded = 0] = /took .* for (\d+) runs(?: \((\d+) discarded)?/.exec(
    two.out,
  )!;
  t.is(Number(finished) - Number(discarded), 2);
  t.is(read(directory, "two/results.jsonl"), results);
  t.false(existsSync(join(directory, "one/journal.jsonl")));
});

test("merged shards are byte for byte identical to an unsharded sweep [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  const words = ["sweep", "all-well", "two-cases", "--seeds", "1..3", "--jobs", "1"];
  await type(...words, "--out", "whole");
  await type(...words, "--out", "a", "--shard", "1/2");
  await type(...words, "--out", "b", "--shard", "2/2");
  const files = ["b/results.jsonl", "a/results.jsonl"];
  const { code, out } = await type("merge", ...files, "--out", "merged.jsonl");
  t.is(code, 0);
  t.true(out.endsWith("verdict: holds — no check failed in any of 6 runs.\n"));
  t.is(read(directory, "merged.jsonl"), read(directory, "whole/results.jsonl"));
  const part = await type("merge", files[0]!);
  t.true(part.out.includes("\n3 of 6 planned runs are not included in these results\n"));
});

test("shards of different sweeps cannot be merged [slow]", async (t) => {
  const { type } = createTestCli(t);
  await type("sweep", "all-well", "--seeds", "1..2", "--jobs", "1", "--out", "a");
  await type("sweep", "all-well", "--seeds", "1..2", "--jobs", "1", "--out", "b", "--for", "1s");
  const { code, err } = await type("merge", "a/results.jsonl", "b/results.jsonl");
  t.is(code, 254);
  t.is(
    err,
    "quorate: b/results.jsonl and a/results.jsonl belong to different sweeps: they differ in options\n",
  );
  const none = await type("merge", "a/summary.json");
  t.is(none.err, "quorate: a/summary.json is not a sweep results file: expected a results.jsonl\n");
});

for (const [words, message] of [
  [
    ["--shard", "3/2"],
    'invalid --shard "3/2": expected the shard number and the number of shards, such as 2/4',
  ],
  [["--jobs", "0"], 'invalid --jobs "0": expected an integer from 1 to 1024'],
  [["--jobs", "5000"], 'invalid --jobs "5000": expected an integer from 1 to 1024'],
  [
    ["--seeds", "1..9007199254740991"],
    'invalid --seeds "1..9007199254740991": expected at most 10000000 seeds at a time, as in 1..10000000',
  ],
  [["--for", "5"], 'invalid --for "5": expected a simulated duration such as 5s or 500ms'],
  [["--time-budget", "x"], 'invalid --time-budget "x": expected a duration such as 90s or 10min'],
  [
    ["--seeds", "0"],
    'invalid --seeds "0": expected a number of seeds such as 20, or a range such as 1..1000',
  ],
] as const) {
  test(`${words.join(" ")} is rejected before anything is written`, async (t) => {
    const { type, directory } = createTestCli(t);
    const { code, err } = await type("sweep", "all-well", ...words);
    t.is(code, 254);
    t.is(err, `quorate: ${message}\n`);
    t.deepEqual(readdirSync(directory), []);
  });
}

test("when the time budget expires, the remaining runs are left for the next invocation [slow]", async (t) => {
  let now = 0;
  const { type, directory } = createTestCli(t).with({ now: () => new Date((now += 250)) });
  const words = ["sweep", "all-well", "--seeds", "1..4", "--jobs", "1", "--out", "a"];
  const first = await type(...words, "--time-budget", "1s");
  t.regex(first.out, /\n[12] of 4 planned runs are not included in these results\n/);
  t.true(existsSync(join(directory, "a/journal.jsonl")));
  const second = await type(...words);
  t.regex(second.out, /\nresumed +[23] runs were already complete\n/);
  t.true(second.out.endsWith("verdict: holds — no check failed in any of 4 runs.\n"));
  await type(...words.slice(0, -1), "b");
  t.is(read(directory, "a/results.jsonl"), read(directory, "b/results.jsonl"));
});

test("a sweep of one seed prints its failure once, and no failure rate", async (t) => {
  const line = "sweep all-well --seeds 1..1 --bug ack-before-quorum --no-shrink";
  const { code, out } = await createTestCli(t).type(...line.split(" "), "--jobs", "1");
  t.is(code, 1);
  t.is(out.match(/replay: /g)?.length, 1);
  t.notRegex(out, /confidence|found on seed/);
});

test("the verdict counts the seeds that drew no random fault, and --faults random leaves none [slow]", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(
    join(directory, "rare.yaml"),
    "systems: [dynamodb-partition]\nworkload: { rate: 5/s, keys: 3 }\nrandomFaults: { intensity: 0.2 }\nduration: 10s\n",
  );
  const line = "run rare.yaml --seeds 20 --jobs 1 --no-report".split(" ");
  t.regex((await type(...line)).out, /any of 20 seeds; no random fault was drawn on 19\./);
  t.regex((await type(...line, "--faults", "random")).out, /no check failed on any of 20 seeds\./);
});
