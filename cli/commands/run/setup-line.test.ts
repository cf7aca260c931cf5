import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { parseHTML } from "linkedom";
import { createTestCli } from "../../commands.test-helper.ts";

const collapse = (text: string) => text.replace(/\s+/g, " ").trim();

async function run(t: ExecutionContext, file: string, command = "run --seed 1 --no-report") {
  const cli = createTestCli(t);
  writeFileSync(join(cli.directory, "f.yaml"), file);
  const [name, ...flags] = command.split(" ");
  const { code, out, err } = await cli.type(name!, "f.yaml", ...flags, "--jobs", "1");
  t.is(code, 0, out + err);
  const lines = [...out.matchAll(/^ {2}setup {2}(.*(?:\n {9}.*)*)/gm)];
  t.is(lines.length, 1, out);
  return { line: collapse(lines[0]![1]!), text: collapse(out), directory: cli.directory };
}

test("the manual's workload that reads each write back has stale reads [slow]", async (t) => {
  const manual = readFileSync(new URL("../../../docs/topics.md", import.meta.url), "utf8");
  const [, keys] = /read each write back at once with `workload: \{ (.*?) \}`/.exec(manual)!;
  const runWorkload = (own: string) =>
    run(t, `systems: [dynamodb]\nworkload: { rate: 50/s, writes: 100%, ${own} }\nduration: 3s`);
  const { line, text } = await runWorkload(keys!);
  t.regex(text, /outcome: .*stale/);
  t.regex(line, /^DynamoDB \(eventual reads\)/);
});

const rate = "workload: { rate: 10/s }";

const arbiter = "topology: { zones: { a: {}, b: {}, c: { arbiter: true } } }";

for (const [keys, levels, assumed = ""] of [
  [`systems: [mongodb]\n${rate}`, "MongoDB (majority writes, local reads)"],
  [`systems: [mongodb]\n${rate}\n${arbiter}`, "MongoDB (w:1 writes, local reads)"],
  [`systems: [mongodb:w:1, mongodb]\n${rate}`, "MongoDB (w:1 or majority writes, local reads)"],
  ["systems: [mongodb]\nworkload: { rate: 10/s, writes: 100% }", "MongoDB (majority writes)"],
  [`systems: [dynamodb]\n${rate}`, "DynamoDB (eventual reads)"],
  [`systems: [dynamodb:strong]\ntable: {}\n${rate}`, "DynamoDB (strong reads)", "writes 0.3, keys"],
  [`systems: [cassandra]\n${rate}`, "Cassandra (LOCAL_ONE writes and reads)"],
  [
    "systems: [cassandra]\nworkload: { rate: 10/s, reads: strong }",
    "Cassandra (LOCAL_ONE writes, QUORUM reads)",
  ],
  [`systems: [dynamo]\n${rate}`, "Dynamo (R2W2 quorums)"],
  [`systems: [mysql]\n${rate}`, "MySQL (asynchronous replication)", "a failover manager"],
  [
    `systems: [postgres:on]\n${rate}`,
    "PostgreSQL (synchronous replication)",
    "failover by Patroni",
  ],
  [
    "systems: [postgres]\nworkload: { rate: 10/s, writeLevel: remote_apply }",
    "PostgreSQL (synchronous replication, remote_apply commits)",
    "failover by Patroni",
  ],
  [
    `systems: [postgres]\nsettings: { standbyReads: on }\n${rate}`,
    "PostgreSQL (asynchronous replication, standby reads)",
    "failover by Patroni",
  ],
] as const)
  test(`the setup line states the levels: ${collapse(keys)} [slow]`, async (t) => {
    const { line } = await run(t, `${keys}\nduration: 1s`);
    t.true(line.startsWith(`${levels}, 10 requests/s`), line);
    t.is((line.split("Assumed: ")[1] ?? "").slice(0, assumed.length || undefined), assumed);
  });

test("synchronous_mode from --set gives one synchronous standby", async (t) => {
  const command = "run --seed 1 --no-report --set synchronous_mode=on";
  const { line } = await run(t, `systems: [postgres]\n${rate}\nduration: 1s`, command);
  t.regex(line, /^PostgreSQL \(synchronous replication\)/);
});

test("faults on named machines are described in words that are true of every database", async (t) => {
  const rest = `${rate}\nfaults: [{ at: 1s, crash: [storage-b, storage-c] }]\nduration: 2s`;
  const mixed = await run(t, `systems: [mongodb, cassandra]\n${rest}`);
  t.regex(mixed.line, /storage-b-1 crashed; .* storage-c-1 crashed/);
  t.notRegex(mixed.line, /secondary/);
  const single = await run(t, `systems: [mongodb]\n${rest}`);
  t.regex(single.line, /\(storage-b-1\) crashed; .* \(storage-c-1\) crashed/);
});

const crash = `systems: [dynamodb]
workload: { rate: 10/s }
faults: [{ at: 1s, crash: leader, for: 3s }]
duration: 5s`;
const crashLine =
  "DynamoDB (eventual reads), 10 requests/s for 5 s. From 1 s to 4 s, the leader crashed.";

for (const [command, expected] of [
  ["run --seed 1", crashLine],
  ["run --seeds 1..3", crashLine],
  ["compare --seed 1", crashLine],
  ["compare --seeds 1..3", crashLine],
  ["run --faults each", "DynamoDB (eventual reads), 10 requests/s. Each fault lasted 21 s."],
] as const)
  test(`${command} has the same setup line in the terminal and on its page [slow]`, async (t) => {
    const { line, directory } = await run(t, crash, `${command} --report page.html`);
    t.is(line, expected);
    const { document } = parseHTML(readFileSync(join(directory, "page.html"), "utf8"));
    t.is(collapse(document.querySelector("h1 + .simulated")!.textContent), `Simulated: ${line}`);
  });

test("a study with random faults says which seed the line describes", async (t) => {
  const file = `systems: [dynamodb]\n${rate}\nrandomFaults: { intensity: 1 }\nduration: 5s`;
  const { line } = await run(t, file, "run --seeds 4..6 --no-report");
  t.regex(line, /That is seed 4; other seeds differ\.$/);
});

test("a slow disk comes with the assumption that reads do not use it [slow]", async (t) => {
  const file = (writes: string) => `systems: [cassandra:QUORUM]
workload: { rate: 20/s, writes: ${writes} }
faults: [{ at: 0s, slow-disk: storage-a }]
duration: 1s`;
  t.regex((await run(t, file("50%"))).line, /Assumed: reads from memory only\.$/);
  t.notRegex((await run(t, file("100%"))).line, /Assumed/);
});

test("a file that lists the metric failovers shows it even if there was none", async (t) => {
  const file = "systems: [mongodb]\nworkload: { rate: 5/s }\nduration: 1s\nmetrics: [failovers]";
  t.regex((await run(t, file)).text, / failovers 0 /);
});
