import { existsSync, readdirSync, readFileSync, readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import test from "ava";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { createTestCli } from "../../commands.test-helper.ts";

test("a run prints its seed, then its checks, and finally the verdict and replay command", async (t) => {
  const { code, out, err } = await createTestCli(t).type("run", "all-well", "--seed", "7");
  t.is(code, 0);
  t.is(err, "");
  const lines = out.trimEnd().split("\n");
  t.is(lines[0], "all-well, seed 7");
  t.regex(out, /^ {2}requests +(\d+) of \1 served; longest wait [\d.]+\sms$/m);
  t.regex(out, /^verdict: holds — \d+ checks passed, none skipped\. Details: --verbose$/m);
  t.true(
    lines.some((line) => /^report +store\/all-well\/20260101T000000.000Z\/report.html$/.test(line)),
  );
  t.regex(lines.at(-2)!, /^verdict: holds — /);
  t.is(lines.at(-1), "replay: npx quorate run all-well --seed 7");
});

test("a bare scenario name runs the scenario", async (t) => {
  const { code, out } = await createTestCli(t).type("all-well", "--seed", "7", "--quiet");
  t.is(code, 0);
  t.regex(out, /^outcome: [^\n]+\nverdict: holds — [^\n]+\n$/);
});

const verdicts = [
  ["all-well", 0, "holds"],
  ["goes-wrong", 1, "broken"],
  ["cannot-tell", 2, "unknown"],
] as const;

for (const [scenario, code, verdict] of verdicts) {
  test(`the verdict ${verdict} exits with code ${code}, in text and JSON mode [check]`, async (t) => {
    const { type } = createTestCli(t);
    const text = await type("run", scenario, "--seed", "7");
    t.is(text.code, code);
    t.true(text.out.includes(`\nverdict: ${verdict} — `));
    const json = await type("run", scenario, "--seed", "7", "--json");
    t.is(json.code, code);
    t.is((JSON.parse(json.out) as RunResult).verdict, verdict);
  });
}

test("--json prints one document with all results and nothing else on standard output", async (t) => {
  const { out, err } = await createTestCli(t).type("run", "two-cases", "--seed", "0x7", "--json");
  t.is(err, "");
  const result = JSON.parse(out) as RunResult & { store: string };
  t.like(result, { tool: "quorate", scenario: "two-cases", seed: 7 });
  t.regex(result.configHash, /^[0-9a-f]{16}$/);
  t.regex(result.fingerprint, /^[0-9a-f]{16}$/);
  t.is(result.replay, "npx quorate run two-cases --seed 7");
  t.is(result.store, "store/two-cases/20260101T000000.000Z");
  t.true(result.events > 0 && result.virtualTime > 2_000_000);
  t.deepEqual(
    result.cases.map(({ name, system }) => [name, system]),
    [
      ["dynamodb, as is", "dynamodb"],
      ["dynamodb, slow heartbeat", "dynamodb"],
    ],
  );
  for (const { properties, measures } of result.cases) {
    t.true(properties.length > 0);
    for (const property of properties) {
      t.deepEqual(
        [property.name, property.kind, property.verdict, property.reason].map(
          (part) => typeof part,
        ),
        ["string", "string", "string", "string"],
      );
      t.true(Number.isInteger(property.checked));
    }
    for (const { value, unit } of Object.values(measures)) {
      t.deepEqual([typeof value, typeof unit], ["number", "string"]);
    }
  }
});

test("a random seed is printed first, even with --quiet, and appears in the replay command", async (t) => {
  const { type } = createTestCli(t).with({ drawSeed: () => 4242 });
  const loud = await type("run", "all-well", "--no-report");
  t.true(loud.out.startsWith("all-well, seed 4242 (drawn)\n"));
  t.true(loud.out.endsWith("replay: npx quorate run all-well --seed 4242\n"));
  const quiet = await type("run", "all-well", "--no-report", "--quiet");
  t.regex(quiet.out, /^seed 4242\noutcome: .*\nverdict: holds — .*\n$/);
});

test("the seed can come from the environment, and the command line takes precedence", async (t) => {
  const { type } = createTestCli(t).with({ environment: { QUORATE_SEED: "0x10" } });
  t.true(
    (await type("all-well", "--no-report")).out.startsWith("all-well, seed 16 (QUORATE_SEED)\n"),
  );
  t.true(
    (await type("all-well", "--no-report", "--seed", "3")).out.startsWith("all-well, seed 3\n"),
  );
});

test("a failing run prints its replay command even with --quiet", async (t) => {
  const { out } = await createTestCli(t).type(
    "run",
    "goes-wrong",
    "--seed",
    "7",
    "--quiet",
    "--no-report",
  );
  t.regex(
    out,
    /^outcome: ✖ .*\nreplay: npx quorate run goes-wrong --seed 7\nverdict: broken — .*\n$/,
  );
});

test("control characters in results are not written to the terminal", async (t) => {
  const plain = await createTestCli(t).type("run", "goes-wrong", "--seed", "7", "--no-report");
  t.true(plain.out.includes("key [2Jwas lost"));
  t.false(plain.out.includes("\u001b"));
  const coloured = await createTestCli(t)
    .with({ terminal: true })
    .type("run", "goes-wrong", "--no-report");
  t.true(coloured.out.includes("\u001b[91m"));
  t.false(coloured.out.includes("\u001b[2J"));
  const json = await createTestCli(t).type(
    "run",
    "goes-wrong",
    "--seed",
    "7",
    "--no-report",
    "--json",
  );
  t.false(json.out.includes("\u001b"));
});

test("changed settings are shown, and --verbose shows all settings", async (t) => {
  const { type } = createTestCli(t);
  const words = ["run", "all-well", "--seed", "7", "--no-report", "--set"];
  const few = await type(...words, "leaderLease=3s", "--set", "client.timeout=2s");
  t.true(few.out.includes("\n  settings  leaderLease=3s, client.timeout=2s\n\n"));
  t.true(few.out.endsWith("--seed 7 --set leaderLease=3s --set client.timeout=2s\n"));
  const all = await type(...words, "leaderLease=3s", "--verbose");
  t.true(all.out.includes("\n          leaderHeartbeatInterval=250ms\n"));
  const different = await type("run", "two-cases", "--seed", "7", "--no-report", "--verbose");
  t.true(different.out.includes("  dynamodb, slow heartbeat: leaderHeartbeatInterval=300ms\n"));
});

test("a setting shared by all cases is shown once, before case-specific settings", async (t) => {
  const words = ["run", "two-cases", "--seeds", "7..7", "--set", "leaderLease=3s", "--verbose"];
  const { out } = await createTestCli(t).type(...words);
  t.is(out.split("\n\n")[0]!.split("leaderLease=3s").length, 2);
  t.regex(out, /leaderLease=3s\n.* {10}dynamodb, slow heartbeat: leaderHeartbeatInterval=300ms\n/s);
});

test("a changed setting changes the run and its hash [slow]", async (t) => {
  const { type } = createTestCli(t);
  const run = async (...more: readonly string[]) =>
    JSON.parse(
      (await type("run", "all-well", "--seed", "7", "--no-report", "--json", ...more)).out,
    ) as RunResult;
  const usual = await run();
  const changed = await run("--set", "heartbeat=300ms");
  t.not(usual.configHash, changed.configHash);
  t.not(usual.fingerprint, changed.fingerprint);
  const checked = await run("--check");
  t.is(checked.fingerprint, usual.fingerprint);
});

test("a run's folder contains all its files, and the same seed produces identical bytes", async (t) => {
  const { type, directory } = createTestCli(t);
  await type("run", "two-cases", "--seed", "7", "--out", "one");
  await type("run", "two-cases", "--seed", "7", "--out", "two", "--json");
  const names = readdirSync(join(directory, "one")).sort();
  t.deepEqual(names, [
    ".quorate-run.json",
    "config.json",
    "history.jsonl",
    "history.txt",
    "report.html",
    "results.json",
    "trace.bin",
    "trace.jsonl",
  ]);
  for (const name of names) {
    const [one, two] = ["one", "two"].map((folder) => readFileSync(join(directory, folder, name)));
    t.true(one!.equals(two!), `${name} differs`);
  }
});

test("the wall-clock time appears in the folder name but in no file", async (t) => {
  const { directory, with: given } = createTestCli(t);
  const years = ["2026-05-06T07:08:09Z", "2031-02-03T04:05:06Z"];
  for (const year of years)
    await given({ now: () => new Date(year) }).type("all-well", "--seed", "7");
  const store = join(directory, "store", "all-well");
  const [first, second] = ["20260506T070809.000Z", "20310203T040506.000Z"];
  t.deepEqual(readdirSync(store).sort(), [first, second, "latest"]);
  t.is(readlinkSync(join(store, "latest")), second);
  for (const name of readdirSync(join(store, first!))) {
    const [one, two] = [first, second].map((folder) => readFileSync(join(store, folder!, name)));
    t.true(one!.equals(two!), `${name} differs`);
  }
});

test("a run without a report writes no files", async (t) => {
  const { type, directory } = createTestCli(t);
  const { out } = await type("run", "all-well", "--seed", "7", "--no-report", "--json");
  t.is((JSON.parse(out) as { store: unknown }).store, null);
  t.deepEqual(readdirSync(directory), []);
});

test("a request log is replayed, and its invalid lines are counted and identified", async (t) => {
  const { type, directory } = createTestCli(t);
  const lines = [
    "time,operation,key,bytes",
    "0.1,put,k1,100",
    "oops",
    "0.2,get,k1,100",
    "0.3,fly,k1,1",
  ];
  writeFileSync(join(directory, "requests.csv"), `${lines.join("\n")}\n`);
  const words = ["run", "all-well", "--seed", "7", "--workload", "requests.csv"];
  const { out } = await type(...words, "--json");
  const { workload, replay, store } = JSON.parse(out) as {
    readonly workload: unknown;
    readonly replay: string;
    readonly store: string;
  };
  t.deepEqual(workload, {
    lines: 4,
    good: 2,
    rejected: 2,
    rejectedLines: [
      { line: 3, why: "expected 4 columns, as in the header, got 1" },
      { line: 5, why: 'unknown operation "fly"' },
    ],
    columns: ["time", "operation", "key", "bytes"].map((name) => ({ column: name, name })),
    remarks: [],
  });
  t.is(replay, "npx quorate run all-well --seed 7 --workload requests.csv");
  const history = readFileSync(join(directory, store, "history.jsonl"), "utf8");
  const asked = history.split("\n").filter((line) => /"invoke".*"phase":"load"/.test(line));
  t.is(asked.length, 2);

  const text = (await type(...words, "--no-report")).out;
  t.true(text.includes("\n  workload  requests.csv: 2 requests, 2 lines rejected\n"));
  t.true(text.includes("\n            line 3: expected 4 columns"));
  t.regex(text, /\nskipped +2 of 4 lines; line 3: expected 4 columns/);

  const quiet = (await type(...words, "--no-report", "--quiet")).out;
  t.regex(quiet, /^workload {2}requests.csv: 2 requests, 2 lines rejected\n +line 3: /);
  t.regex(
    quiet,
    /\ncolumns {3}time, operation, key, bytes\noutcome: .*\n(?:replay .*\n)?verdict: .*\n$/,
  );
});

test("a log may be compressed or in another encoding, but a log that spans months is rejected", async (t) => {
  const { type, directory } = createTestCli(t);
  const rows = ["time;op;pk;size_bytes", "0,5;put;a;1.300", "1;put;b;420"];
  const bytes = Buffer.from(`\uFEFF${rows.join("\r\n")}`, "utf16le");
  writeFileSync(join(directory, "requests.csv.gz"), gzipSync(bytes));
  const words = ["run", "all-well", "--seed", "7", "--no-report", "--workload"];
  const { out } = await type(...words, "requests.csv.gz", "--quiet");
  t.regex(out, /^workload {2}requests.csv.gz: 2 requests, 0 lines rejected\ncolumns /);
  t.regex(out, /time, operation from op, key from pk, bytes from size_bytes\n/);
  const long = [
    "time,op,key",
    "0,put,a",
    "1,put,a",
    `${40 * 86_400},put,a`,
    `${40 * 86_400},put,a`,
  ];
  writeFileSync(join(directory, "long.csv"), long.join("\n"));
  const { err, code } = await type(...words, "long.csv");
  t.is(code, 254);
  t.is(
    err,
    "quorate: long.csv spans 40 days: expected at most 31; use --scale to replay it faster\n",
  );
});

test("a log with no requests is rejected", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "empty.csv"), "");
  writeFileSync(join(directory, "noise.csv"), "x\ny\n");
  const empty = await type("run", "all-well", "--workload", "empty.csv");
  t.is(empty.code, 254);
  t.is(empty.err, "quorate: empty.csv contains no valid requests: the file is empty\n");
  writeFileSync(join(directory, "header.csv"), "time,operation,key\n");
  const header = await type("run", "all-well", "--workload", "header.csv");
  t.is(
    header.err,
    "quorate: header.csv contains no valid requests: the file contains only a header\n",
  );
  const noise = await type("run", "all-well", "--workload", "noise.csv");
  t.is(
    noise.err,
    'quorate: cannot read the workload noise.csv: expected a header with the columns time, operation, key, got "x"\n',
  );
});

