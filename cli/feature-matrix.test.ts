/** Every feature of a scenario file under every entry point: it works, or is refused for a reason. */

import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { simulate } from "../scenarios/engine/testing/simulate.ts";
import { study } from "../scenarios/study/study.ts";
import { findScenario } from "./catalog/catalog.ts";
import { createTestCli } from "./commands.test-helper.ts";

/** Burst capacity serves the run, but the table cannot sustain it. The crash fails the limit. */
const table = { wcu: 2, rcu: 100, start: "in-service" };
const crash = { at: "1s", crash: "leader", for: "1s" };
const base = {
  systems: ["dynamodb"],
  table,
  workload: { rate: "10/s", writes: "100%", keys: 5 },
  faults: [crash],
  duration: "4s",
  expect: { maxOutage: "100ms" },
};

const ring = {
  systems: ["cassandra:ALL"],
  topology: { zones: { a: 2, b: 1, c: 1 } },
  table: undefined,
  faults: [{ ...crash, crash: "storage-b-1" }],
  expect: { holds: ["all-served"] },
};
const regions = {
  table: { ...table, rcu: 2, regions: ["us-east-1", "us-west-2"] },
  workload: { ...base.workload, writes: "30%" },
};

interface Feature {
  /** The keys that the file has with and without the feature. */
  readonly shared?: object;
  readonly keys?: object;
  readonly flags?: string;
  readonly refusals?: Readonly<Record<string, RegExp>>;
}

const onlyDynamoDb = /a plan models only dynamodb/;
const needsRun = /--workload/;

const features: Record<string, Feature> = {
  "several systems": { keys: { systems: ["dynamodb-partition", "dynamodb"] } },
  cases: { keys: { cases: [{ name: "sale", workload: { rate: "20/s" } }, { name: "today" }] } },
  phases: { keys: { phases: { quiet: { until: "2s" }, busy: { rate: "20/s" } } } },
  tenants: { keys: { tenants: { web: {}, batch: { rate: "5/s" } } } },
  randomFaults: { keys: { randomFaults: { intensity: 5, kinds: ["crash"] } } },
  "table file": { keys: { table: { file: "table.json", wcu: 1, start: "in-service" } } },
  "request log": {
    flags: "--workload log.csv",
    refusals: {
      sweep: needsRun,
      compare: needsRun,
      fuzz: needsRun,
      shrink: needsRun,
      film: needsRun,
    },
  },
  join: {
    shared: ring,
    keys: { faults: [{ at: "500ms", join: "storage-a-2" }, ...ring.faults] },
    refusals: { plan: onlyDynamoDb, advise: onlyDynamoDb },
  },
  "switch-region": {
    shared: regions,
    keys: { faults: [{ at: "500ms", "switch-region": "us-west-2" }, crash] },
  },
};

const commands = {
  run: "run f.yaml --seed 1 --no-shrink --no-report",
  "run --seeds": "run f.yaml --seeds 1..1 --no-shrink --out seeds",
  sweep: "sweep f.yaml --seeds 1..1 --no-shrink --jobs 1 --out sweep",
  compare: "compare f.yaml --seed 1 --jobs 1 --out compare",
  plan: "plan f.yaml --no-report",
  advise: "advise f.yaml",
  fuzz: "fuzz f.yaml --seeds 1..1 --no-shrink --jobs 1 --out fuzz --verbose",
  shrink: "shrink f.yaml --seed 1",
  trace: "trace f.yaml --seed 1 --until 3s",
  film: "film f.yaml --seed 1",
};

const tableFile = {
  Table: {
    TableName: "orders",
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    ProvisionedThroughput: { ReadCapacityUnits: 100, WriteCapacityUnits: 1 },
  },
};
const log = Array.from(
  { length: 80 },
  (_, index) => `${index / 20},PutItem,key-${index % 5},20000\n`,
);

