import { cpSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import {
  createPersistentTestCli,
  createTestCli,
  type TestCli,
} from "../../commands.test-helper.ts";

const words = ["run", "all-well", "--seed", "7", "--out", "run", "--quiet"];
const recorded = new Map<string, Buffer>();

test.before("record one run that all tests share", async (t) => {
  const { directory, type } = createPersistentTestCli();
  t.is((await type(...words)).code, 0);
  for (const name of ["config.json", "trace.bin"]) {
    recorded.set(name, readFileSync(join(directory, "run", name)));
  }
  rmSync(directory, { recursive: true });
});

/**
 * Creates a test CLI whose folder "run" contains the files that `replay` reads from a run of
 * `all-well`.
 */
function recordedRun(t: Parameters<typeof createTestCli>[0]): TestCli {
  const made = createTestCli(t);
  mkdirSync(join(made.directory, "run"));
  for (const [name, bytes] of recorded) writeFileSync(join(made.directory, "run", name), bytes);
  return made;
}

function edit({ directory }: TestCli, change: (text: string) => string): void {
  const file = join(directory, "run", "config.json");
  writeFileSync(file, change(readFileSync(file, "utf8")));
}

test("a run replays exactly from its file and from its folder", async (t) => {
  const made = createTestCli(t);
  await made.type(...words, "--set", "heartbeat=300ms");
  for (const path of ["run/config.json", "run"]) {
    const { code, out } = await made.type("replay", path);
    t.is(code, 0);
    t.regex(out, /\nidentical — \d+ events gave the recorded fingerprint [0-9a-f]{16}\.\n$/);
    t.false(out.includes("note"));
  }
});

test("a config.json that an editor has re-saved replays identically", async (t) => {
  const made = recordedRun(t);
  edit(made, (text) => `\uFEFF${text.replaceAll("\n", "\r\n")}`);
  const { code, out } = await made.type("replay", "run");
  t.is(code, 0);
  t.regex(out, /\nidentical — /);
  t.false(out.includes("note"));
});

test("--json reports the same outcome", async (t) => {
  const made = recordedRun(t);
  const { out } = await made.type("replay", "run", "--json");
  const outcome = JSON.parse(out) as { readonly recorded: string; readonly now: string };
  t.like(outcome, {
    identical: true,
    scenario: "all-well",
    seed: 7,
    difference: null,
    remarks: [],
  });
  t.is(outcome.recorded, outcome.now);
});

const edits: readonly (readonly [what: string, from: RegExp | string, to: string])[] = [
  ["seed", '"seed": 7', '"seed": 8'],
  ["setting", '"changes": {}', '"changes": { "heartbeat": "300ms" }'],
];

for (const [what, from, to] of edits) {
  test(`an edited ${what} is detected at the first event that differs`, async (t) => {
    const made = recordedRun(t);
    edit(made, (text) => text.replace(from, to));
    const { code, out } = await made.type("replay", "run");
    t.is(code, 1);
    t.true(out.includes("\nnote      the file has been edited since it was written\n"));
    t.regex(
      out,
      /\ndifferent — The run first differs at event \d+ of dynamodb \(\d+\.\d{3} ms\): recorded ".+", now ".+"\.\n$/,
    );
    const { difference } = JSON.parse((await made.type("replay", "run", "--json")).out) as {
      readonly difference: { readonly event: number; readonly time: number };
    };
    t.true(Number.isInteger(difference.event) && Number.isInteger(difference.time));
  });
}

test("an edited setting is reported as a change of the configuration hash", async (t) => {
  const made = recordedRun(t);
  edit(made, (text) => text.replace('"changes": {}', '"changes": { "heartbeat": "300ms" }'));
  const { out } = await made.type("replay", "run");
  t.regex(
    out,
    /note +the scenario or its settings have changed: the configuration hash was\s+[0-9a-f]{16}\s+and\s+is\s+now\s+[0-9a-f]{16}\n/,
  );
});

test("an edited fingerprint is distinguished from a run that really differs", async (t) => {
  const made = recordedRun(t);
  edit(made, (text) => text.replaceAll(/"fingerprint": "[0-9a-f]{4}/g, '"fingerprint": "0000'));
  const { code, out } = await made.type("replay", "run");
  t.is(code, 1);
  t.regex(out, /does not have the fingerprint in the file; no other difference was found\.\n$/);
});

test("an edited event count is detected", async (t) => {
  const made = recordedRun(t);
  edit(made, (text) => text.replace(/"events": \d+/, '"events": 3'));
  const { code, out } = await made.type("replay", "run");
  t.is(code, 1);
  t.regex(out, /The run had 3 events in dynamodb, and now has \d+\.\n$/);
});

test("a run from another version replays, with a note about the version", async (t) => {
  const made = recordedRun(t);
  edit(made, (text) => text.replace(/"version": "[^"]+"/, '"version": "9.0.1"'));
  const { code, out, err } = await made.type("replay", "run");
  t.is(code, 0);
  t.regex(
    err,
    /^quorate: note: quorate 9\.0\.1.* wrote this file; quorate \d+\.\d+\.\d+ runs it .*\n$/,
  );
  t.notRegex(out, /9\.0\.1/);
});

test("without the recorded trace, a difference is detected but not located", async (t) => {
  const made = recordedRun(t);
  edit(made, (text) => text.replace('"seed": 7', '"seed": 8'));
  const trace = join(made.directory, "run", "trace.bin");
  writeFileSync(trace, readFileSync(trace).subarray(0, -1));
  const damaged = await made.type("replay", "run", "--quiet");
  t.is(damaged.code, 1);
  t.regex(
    damaged.out,
    /^different — The run had .+; the first difference cannot be located because trace\.bin is corrupt \(/,
  );
  rmSync(trace);
  const missing = await made.type("replay", "run", "--quiet");
  t.is(missing.code, 1);
  t.regex(missing.out, /^different — .+ cannot be located because trace\.bin is missing\.\n$/);
});

const refused: readonly (readonly [
  what: string,
  change: (text: string) => string,
  sentence: RegExp,
])[] = [
  [
    "half a file",
    (text) => text.slice(0, 100),
    /^quorate: run\/config\.json is not valid JSON: .+\n$/,
  ],
  ["no JSON", () => "seed 7", /^quorate: run\/config\.json is not valid JSON: .+\n$/],
  [
    "another tool's file",
    () => '{"name":"x"}',
    /^quorate: run\/config\.json is not a Quorate run file: expected "tool" to be "quorate"\n$/,
  ],
  [
    "a scenario that is gone",
    (text) => text.replace("all-well", "all-wel"),
    /^quorate: unknown scenario "all-wel": did you mean all-well\? .+\n$/,
  ],
  [
    "a setting that is gone",
    (text) => text.replace('"changes": {}', '"changes": { "leaderHartbeatInterval": "1s" }'),
    /^quorate: unknown setting "leaderHartbeatInterval": did you mean leaderHeartbeatInterval\?\n$/,
  ],
  [
    "a seed that is not an integer",
    (text) => text.replace('"seed": 7', '"seed": 7.5'),
    /^quorate: run\/config\.json is invalid: "seed" should be an integer of at least 0, found 7\.5\n$/,
  ],
];

for (const [what, change, sentence] of refused) {
  test(`rejected with one sentence and exit code 254: ${what}`, async (t) => {
    const made = recordedRun(t);
    edit(made, change);
    const { code, out, err } = await made.type("replay", "run/config.json");
    t.is(code, 254);
    t.is(out, "");
    t.regex(err, sentence);
  });
}

test("a replay finds a request log that is not stored in the working directory or next to the run", async (t) => {
  const made = createTestCli(t);
  const log = join(made.directory, "requests.csv");
  writeFileSync(log, "time,operation,key,bytes\n0.1,put,k1,100\n0.2,get,k1,100\n");
  await made.type("run", "all-well", "--seed", "7", "--workload", "requests.csv", "--out", "run");
  const config = join(made.directory, "run", "config.json");
  const { inputs: _, ...withoutInputs } = JSON.parse(readFileSync(config, "utf8"));
  writeFileSync(config, JSON.stringify(withoutInputs));
  t.is((await made.type("replay", "run")).code, 0);

  renameSync(log, join(made.directory, "run", "requests.csv"));
  t.is((await made.type("replay", "run")).code, 0);

  mkdirSync(join(made.directory, "elsewhere"));
  cpSync(
    join(made.directory, "run", "config.json"),
    join(made.directory, "elsewhere", "config.json"),
  );
  const lost = await made.type("replay", "elsewhere");
  t.is(lost.code, 254);
  t.is(lost.err, "quorate: cannot read the workload requests.csv: no such file or directory\n");
});

test("a request log that has changed is reported even if the trace is identical", async (t) => {
  const made = createTestCli(t);
  const log = join(made.directory, "requests.csv");
  writeFileSync(log, "time,operation,key,bytes\n0.1,put,k1,100\n");
  await made.type("run", "all-well", "--seed", "7", "--workload", "requests.csv", "--out", "run");
  writeFileSync(log, "time,operation,key,bytes\n0.1,put,k2,100\n");
  t.is((await made.type("replay", "run")).code, 0);
  const { code, out } = await made.type("replay", "run", "--workload", "requests.csv");
  t.is(code, 1);
  t.regex(out, /history first differs at .+ key "k1"; now .+ key "k2"\.\n$/);
  t.regex(
    out,
    /note +the workload requests\.csv has changed since the run was recorded: its SHA-256 is\s+now\s+[0-9a-f]{64}/,
  );
});
