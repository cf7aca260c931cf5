/** The five topics accept the same flags and commands as any other scenario file. */

import test, { type ExecutionContext } from "ava";
import { getCaseLabel } from "../../../properties/results/lead.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import type { StudyPoint } from "../../../properties/results/study-result.ts";
import { portScenario } from "../../../scenarios/comparison/port-scenario.ts";
import { listColumns } from "../../../scenarios/fault-matrix/columns.ts";
import { planMatrix } from "../../../scenarios/fault-matrix/matrix-plan.ts";
import { parseScenario } from "../../../scenarios/scenario-file/scenario-file.ts";
import { readCatalogText } from "../../catalog/catalog-files.ts";
import { collapseSpaces, createCatalogCli } from "./stored-run.test-helper.ts";

const noCapacity = /^quorate: hot-partition-throttling uses table features .*capacity/;

for (const [name, variation, cases, rejection] of [
  ["leader-election", "leaderLease=2s,3s", 3],
  ["quorum-writes", "leaderLease=1s,2s", 5],
  ["cp-vs-ap", "workload.rate=2/s,3/s", 3],
  ["gsi-lag", "workload.keys=10,20", 3],
  ["hot-partition-throttling", "workload.shards=1,50", 1, noCapacity],
] as const) {
  test.serial(`${name} works with --system, compare and --vary [check]`, async (t) => {
    const { type } = createCatalogCli(t);
    const run = (line: string) => type(...`${line} --seed 1 --no-report --jobs 1`.split(" "));
    for (const line of [
      `run ${name} --system mongodb`,
      `compare ${name} --systems cassandra:ONE`,
    ]) {
      const { code, out, err } = await run(line);
      t.is(code, rejection ? 254 : 0, line + err);
      t.regex(rejection ? err : out, rejection ?? /^verdict: holds/m);
    }
    const { code, out, err } = await run(`run ${name} --vary ${variation} --json`);
    t.is(code, 0, err);
    t.is(JSON.parse(out).points.length, 2 * cases);
  });
}

test.serial("a case without throttling says so beside one with throttling", async (t) => {
  const line = "run hot-partition-throttling --duration 3s --seed 1 --no-report --jobs 1";
  const { out } = await createCatalogCli(t).type(...line.split(" "));
  t.regex(out, /^ +key in 50 shards +none$/m);
});

test.serial("a study of the hot key's shards concludes about throttling [check]", async (t) => {
  const line =
    "run hot-partition-throttling --vary workload.shards=1,4 --seed 1 --no-report --jobs 1";
  const { out } = await createCatalogCli(t).type(...line.split(" "));
  t.regex(out, /^ {2}note +Attempts throttled was \d+(\.\d)? % .* and none at 4/m);
});

function createTopicCli(t: ExecutionContext, files: Record<string, string> = {}) {
  const { type } = createCatalogCli(t, files);
  return async (line: string) => {
    const { code, out, err } = await type(...`${line} --seed 1 --no-report --jobs 1`.split(" "));
    t.true(code <= 1, line + err);
    return out;
  };
}

const readTopic = async (name: string): Promise<string> =>
  (await readCatalogText(
    { scenarios: new URL("../../../scenarios/catalog/", import.meta.url) },
    name,
  ))!;

const listLabels = (run: RunResult) => run.cases.map((each) => getCaseLabel(run, each));

test.serial(
  "a varied value that replaces the cases' own has one row, also in a copy [check]",
  async (t) => {
    const name = "hot-partition-throttling";
    const run = createTopicCli(t, { "copy.yaml": await readTopic(name) });
    for (const scenario of [name, "copy.yaml"]) {
      const out = await run(`run ${scenario} --vary workload.shards=2,4`);
      t.deepEqual(out.match(/^. \S.* {2}none/gm)?.map(collapseSpaces), [" 2 none", " 4 none"]);
      t.regex(
        out,
        /^outcome: . Attempts throttled did not change with workload.shards: it was none/m,
      );
      const { points } = JSON.parse(await run(`run ${scenario} --vary table.wcu=3000,4000 --json`));
      t.is(points.length, 4);
    }
  },
);

test.serial("a chosen metric that did not occur is 0, unless the table lacks it", async (t) => {
  const file = "systems: [dynamodb]\nduration: 1s\nmetrics: [throttledShare, throttledByGsi]";
  const run = createTopicCli(t, { "a.yaml": file });
  const { cases } = JSON.parse(await run("run a.yaml --json"));
  t.like(cases[0].measures, { throttledShare: { value: 0 }, throttledByGsi: undefined });
});

for (const [line, labels, outcome] of [
  [
    "leader-election --set leaderLease=4s",
    ["leader crash", "follower crash", "follower cut off"],
    /^a leader's crash left/,
  ],
  ["leader-election --set leaderLease=3s", ["leader crash", "follower crash", "follower cut off"]],
  ["leader-election --faults none", ["dynamodb:strong"]],
  ["leader-election --set faults=[]", ["dynamodb:strong"]],
  ["quorum-writes --faults none", ["W=2", "W=3", "W=1"]],
  ["quorum-writes --set writeQuorum=2", ["one down", "two down", "failover"]],
  ["quorum-writes --set settings.writeQuorum=2", ["one down", "two down", "failover"]],
  ["cp-vs-ap --set workload.rate=2/s", ["DynamoDB", "Dynamo R1W1", "Cassandra ONE"]],
  ["gsi-lag --faults none", ["setup of healthy GSI", "underprovisioned GSI"]],
  ["gsi-lag --set gsiDelayP99=90ms", ["healthy GSI", "GSI leader crash", "GSI with 10 WCU"]],
  ["hot-partition-throttling --shards 4", ["dynamodb"]],
  ["hot-partition-throttling --set workload.shards=4", ["dynamodb"]],
] as const) {
  test.serial(
    `${line} runs each distinct case once, with a true label and outcome [check]`,
    async (t) => {
      const run = createTopicCli(t);
      const result: RunResult = JSON.parse(await run(`run ${line} --json`));
      t.deepEqual(listLabels(result), [...labels]);
      t.is(new Set(result.cases.map(({ fingerprint }) => fingerprint)).size, labels.length);
      if (outcome) t.regex(result.subject!.clauses[0]!, outcome);
      else t.is(result.subject, undefined);
      t.is(result.verdict, "holds");
    },
  );
}

