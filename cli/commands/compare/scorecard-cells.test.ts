import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import test, { type ExecutionContext } from "ava";
import { parse } from "yaml";
import { createRunScorecard } from "../../../properties/outcome/run-scorecard.ts";
import type { Scorecard } from "../../../properties/outcome/scorecard.ts";
import { renderComparison } from "../../../reports/comparison/page.ts";
import { createScorecard } from "../../../reports/comparison/scorecard.ts";
import { createTestCli } from "../../commands.test-helper.ts";
import { migrateComparison } from "../../migrations/results/comparison.ts";
import { type FileRun, runFile } from "../../test/file-fuzzer/file-run.test-helper.ts";
import { checkSameVerdict } from "../../test/file-fuzzer/same-verdict-oracle.test-helper.ts";

async function listDisagreements(run: FileRun) {
  const found: string[] = [];
  for await (const each of checkSameVerdict(run)) found.push(each);
  return found;
}

async function runScorecard(t: ExecutionContext, text: string) {
  const run = (await runFile(createTestCli(t), parse(text), 1)) as FileRun;
  return { run, ...createRunScorecard(run.result) };
}

const readColumn = ({ columns, rows }: Scorecard, heading: string) =>
  rows.map(({ cells }) => cells[columns.indexOf(heading)]?.text.replaceAll(/\s/g, " "));

const partition = `workload: { rate: 20/s, writes: 50%, keys: 20 }
faults: [{ at: 2s, partition: [a, [b, c]], for: 30s }]
duration: 34s`;

test("each database has a CP or AP label [check]", async (t) => {
  const { rows, columns } = await runScorecard(
    t,
    `systems: [dynamo, cassandra:ONE, cassandra:QUORUM, mongodb:majority+local, postgres:on]
topology: { leader: a }\n${partition}`,
  );
  t.deepEqual(
    rows.map(({ name }) => /\((.*)\)/.exec(name)![1]),
    ["neither CP nor AP", "AP", "CP", "neither CP nor AP", "CP"],
  );
  t.like(rows[3]!.cells[columns.indexOf("Consistency")], {
    tone: "degraded",
    text: "No stale reads seen, but not linearizable",
  });
});

test("a crash has outage and loss cells [check]", async (t) => {
  const scorecard = await runScorecard(
    t,
    `systems: [dynamodb, "dynamo:R2W2", "cassandra:QUORUM"]
workload: { rate: 40/s, writes: 50%, keys: 20, reads: eventual }
faults: [{ at: 2s, crash: leader, for: 3s }]
duration: 10s`,
  );
  t.true(scorecard.run.cases[2]!.measures.longestOutage!.upper! >= 250);
  t.is(readColumn(scorecard, "Write outage")[2], "None seen");
  t.deepEqual(readColumn(scorecard, "Lost writes"), ["None", "None", "None seen"]);
});

test("a run without reads has no CP or AP label [check]", async (t) => {
  const scorecard = await runScorecard(
    t,
    `systems: [cassandra:ONE, dynamodb]
workload: { rate: 20/s, writes: 100% }
faults: [{ at: 2s, partition: [a, [b, c]], for: 10s }]
duration: 15s
expect: { holds: [linearizable] }`,
  );
  t.like(scorecard, { run: { code: 2 }, rows: [{ name: "cassandra:ONE" }, { name: "dynamodb" }] });
  t.deepEqual(readColumn(scorecard, "Consistency"), ["No reads", "No reads"]);
});

test("the scorecard has one outage for each side of a network partition [check]", async (t) => {
  const scorecard = await runScorecard(
    t,
    `systems: [mongodb]
workload: { rate: 5/s, writes: 100% }
faults: [{ at: 5s, partition: [east, west], for: 60s }]
duration: 80s
cases:
  - name: four members
    topology: { dataCenters: { east: { nodes: 2 }, west: { nodes: 2 } }, roundTrip: 10ms }
  - name: five members
    topology: { dataCenters: { east: { nodes: 2 }, west: { nodes: 3 } }, roundTrip: 10ms }`,
  );
  const read = (heading: string) =>
    readColumn(scorecard, heading)
      .map((text) => text ?? "–")
      .join();
  t.regex(read("Write outage in east"), /^(59|60)\.\d s,63\.\d s$/);
  t.regex(read("Write outage in west"), /^60\.\d s,17\.\d s$/);
  t.is(read("Not served while partitioned in east"), "100 %,100 %");
  // A few requests wait for pending connections to the old primary until the partition has ended.
  t.is(read("Not served while partitioned in west"), "100 %,2.81 %");
  t.deepEqual(scorecard.notes, []);
});

test("the oracle reports a fact, a label and a verdict that differ [check]", async (t) => {
  const { run } = await runScorecard(t, `systems: [dynamodb-partition:strong]\n${partition}`);
  t.deepEqual(await listDisagreements(run), []);
  const { facts, properties } = run.cases[0]!;
  Object.assign(facts.linearizability!, { verdict: "broken" });
  Object.assign(properties.find(({ name }) => name === "linearizable")!, { verdict: "broken" });
  const kinds = (await listDisagreements(run)).map((text) => text.split(":")[0]);
  for (const kind of [
    "compared linearizability",
    "compared label",
    "linearizable",
    "studied label",
    "studied failed",
  ])
    t.true(kinds.includes(kind), kind);
});