function prepare(t: ExecutionContext, description: object, flags?: string) {
  const { type, directory } = createTestCli(t);
  const read = (path: string) => readFileSync(join(directory, path), "utf8");
  writeFileSync(join(directory, "f.yaml"), JSON.stringify(description));
  writeFileSync(join(directory, "table.json"), JSON.stringify(tableFile));
  writeFileSync(join(directory, "log.csv"), `time,operation,key,bytes\n${log.join("")}`);
  const run = async (line: string, more = flags) => {
    const { code, out, err } = await type(...`${line} ${more ?? ""}`.trim().split(" "));
    return { code, out, text: (err + out).replaceAll(/^took .*/gm, "") };
  };
  return { run, read, directory };
}

type Outputs = Record<string, Awaited<ReturnType<ReturnType<typeof prepare>["run"]>>>;

async function runCommands({ run }: ReturnType<typeof prepare>): Promise<Outputs> {
  const outputs: Outputs = {};
  for (const [name, line] of Object.entries(commands)) outputs[name] = await run(line);
  return outputs;
}

const outputsWithoutFeature = new Map<object | undefined, Outputs>();

test("at most eight combinations are refused", (t) => {
  t.true(Object.values(features).flatMap((it) => Object.keys(it.refusals ?? {})).length <= 8);
});

for (const [name, { shared, keys, flags, refusals = {} }] of Object.entries(features)) {
  test.serial(`no entry point ignores ${name} [slow]`, async (t) => {
    t.timeout(600_000);
    if (!outputsWithoutFeature.has(shared))
      outputsWithoutFeature.set(shared, await runCommands(prepare(t, { ...base, ...shared })));
    const file = prepare(t, { ...base, ...shared, ...keys }, flags);
    const outputs = await runCommands(file);
    for (const [command, { code, text }] of Object.entries(outputs)) {
      t.is(code === 254, command in refusals, `${command}: ${text.slice(0, 500)}`);
      if (command in refusals) t.regex(text, refusals[command]!);
      else t.false(text === outputsWithoutFeature.get(shared)![command]!.text, command);
    }

    // The entry points that repeat the run must have its events and its capacity answer.
    const result = JSON.parse(
      (await file.run("run f.yaml --seed 1 --no-shrink --json --out run")).out,
    );
    t.is(result.capacity?.isYes, name === "join" ? undefined : false);
    const repeated = {
      "run --seeds": () => file.read("seeds/results.jsonl"),
      sweep: () => file.read("sweep/results.jsonl"),
    };
    for (const [command, read] of Object.entries(repeated)) {
      if (command in refusals) continue;
      t.true(read().includes(result.fingerprint), command);
      t.is(/cannot sustain|cannot last/.test(outputs[command]!.text), name !== "join", command);
    }
    const replay = await file.run("replay run/config.json", "");
    t.true(replay.text.includes(result.fingerprint), replay.text);
    if (name !== "join") t.regex(outputs.plan!.out, /^answer: No\./m);
    if (flags !== undefined) return;
    for (const { fingerprint } of result.cases)
      t.true(file.read("compare/results.json").includes(fingerprint), "compare");
    t.is(/throttled.*It\s+costs/s.test(outputs.compare!.out), name !== "join", "compare");
    const scenarios = new URL("test/fixtures/", import.meta.url);
    const scenario = await findScenario({ scenarios, directory: file.directory }, "f.yaml");
    const simulated = simulate(scenario, { seed: 1 });
    t.is(simulated.fingerprint, result.fingerprint);
    t.is(simulated.capacity?.isYes, result.capacity?.isYes);
    const { outcome, points } = await study(scenario, { seeds: 1 });
    t.is(points.length, result.cases.length);
    t.is(/cannot sustain|cannot last/.test(outcome.label), name !== "join", outcome.label);
  });
}

test.serial("every command runs a file's vary or rejects it [slow]", async (t) => {
  const vary = { "workload.rate": ["11/s", "12/s"] };
  const outputs = await runCommands(prepare(t, { ...base, vary }));
  for (const [command, { code, text }] of Object.entries(outputs)) {
    const runsVary = /^(run|sweep)/.test(command);
    t.is(code === 254, !runsVary, command);
    t.regex(text, runsVary ? /12\/s/ : /does not run vary/, command);
  }
});
