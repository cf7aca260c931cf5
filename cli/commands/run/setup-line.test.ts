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

const linearizable =
  "Assumed: linearizable reads (MongoDB's default is local, as in mongodb:local).";
const strong = "Assumed: strong reads (DynamoDB's default is eventual).";

test("a read outage of plain mongodb comes with the level that causes it [slow]", async (t) => {
  const file = `topology: { zones: { a: { priority: 5 }, b: { priority: 1 }, c: { arbiter: true } } }
workload: { rate: 5/s }
faults: [{ at: 5s, restart: primary, for: 30s }]
duration: 50s`;
  const plain = await run(t, `systems: [mongodb]\n${file}`);
  t.true(plain.line.endsWith(linearizable), plain.line);
  t.regex(plain.text, /reads unavailable for/i);
  const local = await run(t, `systems: ["mongodb:local"]\n${file}`);
  t.notRegex(local.text, /Assumed|reads unavailable for/i);
});

test("slow reads of plain mongodb across Regions come with their level", async (t) => {
  const { line } = await run(
    t,
    `systems: [mongodb]
topology: { regions: { east: {}, west: { clients: 0 }, europe: { clients: 0 } } }
workload: { rate: 20/s, writes: 10% }
duration: 2s`,
  );
  t.is(line, `MongoDB, 20 requests/s for 2 s. No faults. ${linearizable}`);
});

test("a failover of plain postgres names Patroni and the synchronous standby [slow]", async (t) => {
  const { line } = await run(
    t,
    `systems: [postgres]
workload: { rate: 10/s, writes: 100% }
topology: { leader: a }
faults: [{ at: 2s, partition: [a, [b, c]], for: 50s }]
duration: 60s
expect: { holds: acknowledged-writes-survive }`,
  );
  t.is(
    line,
    "PostgreSQL, 10 requests/s for 60 s. From 2 s to 52 s, zone a was partitioned from zones b and c. Assumed: failover by Patroni, one synchronous standby (asynchronous: postgres:local).",
  );
});

test("the manual's workload that reads each write back has stale reads [slow]", async (t) => {
  const manual = readFileSync(new URL("../../../docs/topics.md", import.meta.url), "utf8");
  const [, keys] = /read each write back at once with `workload: \{ (.*?) \}`/.exec(manual)!;
  const runWorkload = (own: string) =>
    run(t, `systems: [dynamodb]\nworkload: { rate: 50/s, writes: 100%, ${own} }\nduration: 3s`);
  const { line, text } = await runWorkload(keys!);
  t.regex(text, /outcome: .*stale/);
  t.notRegex(line, /Assumed/);
  t.true((await runWorkload("readBack: { after: 0ms }")).line.endsWith(strong));
});

const rate = "workload: { rate: 10/s }";

for (const [keys, assumed] of [
  [`systems: ["mongodb:w:1"]\n${rate}`, /^: linearizable reads .* mongodb:w:1\+local\)\.$/],
  [`systems: ["mongodb:majority+linearizable"]\n${rate}`],
  [`systems: [mongodb]\nsettings: { strongReadLevel: linearizable }\n${rate}`],
  [`systems: [mongodb]\nsettings: { readPreference: secondary }\n${rate}`],
  ["systems: [mongodb]\nworkload: { rate: 10/s, writes: 100% }"],
  ["systems: [dynamodb]\nworkload: { rate: 10/s, reads: strong }"],
  [`systems: [dynamodb]\ntable: {}\n${rate}`, /^: writes 0\.3, keys \S+, reads eventual\.$/],
  [`systems: ["dynamodb:strong"]\ntable: {}\n${rate}`, /^: writes 0\.3, keys \S+\.$/],
  [`systems: [cassandra]\n${rate}`, /^: QUORUM reads and writes .*LOCAL_ONE\)\.$/],
  ["systems: [cassandra]\nworkload: { rate: 10/s, reads: eventual }", /^: QUORUM writes /],
  [`systems: ["cassandra:QUORUM"]\n${rate}`],
  [`systems: [dynamo]\n${rate}`, /^: R=2, W=2\.$/],
  [`systems: ["dynamo:R1W1"]\n${rate}`],
  [`systems: [mysql]\n${rate}`, /like Patroni, one semisynchronous replica .*mysql:local/],
  [`systems: ["postgres:on"]\n${rate}`, /^: failover by Patroni\.$/],
  [
    `systems: [postgres]\nsettings: { synchronousStandbys: 1 }\n${rate}`,
    /^: failover by Patroni\.$/,
  ],
  [`systems: ["dynamo:R2W2", dynamodb]\n${rate}`, /^ for DynamoDB: strong reads/],
  [`systems: [dynamodb, "dynamodb:eventual"]\n${rate}`, /^ for dynamodb: strong reads/],
] as const)
  test(`only open choices are assumed: ${collapse(keys)} [slow]`, async (t) => {
    const { line } = await run(t, `${keys}\nduration: 1s`);
    t.regex(line.split("Assumed")[1] ?? "", assumed ?? /^$/);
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
const crashLine = `DynamoDB, 10 requests/s for 5 s. From 1 s to 4 s, the leader crashed. ${strong}`;

for (const [command, expected] of [
  ["run --seed 1", crashLine],
  ["run --seeds 1..3", crashLine],
  ["compare --seed 1", crashLine],
  ["compare --seeds 1..3", crashLine],
  ["run --faults each", `DynamoDB, 10 requests/s. Each fault lasted 21 s. ${strong}`],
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
