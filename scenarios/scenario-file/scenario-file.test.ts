import test from "ava";
import { parse } from "yaml";
import { getSettingValues } from "../../properties/contracts/system-checks.ts";
import { describeCaseOutcome } from "../../properties/outcome/outcome.ts";
import { faultKindNames } from "../../sim/faults/kinds.ts";
import { ms, seconds } from "../../sim/kernel/time.ts";
import { applyWorkloadOverrides } from "../engine/overrides/workload-overrides.ts";
import { runScenario } from "../engine/run.ts";
import { InputError } from "../inputs/parsing.ts";
import { parseScenarioDocument } from "./document.ts";
import { everyFault, everyKey, inconsistentFiles, malformedFiles } from "./files.test-helper.ts";
import { parseScenario } from "./scenario-file.ts";

const run = async (text: string) =>
  runScenario(await parseScenario(text), { seed: 1, mode: "fast", record: false }).recording.result;

const aliasBomb = [
  "a0: &a0 [x, x, x, x, x, x, x, x, x]",
  ...Array.from({ length: 12 }, (_, n) => `a${n + 1}: &a${n + 1} [${`*a${n},`.repeat(9)}]`),
].join("\n");

const unreadableFiles = [
  ["```yaml\nsystems: a\n```", "1:1: this line is a Markdown code fence"],
  ['// mine\n{\n"systems": "a"}', "1:1: this line is a JavaScript comment"],
  ['systems: dynamo\nquestion: "\\e[2J"', "2:11: invalid question"],
  ["systems: [mongodb\nduration: 5s", "2:1: invalid YAML"],
  ["systems: a\nsystems: b", "2:1: invalid YAML: this key appears twice"],
  ["systems:\n\t- mongodb", "2:1: invalid YAML: this line is indented with a tab"],
  ["systems: a\n---\nsystems: b", "2:1: invalid YAML: a second document starts here"],
  ...[
    ["systems: a\nduration:10s", "2:1", "duration: 10s"],
    ["duration:10s\nsystems: a", "1:1", "duration: 10s"],
    ["systems:[dynamo]", "1:1", "systems: […"],
    ["systems:\n  - system:dynamo", "2:5", "system: dynamo"],
    ["systems: dynamo\nworkload:{rate: 5/s}", "2:1", "workload: {…"],
    ["systems: dynamo\nworkload:\n  rate:5/s", "3:3", "rate: 5/s"],
    ["systems: dynamodb\ntable:\n  wcu:100", "3:3", "wcu: 100"],
    ["systems: dynamo\nfaults: [{at:2s, crash:leader}]", "2:11", "at: 2s"],
    ["systems: dynamo\nfaults:\n  - at: 2s\n    crash:leader", "4:5", "crash: leader"],
    ["systems: dynamo\nfaults:\n  - at:2s\n    crash:leader", "3:5", "at: 2s"],
  ].map(
    ([text, position, fix]) =>
      [text!, `${position}: a space is missing after the colon: expected "${fix}"`] as const,
  ),
  ["systems: [cassandra:ONE\nduration: 5s", "2:1: invalid YAML"],
  ["systems: [casandra:ONE]", "1:11: unknown system"],
  ["systems: !Ref x", "1:10: invalid YAML: Unresolved tag"],
  ["systems: *all", "1:10: invalid YAML: the alias *all has no anchor"],
  ["[".repeat(100_000), "1:1: values are nested too deeply"],
  ["systems: &all [*all]", "1:16: values are nested too deeply"],
  [aliasBomb, "2:10: the file is too large with its aliases expanded"],
  [`#${"x".repeat(300_000)}`, "1:1: the file is too large for a scenario"],
  [`systems: ${"[".repeat(5_000)}`, "1:"],
] as const;