test("a study shows the label of its runs [check]", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(
    join(directory, "a.yaml"),
    `systems: [dynamodb-partition:strong, cassandra:ONE]\n${partition}`,
  );
  for (const [command, labels] of [
    ["run", /partition:strong \(CP\).*ONE \(AP\)/s],
    ["compare", /\(CP\)\n +dynamodb-partition:strong .*\(AP\)\n +cassandra:ONE /s],
  ] as const) {
    const { out } = await type(command, "a.yaml", "--seeds", "1..2", "--no-report", "--jobs", "1");
    t.regex(out, labels);
  }
});

test("a single run and a study name the label and a history that is not linearizable [check]", async (t) => {
  const { type, directory } = createTestCli(t);
  const file = `systems: [mongodb:majority+local]\ntopology: { leader: a }\n${partition}`;
  writeFileSync(join(directory, "a.yaml"), `${file}\nexpect: { maxOutage: 1s }`);
  const print = async (command: string, seeds: string) =>
    (await type(command, "a.yaml", seeds, "--no-report", "--jobs=1")).out.replaceAll(/\s+/g, " ");
  t.regex(
    await print("run", "--seed=1"),
    /trade-off gave up both availability and consistency [^(].* the history of key-\d+ is not/,
  );
  t.regex(
    await print("run", "--seeds=1..2"),
    /✖ write outage outside the minority side at most 1 s failed on .* consistency.*not linearizable/,
  );
  t.regex(await print("compare", "--seed=1"), /verdict: broken/);
});

test("without a majority, the scorecard names each side by its zone [check]", async (t) => {
  const text = `systems: [dynamodb-partition]\n${partition.replace("[b, c]", "b, c")}`;
  const scorecard = await runScorecard(t, text);
  for (const zone of "abc")
    t.regex(readColumn(scorecard, `Write outage in zone ${zone}`)[0]!, /^\d/);
});

test("a side without a proven outage shows none, although one is possible [check]", async (t) => {
  const { run } = await runScorecard(t, `systems: [cassandra:QUORUM]\n${partition}`);
  const majority = run.cases[0]!.facts.sides!.find(({ position }) => position === "majority")!;
  t.true(majority.possibleOutage! >= 250_000);
  const scorecard = createRunScorecard(run.result);
  t.deepEqual(readColumn(scorecard, "Write outage, majority side"), ["None seen"]);
  t.deepEqual(scorecard.notes, ["The majority side was zones b and c."]);
});

test("a partition without a majority is not called too short for a failover [check]", async (t) => {
  const { type, directory } = createTestCli(t);
  for (const [groups, isShort] of [
    ["[b, c]", true],
    ["b, c", false],
  ] as const) {
    const text = partition.replace("[b, c]", groups).replace("30s", "5s").replace("34s", "9s");
    writeFileSync(
      join(directory, "a.yaml"),
      `systems: [postgres]\ntopology: { leader: a }\n${text}`,
    );
    const { out } = await type("compare", "a.yaml", "--seed=1", "--no-report");
    t.is(/before\s+a\s+failover/.test(out), isShort);
  }
});

test("a study names its only system as the file does", async (t) => {
  const { type, directory } = createTestCli(t);
  writeFileSync(join(directory, "a.yaml"), "systems: [postgres:off]\nduration: 1s");
  t.regex(
    (await type("run", "a.yaml", "--seeds=1..2", "--no-report", "--jobs=1")).out,
    /postgres:off/,
  );
});

test("the scorecard shows an anomaly that the isolation level allows [check]", async (t) => {
  const { run, rows, columns } = await runScorecard(
    t,
    `systems: [mysql]
workload: { rate: 50/s, requests: interactive-transaction, isolation: repeatable-read, keys: 4, items: 4 }
duration: 4s`,
  );
  t.is(run.code, 0);
  t.like(rows[0]!.cells[columns.indexOf("Consistency")], { tone: "bad", detail: "not guaranteed" });
});

test("the conclusion of a comparison states only the problems in its cells [check]", async (t) => {
  const flags = ["--systems", "mongodb:majority", "--seed", "3", "--no-report"];
  const scenarios = new URL("../../../scenarios/catalog/", import.meta.url);
  const { out } = await createTestCli(t)
    .with({ scenarios })
    .type("compare", "conditional-writes", ...flags);
  t.regex(out.replaceAll("\n", " "), /mongodb:majority had a write outage\. +database/);
});

test("a comparison that 0.5.0 saved still renders, with its findings [check]", (t) => {
  const file = new URL("../../test/released/0.5.0/comparison.json.gz", import.meta.url);
  const comparison = migrateComparison(JSON.parse(gunzipSync(readFileSync(file)).toString()));
  const scorecard = createScorecard(comparison);
  t.deepEqual(
    scorecard.rows.map(({ name }) => name),
    ["dynamodb (CP)", "cassandra:ONE (AP)", "mongodb:w:1 (neither CP nor AP)"],
  );
  t.regex(readColumn(scorecard, "Consistency").join(), /^Linearizable,[\d.]+ % of reads stale,/);
  t.regex(readColumn(scorecard, "Lost writes").join(), /^None,None seen,\d+ writes lost$/);
  t.regex(readColumn(scorecard, "Write outage, minority side")[0]!, /28\.9 s/);
  t.notRegex(
    renderComparison(comparison, "").replaceAll(/<script.*?<\/script>/gs, ""),
    /NaN|undefined/,
  );
});
