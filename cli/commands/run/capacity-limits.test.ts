import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { describeOutcome } from "../../../properties/outcome/outcome.ts";
import type { RunResult } from "../../../properties/results/run-result.ts";
import { addCapacity } from "../../../scenarios/engine/runner/evaluate/run-limits.ts";
import { createTestCli } from "../../commands.test-helper.ts";

const workload = (rate: number) =>
  `workload: { rate: ${rate}/s, writes: 100%, keys: 50 }\nduration: 2s\n`;

/** The parameter `Open` has no value, so the property that refers to it is unresolved. */
const createTemplate = (properties: string) => `
Parameters: { Open: { Type: "AWS::SSM::Parameter::Value<String>", Default: /open } }
Resources:
  T:
    Type: AWS::DynamoDB::Table
    Properties:
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      AttributeDefinitions: [{ AttributeName: id, AttributeType: S }]
      BillingMode: PAY_PER_REQUEST
      ${properties}`;

const files = {
  "sale.yaml": `systems: [dynamodb]\ntable: { wcu: 50, rcu: 10 }\n${workload(55)}`,
  "small-gsi.yaml": `systems: dynamodb
table: { wcu: 100, rcu: 10, indexes: [{ name: by-day, partitionKey: day, wcu: 10 }] }
${workload(30)}`,
  "seeded.yaml": `systems: dynamodb\nseed: 5\ntable: { wcu: 50 }\n${workload(10)}`,
  "cases.yaml": `systems: dynamodb\ntable: { wcu: 50 }\n${workload(10)}
cases: [{ name: today }, { name: sale, workload: { rate: 55/s } }]`,
  "class.yaml": createTemplate("TableClass: !Ref Open"),
  "open-cost.yaml": `systems: dynamodb\ntable: class.yaml\n${workload(10)}`,
};

function setUp(t: ExecutionContext) {
  const { directory, type } = createTestCli(t).with({
    scenarios: new URL("../../../scenarios/catalog/", import.meta.url),
  });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  async function run(line: string) {
    const { out, ...rest } = await type(...line.replace("npx quorate ", "").split(" "));
    return { ...rest, out: out.replaceAll("\u00a0", " ") };
  }
  async function json<Result = RunResult>(line: string) {
    const { code, out, err } = await run(`${line} --json --no-report`);
    t.not(out, "", err);
    return { code, ...(JSON.parse(out) as Result) };
  }
  const read = (name: string) =>
    readFileSync(join(directory, name), "utf8").replaceAll("\u00a0", " ");
  return { directory, run, json, read };
}

const listVerdicts = ({ limits = [] }: RunResult) => limits.map(({ verdict }) => verdict).join();

for (const [line, code, verdict, limits] of [
  ["sale.yaml --max-throttled 1%", 1, "broken", "broken"],
  ["sale.yaml --max-throttled 10%", 0, "holds", "holds"],
  ["sale.yaml --max-throttled 10% --max-cost 20", 1, "broken", "holds,broken"],
  ["sale.yaml --max-cost 100", 0, "holds", "holds"],
  ["sale.yaml --max-events 300 --max-throttled 1%", 1, "broken", "broken"],
  ["sale.yaml --max-events 300 --max-throttled 10%", 2, "unknown", "holds"],
  ["small-gsi.yaml --max-throttled 0%", 1, "broken", "broken"],
  ["cases.yaml --max-throttled 1%", 1, "broken", "holds,broken"],
  ["open-cost.yaml --max-throttled 1%", 0, "holds", "holds"],
  ["open-cost.yaml --max-throttled 1% --max-cost 900", 2, "unknown", "holds,unknown"],
] as const) {
  test(`the verdict gives the exit code, also of the replay command: ${line} [check]`, async (t) => {
    const { json } = setUp(t);
    const result = await json(`run ${line} --seed 1`);
    t.like(result, { code, verdict });
    t.is(listVerdicts(result), limits);
    t.is(result.capacity?.missesTargets, code === 1);
    t.deepEqual(await json(result.replay), result);
  });
}