test.serial("cases that differ only in their faults share a baseline [check]", async (t) => {
  const run = createTopicCli(t);
  const out = collapseSpaces(await run("run leader-election --baseline"));
  t.deepEqual(out.match(/\S+, no faults/g), ["dynamodb:strong, no faults"]);
  t.is(out.match(/With its faults/g)!.length, 3);
  const { points } = JSON.parse(await run("run gsi-lag --baseline --vary leaderLease=2s --json"));
  t.deepEqual(
    points.map(({ withoutFaults }: StudyPoint) => withoutFaults),
    [1, undefined, 1, 4, undefined],
  );
});

test.serial("a fault matrix labels its columns with the values of controls", async (t) => {
  const name = "hot-partition-throttling";
  const content = { name, text: await readTopic(name), tables: [] };
  const { columns } = await listColumns(content, { shards: "5" });
  t.like(columns, [
    { name: "one hot key" },
    { name: "key in 5 shards", description: { workload: { shards: 5 } } },
  ]);
});

for (const [name, columns] of [
  ["leader-election", ["dynamodb:strong"]],
  ["quorum-writes", ["W=2", "W=3", "W=1"]],
  ["cp-vs-ap", ["DynamoDB", "Dynamo R1W1", "Cassandra ONE"]],
  ["gsi-lag", ["setup of healthy GSI", "underprovisioned GSI"]],
  ["hot-partition-throttling", ["one hot key", "key in 50 shards"]],
] as const) {
  test.serial(`the fault matrix of ${name} has each distinct column once [check]`, async (t) => {
    const content = { name, text: await readTopic(name), tables: [] };
    const { cells } = await planMatrix(content, { faults: "each", changes: {}, vary: {} });
    t.deepEqual([...new Set(cells.map(({ column }) => column))], [...columns]);
  });
}

test.serial(
  "compare sends the workload of the compared case to every database [check]",
  async (t) => {
    const file = (keys: string) => `systems: [dynamodb]
workload: { rate: 5/s }
duration: 2s
cases: [{ name: slow }, { name: fast, workload: { rate: 100/s } }]
${keys}`;
    const run = createTopicCli(t, {
      "headline.yaml": file("headline: fast\ndemonstration: true"),
      "compared.yaml": file("demonstration: { compared: fast }"),
    });
    for (const name of ["headline.yaml", "compared.yaml"]) {
      const { systems } = JSON.parse(await run(`compare ${name} --systems dynamodb,dynamo --json`));
      const { cases } = JSON.parse(await run(`run ${name} --system dynamo --json`));
      t.true(systems.dynamo.facts.requests.total > 150, name);
      t.true(cases[0].measures.requests.value > 150, name);
    }
  },
);

test.serial(
  "compare sends the rate that it reports, without the AWS SDK's connection limit [check]",
  async (t) => {
    const line = "compare leader-election --systems dynamodb,mongodb:majority --seed 12 --json";
    const { out } = await createCatalogCli(t).type(...`${line} --no-report --jobs 1`.split(" "));
    const { notes, requests, loadEnds, systems } = JSON.parse(out);
    const rate = Number(/the rate is (\d+)\/s/.exec(notes[0])![1]);
    t.true(Math.abs(requests.count / (loadEnds / 1e6) / rate - 1) < 0.2, `${requests.count}`);
    t.notRegex(JSON.stringify(systems["mongodb:majority"]), /maxConnections":"50/);
  },
);

test.serial("a topic on another database keeps only a connection limit of its own", async (t) => {
  const text = await readTopic("leader-election");
  const port = async (file: string) => {
    const { client, cases } = await portScenario(await parseScenario(file), "mongodb");
    return { ...client, ...cases[0]!.client }.maxConnections;
  };
  t.is(await port(text), undefined);
  t.is(await port(`${text}\nclient: { maxConnections: 40 }`), 40);
});

test.serial("the worst run of a study is the one with the most throttling [check]", async (t) => {
  const line = "run hot-partition-throttling --vary workload.itemBytes=50KB,100KB --seeds 1..3";
  const { out } = await createCatalogCli(t).type(...`${line} --no-report --jobs 1`.split(" "));
  t.regex(out, /^worst seed: .* --seed 3 --set workload.itemBytes=100KB$/m);
});

test.serial("a shared read level is an error only if no case uses it", async (t) => {
  const text = (await readTopic("cp-vs-ap")).replace("keys: 10", "keys: 10, reads: eventual");
  const notes: string[] = [];
  await parseScenario(text, { onNote: (note) => notes.push(note) });
  t.regex(notes.join(), /reads has no effect on cassandra:ONE/);
  const file = "workload: { reads: eventual }\ncases: [{ name: a, system: cassandra:ONE }]";
  await t.throwsAsync(parseScenario(file), { message: /reads has no effect on cassandra:ONE/ });
});
