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
  [`systems: [cassandra]\n${rate}`, "Cassandra (LOCAL_ONE)"],
  [
    "systems: [cassandra]\nworkload: { rate: 10/s, reads: strong }",
    "Cassandra (LOCAL_ONE writes, QUORUM reads)",
  ],
  [`systems: [dynamo]\n${rate}`, "Dynamo (R2W2 quorums)"],
  [`systems: [mysql]\n${rate}`, "MySQL (asynchronous replication)"],
  [`systems: [postgres:on]\n${rate}`, "PostgreSQL (synchronous replication)"],
  [
    "systems: [postgres]\nworkload: { rate: 10/s, writeLevel: remote_apply }",
    "PostgreSQL (synchronous replication, remote_apply commits)",
  ],
  [
    `systems: [postgres]\nsettings: { standbyReads: on }\n${rate}`,
    "PostgreSQL (asynchronous replication, standby reads)",
  ],
] as const)
  test(`the setup line states the levels: ${collapse(keys)} [slow]`, async (t) => {
    const { line } = await run(t, `${keys}\nduration: 1s`);
    t.true(line.startsWith(`${levels}, 10 requests/s`), line);
    t.is((line.split("Assumed: ")[1] ?? "").slice(0, assumed.length || undefined), assumed);
  });

const worker = "workers: 1, thinkTime: 100ms";
const readBack = "readBack: { after: 10ms }";
const phases = (...loads: readonly string[]) =>
  `phases: { ${loads.map((load, at) => `p${at}: { until: ${at + 1}s, ${load} }`).join(", ")} }`;

for (const [keys, load] of [
  [phases("rate: 10/s", "rate: 80/s"), "10 requests/s for 1 s, then 80 for 1 s"],
  [phases("rate: 5/s", "rate: 9/s", "rate: 2/s", "rate: 5/s"), "2 to 9 requests/s for 4 s"],
  [phases(`${worker}, clients: 1`, `${worker}, clients: 1`), "1 worker for 2 s"],
  [phases(worker, "rate: 5/s"), "6 workers for 1 s, then 5 requests/s for 1 s"],
  [`workload: { ${worker} }\nduration: 1s`, "6 workers for 1 s"],
  [
    `tenants: { a: { ${worker} }, b: { rate: 5/s } }\nduration: 1s`,
    "5 requests/s and 6 workers for 1 s",
  ],
  [
    "tenants: { a: { rate: 5/s }, b: { rate: 10/s, from: 1s } }\nduration: 2s",
    "5 requests/s for 1 s, then 15 for 1 s",
  ],
  [`workload: { rate: 5/s, ${readBack} }\nduration: 1s`, "5 requests/s plus read-backs for 1 s"],
  [
    phases(`rate: 5/s, ${readBack}`, "rate: 9/s"),
    "5 requests/s for 1 s, then 9 for 1 s, plus read-backs",
  ],
  [
    "workload: { rate: [5/s:1s, 0/s:1s, 9/s:1s] }",
    "5 requests/s for 1 s, then no requests for 1 s, then 9 requests/s for 1 s",
  ],
] as const)
  test(`the setup line gives the total load at each time: ${load}`, async (t) => {
    const { line } = await run(t, `systems: [dynamo]\n${keys}`);
    t.is(line, `Dynamo (R2W2 quorums), ${load}. No faults.`);
  });

const gsi = "indexes: [{ name: by-day, partitionKey: day";

for (const [systems, table, assumed] of [
  ["dynamodb", "stream: new-image", ": one stream consumer."],
  ["dynamodb", "stream: new-image, function: { batch: 10 }", undefined],
  ["dynamodb", "stream: new-image, consumers: []", undefined],
  ["dynamodb", `${gsi} }]`, ': every item is in by-day, no put changes the index key "day".'],
  ["dynamodb", `${gsi}, coverage: 0.5 }]`, ': no put changes the index key "day".'],
  [
    "dynamodb, postgres",
    `${gsi} }]`,
    ': no put changes the index key "day"; for DynamoDB: every item is in by-day.',
  ],
] as const)
  test(`a result has one list of assumptions: ${systems} with ${table} [slow]`, async (t) => {
    const workload = "workload: { rate: 10/s, writes: 100%, keys: 5 }\nduration: 1s";
    const { line, text } = await run(t, `systems: [${systems}]\ntable: { ${table} }\n${workload}`);
    t.is(line.split("Assumed")[1], assumed);
    t.is(text.split("Assumed").length, assumed ? 2 : 1);
  });

test("a failover manager is assumed only in a run with faults [slow]", async (t) => {
  const file = `systems: [postgres, mysql]\n${rate}\nduration: 2s`;
  t.notRegex((await run(t, file)).line, /Assumed/);
  t.regex(
    (await run(t, `${file}\nfaults: [{ at: 1s, crash: follower }]`)).line,
    /Assumed for PostgreSQL: failover by Patroni; for MySQL: a failover manager like Patroni\.$/,
  );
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