for (const line of ["sale.yaml", "my-table --wcu 5 --rate 50/s --duration 2s"]) {
  test(`an exceeded limit changes neither the cases nor the outcome: ${line} [check]`, async (t) => {
    const { json } = setUp(t);
    const plain = await json(`run ${line} --seed 1`);
    const limited = await json(`run ${line} --seed 1 --max-throttled 1%`);
    t.deepEqual([plain.verdict, plain.limits, limited.verdict], ["holds", undefined, "broken"]);
    // A case's capacity answer says whether it misses the limits.
    const omitAnswer = ({ capacity: _, ...rest }: { capacity?: unknown }) => rest;
    t.deepEqual(limited.cases.map(omitAnswer), plain.cases.map(omitAnswer));
    t.deepEqual(describeOutcome(limited), describeOutcome(plain));
    t.is(describeOutcome({ ...limited, isNondeterministic: true }).label, "Not deterministic");
  });
}

test("the terminal and the page have a row for each limit, and the stored run replays [slow]", async (t) => {
  const { run, read } = setUp(t);
  const { out } = await run("run sale.yaml --seed 1 --max-throttled 1% --max-cost 30 --out out");
  t.regex(out, /✖ requests throttled \(--max-throttled\) +at most 1 % +9\.08 % in 1 day +failed/);
  t.regex(out, /monthly cost \(--max-cost\) +at most \$30\.00 +\$24\.67 +met/);
  t.regex(out, /^verdict: broken — "requests throttled at most 1 % \(--max-throttled\)" fails/m);
  const page = read("out/report.html");
  t.regex(page, /class="result broken"/);
  t.regex(page, /1 failed unexpectedly/);
  t.regex(page, /<tr class="check off broken">.*\n<td><b>requests throttled at most 1 %/);
  t.regex(page, /<b>monthly cost at most \$30\.00/);
  t.regex(page, /id="replay">[^<]*--max-throttled 1% --max-cost 30</);
  t.is(JSON.parse(read("out/results.json")).verdict, "broken");
  t.regex((await run("replay out")).out, /recorded verdict +broken.*^identical/ms);
});

test("an unknown limit says what is missing", async (t) => {
  const { out } = await setUp(t).run("run open-cost.yaml --seed 1 --max-cost 900 --no-report");
  t.regex(out, /\? monthly cost \(--max-cost\) .* unknown/);
  t.regex(out, /^verdict: unknown — .*--max-cost.*the plan leaves out the value of .*Open/m);
});

test("limits that have no capacity answer are unknown", async (t) => {
  const { capacity: _, ...run } = await setUp(t).json("run seeded.yaml");
  const result = addCapacity(run, [undefined], { seed: 5, targets: { maxCost: 1 } });
  t.deepEqual([run.verdict, result.verdict], ["holds", "unknown"]);
  t.regex(result.limits![0]!.reason, /no capacity answer/);
});

test("a cost that rounds to its limit does not look met", async (t) => {
  const { json } = setUp(t);
  const line = "run sale.yaml --seed 1 --max-throttled 10%";
  const cost = (await json(line)).capacity!.monthlyCost!;
  const { limits } = await json(`${line} --max-cost ${cost - 1e-6}`);
  t.like(limits![1], { verdict: "broken", limit: { measured: "just over $24.67" } });
});

for (const [line, code, verdict] of [
  ["sale.yaml small-gsi.yaml --seed 1 --max-throttled 10%", 1, "broken"],
  ["sale.yaml open-cost.yaml --seed 1 --max-cost 900", 2, "unknown"],
  ["sale.yaml small-gsi.yaml --seed 1 --max-throttled 90%", 0, "holds"],
] as const) {
  test(`the verdict of an overview counts the limits: ${line} [check]`, async (t) => {
    t.like(await setUp(t).json(`run ${line}`), {
      code,
      verdict,
      replay: `npx quorate run ${line}`,
    });
  });
}

test("an overview of files with different seeds repeats the limits for each", async (t) => {
  const { replay } = await setUp(t).json("run seeded.yaml sale.yaml --max-throttled 1%");
  t.regex(replay, /^[^;]* --seed 5 --max-throttled 1%; [^;]* --max-throttled 1%$/);
});

test("several seeds reject the limits", async (t) => {
  const { code, err } = await setUp(t).run("run sale.yaml --seeds 2 --max-throttled 1%");
  t.is(code, 254);
  t.regex(err, /--max-throttled.*--seeds/s);
});