for (const [text, start] of [...unreadableFiles, ...malformedFiles, ...inconsistentFiles]) {
  test(`rejects ${JSON.stringify(text.slice(0, 120))}`, async (t) => {
    const error = await t.throwsAsync(parseScenario(text, { name: "f.yaml" }), {
      instanceOf: InputError,
    });
    t.true(error.message.startsWith(`f.yaml:${start}`), error.message);
  });
}

test("one line is a scenario with the default topology, workload and duration", async (t) => {
  const { topology, duration, cases, faults, topic } = await parseScenario("systems: mysql");
  t.deepEqual(
    topology.zones,
    ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
  );
  t.deepEqual([duration, faults, topic], [seconds(30), [], undefined]);
  t.is(getSettingValues(cases[0]!.system).engine, "mysql");
});

test("the duration follows the last fault, or the phases of the rate", async (t) => {
  const read = async (line: string) => (await parseScenario(`systems: dynamo\n${line}`)).duration;
  t.is(await read("faults: [{at: 10s, crash: storage-a, for: 5s}]"), seconds(75));
  t.is(await read("faults: [{at: 10s, crash: storage-a}]"), seconds(70));
  t.is(await read('workload: {rate: "5/s:2s,9/s:3s"}'), seconds(5));
});

test("every key reaches the systems that it applies to", async (t) => {
  const { cases, topology, seeds, question } = await parseScenario(everyKey);
  const [cassandra, mongodb] = cases.map(({ system }) => getSettingValues(system));
  t.like(cassandra, {
    zoneMapping: "data-centers",
    dataCenterReplication: "east:2,west:1,south:1",
    writeConsistency: "EACH_QUORUM",
    gcGrace: "1min",
  });
  t.like(mongodb, {
    writeConcern: "w:1",
    electionTimeout: "5s",
    priorities: "storage-east-1:2,west:0.5",
    arbiters: "storage-east-3",
    firstLeader: "east",
  });
  t.like(cases[0], {
    name: "each_quorum+LOCAL_ONE, split",
    client: { timeout: seconds(3), attempts: 2 },
    workload: { reads: "LOCAL_ONE", writeConsistency: "EACH_QUORUM" },
  });
  t.like(cases[1], { client: { attempts: 2 }, workload: { reads: "eventual" } });
  t.deepEqual(
    cases.map(
      ({ expect }) => expect.find(({ property }) => property.name === "no-stale-reads")?.expected,
    ),
    ["broken", "holds"],
  );
  t.like(topology, { pairs: { "west>east": { median: ms(30) } }, acrossZones: { median: ms(10) } });
  t.deepEqual([seeds, question], [{ first: 5, count: 3 }, "Everything?"]);
});

test("a file can have every kind of fault [slow]", async (t) => {
  const { faults } = await parseScenario(everyFault);
  t.deepEqual([...new Set(faults.map(({ kind }) => kind))].sort(), faultKindNames.toSorted());
});

test("JSON, a BOM, CRLF, no-break spaces and anchors give the same run as plain YAML [slow]", async (t) => {
  const plain =
    "systems: [dynamo]\nduration: 1s\ntopology:\n  zones: {a: {nodes: 2}, b: {nodes: 2}}\n";
  const { fingerprint } = await run(plain);
  for (const text of [
    JSON.stringify(parse(plain), undefined, "\t"),
    `\uFEFF${plain.replaceAll("\n", "\r\n")}`,
    plain.replaceAll(" ", "\u00a0"),
    plain.replace("{a: {nodes: 2}, b: {nodes: 2}}", "{a: &two {nodes: 2}, b: {<<: *two}}"),
  ])
    t.is((await run(text)).fingerprint, fingerprint);
});

test("a node count that only some systems follow is reported", async (t) => {
  const notes: string[] = [];
  const text =
    "systems: [cassandra, postgres]\ntopology: {zones: {a: 2, b: 1, c: 1}}\nsettings: {serversPerZone: one}";
  await parseScenario(text, { onNote: (note) => notes.push(note) });
  t.deepEqual(notes, [
    "scenario.yaml:2:20: a has no effect on postgres: it uses 1 of these 2 nodes; list one zone for each node",
  ]);
});

