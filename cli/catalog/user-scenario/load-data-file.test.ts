import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { createTestCli } from "../../commands.test-helper.ts";

function withFile(t: ExecutionContext, name: string, content: string | Uint8Array) {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, name), content);
  return cli;
}

const small = "question: Größe?\nsystems: [dynamo]\nduration: 1s\n";

test("a file reads the same in UTF-16 and with CRLF", async (t) => {
  const run = async (content: string | Uint8Array) => {
    const { out } = await withFile(t, "mine.yml", content).type(
      "run",
      "mine.yml",
      "--seed",
      "1",
      "--no-report",
      "--json",
    );
    const { fingerprint, question } = JSON.parse(out);
    return [fingerprint, question];
  };
  const utf16 = Buffer.from(`\uFEFF${small.replaceAll("\n", "\r\n")}`, "utf16le");
  const plain = await run(small);
  t.is(plain[1], "Größe?");
  t.deepEqual(await run(utf16), plain);
});

for (const [name, content, error] of [
  ["a.yaml", "systems:\n  - mongo\n", 'a.yaml:2:5: unknown system "mongo": did you mean mongodb?'],
  [
    "a.json",
    '{\n  "systems": ["dynamo"],\n  "seedss": 1\n}',
    'a.json:3:3: unknown key "seedss": did you mean seeds?',
  ],
  ["a.json", "[]", "a.json is a list, not a scenario: pass a list of faults as --faults a.json"],
  [
    "a.json",
    '{"tool": "quorate"}',
    "a.json is output of Quorate, not a scenario file: `quorate replay a.json`",
  ],
  ["a.yaml", "# padding\n".repeat(100_000), "a.yaml:1:1: the file is too large"],
  ["a.yaml", 'systems: ["\\e[2J"]', 'a.yaml:1:11: unknown system "'],
] as const) {
  test(`exit code 254: ${error}`, async (t) => {
    const { code, err } = await withFile(t, name, content).type("run", name);
    t.is(code, 254);
    t.true(err.startsWith(`quorate: ${error}`), err);
    t.false(err.includes("\u001b"));
  });
}

test("a missing file gets a clear error", async (t) => {
  const { type } = withFile(t, "mine.yaml", small);
  t.is(
    (await type("run", "no.yaml")).err,
    "quorate: cannot read no.yaml: no such file or directory\n",
  );
});

test("a key that some systems do not follow is printed as a note", async (t) => {
  const text =
    "systems: [dynamo, dynamodb-partition]\ntopology: {zones: {a: 2, b: 1, c: 1}}\nduration: 1s";
  const { code, err } = await withFile(t, "a.yaml", text).type("run", "a.yaml", "--no-report");
  t.is(code, 0);
  t.true(
    err.startsWith(
      "quorate: note: a.yaml:2:20: a has no effect on dynamodb-partition: it uses 1 of",
    ),
    err,
  );
});

const partitioned = `systems: [cassandra, postgres:local, postgres:on]
workload: {rate: 5/s}
faults: [{at: 500ms, isolate: leader, for: 100ms}, {at: 0, clock-offset: clients-a, by: 1ms}]
topology: {replicationFactor: 3}
duration: 1s`;

test("a note is printed once, and only for the systems that run [slow]", async (t) => {
  const { type } = withFile(t, "a.yaml", partitioned);
  const run = (line: string) => type(...`${line} --seed 1 --no-report`.split(" "));
  const { err, out } = await run("run a.yaml");
  t.regex(
    err,
    /^quorate: note: \S+ replicationFactor has no effect on postgres:local and postgres:on\n$/,
  );
  t.is(out.match(/^ {2}setup .*/gm)?.length, 1);
  t.regex((await run("run a.yaml --verbose")).out, /setup {2}.*In\s+"cassandra",\s.*ahead\./s);
  t.is((await run("run a.yaml --system cassandra:QUORUM")).err, "");
  t.is((await run("compare a.yaml --systems cassandra")).err, "");
  t.regex((await run("run a.yaml --system postgres:on")).err, /no effect on postgres:on\n/);
});

test("new points editors at a schema that exists", async (t) => {
  const { type, directory } = createTestCli(t);
  await type("new", "scenario", "a.json");
  t.true(existsSync(new URL(JSON.parse(readFileSync(join(directory, "a.json"), "utf8")).$schema)));
  mkdirSync(join(directory, "node_modules"));
  mkdirSync(join(directory, "lab"));
  symlinkSync(
    fileURLToPath(new URL("../../../", import.meta.url)),
    join(directory, "node_modules/quorate"),
    "junction",
  );
  await type("new", "scenario", "lab/b.yaml");
  t.is(
    readFileSync(join(directory, "lab/b.yaml"), "utf8").split("\n")[0],
    "# yaml-language-server: $schema=../node_modules/quorate/docs/scenario.schema.json",
  );
});

test("the files that new writes pass as they are, and are the same scenario [slow]", async (t) => {
  const { type } = createTestCli(t);
  const results = [];
  for (const name of ["mine.yaml", "mine.json"]) {
    await type("new", "scenario", name);
    const { code, out } = await type("run", name, "--seed", "1", "--no-report", "--json");
    t.is(code, 0);
    results.push(JSON.parse(out).fingerprint);
  }
  t.is(results[0], results[1]);
});

const losesWrites = `systems: [mongodb:w:1+local, cassandra:QUORUM]
settings: {electionTimeoutMillis: 2000, heartbeatIntervalMillis: 500, heartbeatTimeoutSecs: 2}
workload: {rate: 20/s}
faults: [{at: 1s, isolate: leader-zone, for: 5s}]
duration: 7s
seeds: 2
expect: {holds: acknowledged-writes-survive}
`;

test("run, replay, trace, compare, sweep and shrink accept a file [slow]", async (t) => {
  const { type } = withFile(t, "mine.yaml", losesWrites);
  t.is((await type("run", "mine.yaml", "--seed", "1", "--out", "stored")).code, 1);
  t.regex((await type("replay", "stored", "--quiet")).out, /^identical/);
  t.is((await type("trace", "mine.yaml", "--seed", "1", "--until", "10ms")).code, 0);

  const compared = await type("compare", "mine.yaml", "--seed", "1", "--no-report", "--json");
  t.deepEqual(Object.keys(JSON.parse(compared.out).systems), [
    "mongodb:w:1+local",
    "cassandra:QUORUM",
  ]);

  const sweep = await type("sweep", "mine.yaml", "--jobs", "2", "--no-shrink", "--out", "swept");
  t.is(sweep.code, 1, sweep.err);
  t.regex(sweep.out, /a check failed in \d of 2 runs/);

  t.is((await type("shrink", "mine.yaml", "--seed", "1", "--out", "small.json")).code, 1);
  t.regex((await type("replay", "small.json", "--quiet")).out, /^reproduced/);
});

test("a sweep needs --seeds if its files disagree about them", async (t) => {
  const { type, directory } = withFile(t, "a.yaml", `${small}seeds: 3`);
  writeFileSync(join(directory, "b.yaml"), `${small}seeds: 5..6`);
  t.regex((await type("sweep", "a.yaml", "b.yaml")).err, /different seeds, 1\.\.3 and 5\.\.6/);
});
