import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { type ParseTableOptions, parseTable } from "../../aws/table-files/table-definition.ts";
import { createTestCli } from "../commands.test-helper.ts";

const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const createResource = (properties: object = {}) => ({
  Type: "AWS::DynamoDB::Table",
  Properties: { KeySchema, ...properties },
});
const createTemplate = (properties: object, sections: object = {}): string =>
  JSON.stringify({ ...sections, Resources: { T: createResource(properties) } });
const createService = (properties: object, custom: object = {}): string =>
  JSON.stringify({ custom, resources: { Resources: { T: createResource(properties) } } });
const range = <Item>(length: number, create: (at: number) => Item): Item[] =>
  Array.from({ length }, (_, at) => create(at));
const nest = (levels: number, wrap: (inner: unknown, at: number) => unknown, start: unknown) =>
  range(levels, (at) => at).reduce(wrap, start);
/** Opens a variable. */
const open = "${";

const staged = `Parameters:
  Stage: { Type: String, AllowedValues: [test, live] }
Mappings:
  Sizes: { test: { Units: 2 }, live: { Units: 60 } }
Resources:
  Notes:
    Type: AWS::DynamoDB::Table
    Properties:
      KeySchema: [{ AttributeName: id, KeyType: HASH }]
      ProvisionedThroughput:
        ReadCapacityUnits: !FindInMap [Sizes, !Ref Stage, Units]
        WriteCapacityUnits: !FindInMap [Sizes, !Ref Stage, Units]
`;

function createCli(t: ExecutionContext, files: Readonly<Record<string, string>>) {
  const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
  const { directory, type } = createTestCli(t).with({ scenarios });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return (line: string) => type(...line.split(" "));
}

test("--parameter and capacity flags supply what a template leaves open", async (t) => {
  const run = createCli(t, { "t.yaml": staged });
  const plan = (flags: string) => run(`plan --table t.yaml --rate 9/s:1min --no-report ${flags}`);
  const { out } = await plan("--parameter Stage=live");
  t.regex(out, /60 RCU and 60 WCU[\s\S]*run my-table .*--table t\.yaml --parameter Stage=live/);
  t.regex((await plan("--wcu 50 --rcu 40")).out, /40 RCU and 50 WCU/);
  t.regex((await plan("--on-demand")).out, /^answer: Yes\..* on-demand mode/);
  for (const [flags, message] of [
    ["--wcu 50", /invalid ReadCapacityUnits.*--parameter/],
    ["--parameter stage=live", /no parameter "stage": did you mean Stage\?/],
    ["--parameter Stage=prod", /expected test or live/],
    ["--parameter Stage", /expected NAME=VALUE/],
  ] as const) {
    const { code, err } = await plan(flags);
    t.is(code, 254);
    t.regex(err, message);
  }
  t.regex((await run("plan --parameter Stage=live")).err, /requires --table/);
});

test("a stored run keeps its parameters [slow]", async (t) => {
  const run = createCli(t, { "t.yaml": staged });
  await run("run my-table --seed 1 --table t.yaml --parameter Stage=test --rate 9/s:2s --out r");
  t.is((await run("replay r")).code, 0);
  t.regex((await run("advise r")).out, /quorate plan --table t\.yaml --parameter Stage=test/);
});

test("parameters set the options, parameters and environment of serverless.yml", (t) => {
  const sources = ["sls:stage", "opt:team, 'x'", "param:app", "env:KIND"];
  const text = createService({ TableName: sources.map((each) => `${open}${each}}`).join("-") });
  const parameters = { stage: "live", team: "a", app: "b", KIND: "c" };
  t.is(parseTable(text, { parameters }).described.name, "live-a-b-c");
  t.throws(() => parseTable(text, { parameters: { zone: "x" } }), { message: /no parameter/ });
});

test("parameters set Terraform variables, and override .tfvars files [slow]", (t) => {
  const text = `variable "units" { type = number }
variable "big" { default = true }
resource "aws_dynamodb_table" "t" {
  name = "notes"
  hash_key = "id"
  read_capacity = var.units + 1
  write_capacity = var.big ? 100 : 5
}`;
  const read = (options: ParseTableOptions) => parseTable(text, options).described.capacity;
  const readModuleFiles = () => ({ "terraform.tfvars": "units = 1" });
  t.like(read({ readModuleFiles, parameters: { units: "7", big: "false" } }), {
    read: 8,
    write: 5,
  });
  t.like(read({ load: { rcu: "3" } }), { read: 3, write: 100 });
  t.throws(() => read({ parameters: { units: "many" } }), { message: /expected a number/ });
});

test("a logical ID that is too short for a name is accepted", (t) => {
  t.is(parseTable(createTemplate({}), { name: "T" }).described.name, "T-table");
});

test("YAML merges and aliases are read, and a repeated key is rejected", (t) => {
  const text = `x: &keys { KeySchema: ${JSON.stringify(KeySchema)} }\n<<: *keys\nTableName: notes\n`;
  t.is(parseTable(text).described.partitionKey, "id");
  t.throws(() => parseTable(`${staged}Mappings: {}`), {
    message: /the key "Mappings" appears twice at line 13/,
  });
});

const chain = (length: number, first: unknown, next: (previous: string) => unknown) =>
  Object.fromEntries(range(length, (at) => [`a${at}`, at === 0 ? first : next(`a${at - 1}`)]));
const yamlChain = (value: (alias: string) => string): string =>
  ["a0: &a0 {x: 1}", ...range(30, (at) => `a${at + 1}: &a${at + 1} ${value(`*a${at}`)}`)].join(
    "\n",
  );
const manyTables = Object.fromEntries(range(2_001, (at) => [`Table${at}`, createResource()]));