test("the assumed clock error is named by a failure, and not by a note on the file [slow]", async (t) => {
  const file = (clockError: string) => `systems: cassandra:QUORUM
topology: { zones: { a: { nodes: 3, clients: 6 } } }
workload: { rate: 1000, keys: 1 }
duration: 100ms
expect: { holds: [linearizable, no-stale-reads] }
settings: { ${clockError} }`;
  await parseScenario(file(""), { onNote: (note) => t.fail(note) });
  const listFailures = async (text: string) =>
    (await run(text)).cases[0]!.properties.filter(({ verdict }) => verdict === "broken");
  const [order, freshness] = await listFailures(file(""));
  t.regex(order!.notGuaranteed!, /the assumed clockError=1ms/);
  t.regex(freshness!.notGuaranteed!, /clock error/);
  const { verdict, cases } = await run(file("clockError: 0s"));
  t.is(verdict, "holds");
  t.notRegex(JSON.stringify(cases[0]!.properties), /assumed clockError/);
});

const farApart = `topology: {dataCenters: {east: 3, west: 3}, roundTrip: 100ms}
workload: {keys: 2}
duration: 2s`;

test("a round-trip time is the latency of a write that needs the other data center", async (t) => {
  const { cases } = await run(
    `systems: [cassandra:LOCAL_QUORUM, cassandra:EACH_QUORUM]\n${farApart}`,
  );
  const [local, each] = cases.map(({ measures }) => measures.writeLatencyP50!.value);
  t.true(local! < 3 && each! > 95 && each! < 110, `${local} ms and ${each} ms`);
});

test("linearizable examines requests at weak levels too", async (t) => {
  const file = `systems: cassandra:LOCAL_ONE\n${farApart}\nexpect:\n  `;
  t.is((await run(`${file}holds: linearizable`)).verdict, "broken");
  t.is((await run(`${file}violated: linearizable`)).verdict, "holds");
});

test("workload flags keep a system of which only a violation is expected", async (t) => {
  const file = await parseScenario("systems: dynamo\nexpect: {violated: linearizable}");
  t.is(applyWorkloadOverrides(file, { writes: 0.1 }).cases.length, 1);
});

test("bounds use the units that the file gives", async (t) => {
  const verdictWith = async (metrics: string) =>
    (await run(`systems: dynamodb\nduration: 1s\nexpect: {metrics: {${metrics}}}`)).verdict;
  t.is(
    await verdictWith("readLatencyP50: {min: 100us, max: 0.1s}, requestsServed: {min: 100%}"),
    "holds",
  );
  t.is(await verdictWith("readLatencyP50: {max: 100us}"), "broken");
  t.is(await verdictWith("requestsServed: {max: 99%}"), "broken");
});

test("without expect, the run checks guarantees and says that a cut-off outage is a lower bound [slow]", async (t) => {
  const { sentence, cases } = await run(
    "systems: dynamodb\nworkload: {reads: strong}\nduration: 3s\nfaults: [{at: 2s, crash: leader}]",
  );
  t.regex(sentence, /^\d+ checks passed, none skipped/);
  t.regex(cases[0]!.sentence, /no acknowledged writes lost/);
  t.regex(describeCaseOutcome(cases[0]!).label, /^Writes unavailable for at least \d/);
  t.true(cases[0]!.properties.some(({ name }) => name === "linearizable"));
});

test("the uses of nested anchors are not multiplied", (t) => {
  const uses = (count: number, name: string) => Array(count).fill(`*${name}`).join(", ");
  const text = `a: &outer [&inner { max: 1s }, ${uses(5, "inner")}]\nb: [${uses(30, "outer")}]`;
  t.is(Object(parseScenarioDocument(text, "a.yaml").data).b.flat().length, 180);
});