test("a workload cannot replace the workloads of several tenants, and nothing runs", async (t) => {
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { code, out, err } = await createTestCli(t)
    .with({ scenarios })
    .type("run", "hot-partition", "--seed", "1", "--workload", "preset:ycsb-a");
  t.is(code, 254);
  t.is(out, "");
  t.regex(
    err,
    /^quorate: hot-partition has tenants .*: use a scenario such as request-log-replay\n$/,
  );
});

test("an unenforced limit is reported as off and has no effect [slow]", async (t) => {
  const { type } = createTestCli(t);
  const load = ["--workload", "preset:ycsb-a", "--scale", "0.2"];
  const words = ["run", "all-well", "--seed", "7", "--no-report", ...load];
  const plain = await type(...words, "--verbose");
  t.regex(plain.out, /\noff +\d+ settings: .* no\s+limits such\s+as\s+partitionWriteLimit/);
  t.notRegex(plain.out, /partitionWriteLimit=/);
  const limited = await type(...words, "--set", "partitionWriteLimit=1");
  t.regex(limited.out, /partitionWriteLimit=1 \(has no effect: /);
  const fingerprint = (out: string) => /\nfingerprint +(\w+)/.exec(out)![1];
  const detailed = await type(...words, "--set", "partitionWriteLimit=1", "--verbose");
  t.is(fingerprint(detailed.out), fingerprint(plain.out));
});

test("a preset replaces the scenario's workload", async (t) => {
  const words = ["run", "all-well", "--seed", "7", "--no-report", "--workload", "preset:ycsb-c"];
  const { out } = await createTestCli(t).type(...words, "--scale", "0.1", "--json");
  const result = JSON.parse(out) as RunResult & { workload: unknown };
  t.deepEqual(result.workload, { preset: "preset:ycsb-c" });
  t.is(result.replay, "npx quorate run all-well --seed 7 --workload preset:ycsb-c --scale 0.1");
  t.true(result.cases[0]!.measures.strongReadAttempts!.value > 0);
  t.is(result.cases[0]!.measures.acknowledged!.value, 0);
});

test("the replay command includes every option that affects the run [slow]", async (t) => {
  const given = ["--workload", "preset:ycsb-c", "--scale", "0.1", "--max-events", "500", "--check"];
  const words = ["run", "all-well", "--seed", "7", "--no-report", ...given];
  const replay = `npx quorate run all-well --seed 7 ${given.join(" ")}`;
  const { out } = await createTestCli(t).type(...words, "--json");
  t.is((JSON.parse(out) as RunResult).replay, replay);
  t.true((await createTestCli(t).type(...words)).out.endsWith(`\nreplay: ${replay}\n`));
});

test("a deterministic run passes the determinism check [slow]", async (t) => {
  const { code, out } = await createTestCli(t).type(
    "all-well",
    "--seed",
    "7",
    "--check-determinism",
    "--no-report",
  );
  t.is(code, 0);
  t.true(
    out.includes("\ndeterminism  the events were identical in a second run and in check mode\n"),
  );
});

test("a nondeterministic run fails at the first event that differs", async (t) => {
  const { code, out } = await createTestCli(t).type(
    "never-the-same",
    "--seed",
    "7",
    "--check-determinism",
  );
  t.is(code, 1);
  t.regex(
    out,
    /\nverdict: broken — Not deterministic: two runs with the same seed differ at event \d+ of dynamodb \(\d+\.\d{3} ms\): first ".+", then ".+"\.\n/,
  );
});

test("progress is shown on a terminal but not in a pipe", async (t) => {
  let time = 0;
  const now = () => {
    time += 200;
    return new Date(time);
  };
  const watched = await createTestCli(t)
    .with({ terminal: true, now })
    .type("all-well", "--no-report", "--json");
  t.true(watched.err.includes("\r\u001b[K"));
  t.true(watched.err.includes(" dynamodb: workload, "));
  t.regex(watched.err, /\d\.\d s of \d+\.\d s, [\d ]+ events/);
  t.notThrows(() => JSON.parse(watched.out));
  const quiet = await createTestCli(t)
    .with({ terminal: true, now })
    .type("all-well", "--no-report", "--quiet");
  t.is(quiet.err, "");
});

test("an existing folder is left unchanged if the run cannot start", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "results.json"), "mine");
  const { code, err } = await type("run", "all-well", "--out", ".");
  t.is(code, 254);
  t.is(
    err,
    "quorate: . contains results.json, which was not written by a run: expected a folder without that file\n",
  );
  t.is(readFileSync(join(directory, "results.json"), "utf8"), "mine");
  t.false(existsSync(join(directory, "config.json")));
});

test("the report of a failed run includes the minimal failing run, unless shrinking is disabled [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const page = () => readFileSync(join(directory, "here", "report.html"), "utf8");
  await type("run", "two-breaks", "--seed", "7", "--out", "here", "--quiet");
  t.regex(page(), /<h2>Why it failed<\/h2>.*The run was shrunk/);
  await type("run", "two-breaks", "--seed", "7", "--out", "here", "--quiet", "--no-shrink");
  t.regex(page(), /<h2>Why it failed<\/h2>.*The requests that show the failure/);
});