const excessiveFiles: Readonly<Record<string, readonly [create: () => string, message: RegExp]>> = {
  "serverless variables that multiply": [
    () =>
      createService(
        { TableName: `${open}self:custom.a9}` },
        chain(10, "xx", (name) => `${open}self:custom.${name}}`.repeat(8)),
      ),
    /more than 1,000,000/,
  ],
  "8,000 nested joins": [
    () =>
      createTemplate({ TableName: 0 }).replace(
        ":0",
        `:${'{"Fn::Join":["",['.repeat(8_000)}"a"${"]]}".repeat(8_000)}`,
      ),
    /nested more than 200/,
  ],
  "deeply nested YAML": [() => `${staged}x: ${"[".repeat(50_000)}`, /nested more than 200/],
  "substitutions that multiply": [
    () =>
      createTemplate({
        TableName: nest(12, (a) => ({ "Fn::Sub": [`${open}a}`.repeat(9), { a }] }), "x"),
      }),
    /more than 1,000,000/,
  ],
  "a long chain of conditions": [
    () =>
      createTemplate(
        { TableName: { "Fn::If": ["a8999", "one", "two"] } },
        { Conditions: chain(9_000, true, (Condition) => ({ Condition })) },
      ),
    /nested in more than 400/,
  ],
  "circular conditions": [
    () =>
      createTemplate(
        { TableName: { "Fn::If": ["a", "one", "two"] } },
        { Conditions: { a: { Condition: "b" }, b: { "Fn::Not": [{ Condition: "a" }] } } },
      ),
    /the definition of the condition "a" is circular/,
  ],
  "a misspelled condition": [
    () =>
      createTemplate(
        { TableName: { "Fn::If": ["IsProf", "one", "two"] } },
        { Conditions: { IsProd: true } },
      ),
    /unknown condition "IsProf": did you mean IsProd\?/,
  ],
  "circular serverless variables": [
    () =>
      createService(
        { TableName: `${open}self:custom.a}` },
        { a: `x${open}self:custom.b}`, b: `${open}self:custom.a}` },
      ),
    /the definition of .*self:custom\.a.* is circular/,
  ],
  "nested loops": [
    () =>
      JSON.stringify({
        Resources: nest(
          9,
          (body, at) => ({ "Fn::ForEach::L": [`v${at}`, range(9, String), body] }),
          {},
        ),
      }),
    /1,000,000 steps/,
  ],
  "aliases that multiply": [() => yamlChain((alias) => `[${alias}, ${alias}]`), /aliases expanded/],
  "merges that multiply": [() => yamlChain((alias) => `{<<: [${alias}, ${alias}]}`), /aliases exp/],
  "an alias inside its anchor": [() => `${staged}x: &a [*a]`, /nested more than 200/],
  "too many aliases": [() => `a: &a 1\nb: [${"*a,".repeat(5_000)}]`, /5,000 YAML anchors/],
  "too much YAML": [() => `${staged}#${"x".repeat(2_000_000)}`, /2,000,000 characters/],
  "too many tables": [() => JSON.stringify({ Resources: manyTables }), /more than 2,000/],
  "too many tables in a plan": [
    () => {
      const resources = range(2_001, (name) => ({ type: "aws_dynamodb_table", name }));
      return JSON.stringify({ planned_values: { root_module: { resources } } });
    },
    /more than 2,000/,
  ],
  "too many indexes": [
    () => JSON.stringify({ KeySchema, GlobalSecondaryIndexes: range(1_001, () => ({})) }),
    /list of more than 1,000/,
  ],
};

for (const [name, [create, message]] of Object.entries(excessiveFiles)) {
  test(`a table file with ${name} is rejected [slow]`, async (t) => {
    const { code, err } = await createCli(t, { file: create() })("plan --table file");
    t.is(code, 254);
    t.regex(err, message);
  });
}

test("advise takes --workload, and durations can have whole words", async (t) => {
  const rows = range(3, (day) => `2026-01-0${day + 1}T00:00:00Z,864000`);
  const run = createCli(t, { "d.csv": ["Label,ConsumedWriteCapacityUnits", ...rows].join("\n") });
  t.deepEqual(await run("advise --workload d.csv"), await run("advise d.csv"));
  t.regex((await run("advise d.csv --workload d.csv")).err, /expected one workload/);
  t.regex((await run("plan --rate 1/s --length 1day --no-report")).out, /86,400 requests/);
  t.regex((await run("plan --rate 1/s --length 7days --no-report")).out, /604,800 requests/);
});

test("suggested flags are quoted, and a long name leaves the columns aligned", async (t) => {
  const index = { IndexName: "by-key", KeySchema: [{ AttributeName: "a;b c", KeyType: "HASH" }] };
  const TableName = "a-name-of-25-characters-x";
  const run = createCli(t, {
    "t.json": createTemplate({ TableName, GlobalSecondaryIndexes: [index] }),
  });
  const flags = "--table t.json --writes 1 --keys 1M --no-report";
  t.regex((await run(`plan ${flags} --rate 3500/s:1h`)).out, /\(--attributes 'a;b c=3'\)/);
  const { out } = await run(`plan ${flags} --rate 30000/s:2h`);
  t.regex(out, new RegExp(`throttles +partitions\\ntable ${TableName}\\sWCU .* \\d+ to \\d+\\n`));
});

test("a quoted value that continues at its key's indentation gets a hint", (t) => {
  const text =
    'Parameters:\n  Network:\n    Description: "one\n    two"\nResources:\n  T:\n    Type: AWS::DynamoDB::Table\n';
  t.throws(() => parseTable(text, { from: "a.yaml" }), { message: /indent that line more/ });
});
