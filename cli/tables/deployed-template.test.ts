import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { parseTable, parseTables } from "../../aws/table-files/table-definition.ts";
import { createTestCli } from "../commands.test-helper.ts";

type Values = Record<string, string>;

const variable = (text: string): string => `\${${text}}`;
const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const createTable = (units: unknown, Condition?: string, TableName = "orders") => ({
  Type: "AWS::DynamoDB::Table",
  Condition,
  Properties: {
    TableName,
    KeySchema,
    ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: units },
  },
});
const createTemplate = (Resources: object, Default?: string): string =>
  JSON.stringify({
    Parameters: { Stage: { Type: "String", Default } },
    Conditions: {
      IsLive: { "Fn::Equals": [{ Ref: "Stage" }, "live"] },
      IsTest: { "Fn::Not": [{ Condition: "IsLive" }] },
    },
    Resources,
  });
const createService = (sources: string, sections: object = {}, name?: string): string =>
  JSON.stringify({
    ...sections,
    resources: { Resources: { Orders: createTable(variable(sources), undefined, name) } },
  });
const createModule = (units: string, declarations = ""): string => `${declarations}
resource "aws_dynamodb_table" "orders" {
  name = "orders"
  hash_key = "id"
  read_capacity = 5
  write_capacity = ${units}
}`;

const readUnits = (text: string, parameters?: Values, name?: string) =>
  parseTable(text, { parameters, name }).described.capacity.write;
const listMissing = (text: string): readonly string[] =>
  parseTable(text).described.noteDetails?.flatMap(({ missing }) => missing ?? []) ?? [];

const twins = { Live: createTable(9, "IsLive"), Test: createTable(2, "IsTest") };

test("only its logical ID selects a table whose condition is false", (t) => {
  const text = createTemplate(twins, "test");
  t.is(readUnits(text), 2);
  t.is(readUnits(text, {}, "orders"), 2);
  t.is(readUnits(text, {}, "Live"), 9);
  t.is(readUnits(text, { Stage: "live" }), 9);
  t.is(parseTables(text).length, 1);
  t.deepEqual(listMissing(text), []);
  for (const name of [undefined, "orders"]) {
    t.throws(() => parseTables(createTemplate({ Live: twins.Live }, "test"), { name }), {
      message: /does not create the table Live.*--parameter Stage=live,.*#Live$/,
    });
  }
});

test("an unresolved condition matters only if it chooses between definitions", (t) => {
  t.deepEqual(listMissing(createTemplate({ Live: twins.Live })), []);
  const named = createTable(5, undefined, { "Fn::If": ["IsLive", "one", "two"] } as never);
  t.deepEqual(listMissing(createTemplate({ named })), []);
  for (const resources of [twins, { Orders: createTable({ "Fn::If": ["IsLive", 9, 2] }) }])
    t.regex(String(listMissing(createTemplate(resources))), /"Stage"/);
});

test("a replica whose condition is false adds no Region", (t) => {
  const Properties = { TableName: { Ref: "Orders" }, Region: "eu-west-1" };
  const Replica = { Type: "Custom::DynamoDBReplica", Condition: "IsLive", Properties };
  const create = (stage?: string) => createTemplate({ Orders: createTable(5), Replica }, stage);
  t.is(parseTable(create("test")).described.regions, undefined);
  t.is(parseTable(create("live")).described.regions?.length, 2);
  t.regex(String(listMissing(create())), /"Stage"/);
});

test("a Serverless parameter comes from the flag, the stage, the default stage or the fallback", (t) => {
  for (const sections of [
    { params: { default: { wcu: 200 }, live: { wcu: 300 } } },
    { stages: { default: { params: { wcu: 200 } }, live: { params: { wcu: 300 } } } },
  ]) {
    const text = createService("param:wcu, 5", sections);
    t.is(readUnits(text), 200);
    t.is(readUnits(text, { stage: "live" }), 300);
    t.is(readUnits(text, { stage: "live", wcu: "7" }), 7);
    t.is(readUnits(createService("param:other, 5", sections)), 5);
    const provider = { stage: variable("param:target, 'live'") };
    t.is(readUnits(createService("param:wcu", { ...sections, provider })), 300);
  }
});

test("the fallback of a source that is not read leaves the value missing", (t) => {
  for (const [source, name, sections] of [
    ["ssm:/wcu", "ssm:/wcu", {}],
    ["file(a.yml):wcu", "file(a.yml):wcu", {}],
    ["param:wcu", "wcu", { params: variable("file(a.yml)") }],
    ["param:wcu", "wcu", { app: "shop" }],
    ["env:WCU", "WCU", { useDotenv: true }],
  ] as const) {
    const text = createService(`${source}, 5`, sections);
    t.deepEqual(listMissing(text), [`the value of ${source} (--parameter ${name}=VALUE)`]);
    t.is(readUnits(text, { [name]: "7" }), 7);
  }
  t.deepEqual(listMissing(createService("opt:wcu, 5", {}, variable("ssm:/name, 'orders'"))), []);
});

test("a plan is unknown until a missing value is supplied [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  writeFileSync(join(directory, "s.yml"), createService("ssm:/wcu, 20"));
  const command = "plan --table s.yml --writes 1 --max-throttled 1% --no-report --length 1min";
  const plan = (flags: string) => type(...`${command} ${flags}`.split(" "));
  for (const rate of [5, 500]) {
    const { out, code } = await plan(`--rate ${rate}/s`);
    t.regex(out, /^answer: Unknown\..*--parameter ssm:\/wcu=VALUE/);
    t.is(code, 2);
  }
  const supplied = await plan("--rate 5/s --parameter ssm:/wcu=20");
  t.regex(supplied.out, /run my-table .*--parameter ssm:\/wcu=20/);
  for (const flag of ["--parameter ssm:/wcu=50", "--wcu 50", "--on-demand"])
    t.regex((await plan(`--rate 5/s ${flag}`)).out, /^answer: Yes/);
});

test("a plugin that adds replicas gets a warning", (t) => {
  for (const plugin of ["dynamodb-global-table-plugin", "create-global-dynamodb-table"]) {
    const text = createService("5", { plugins: [`serverless-${plugin}`] });
    t.like(parseTable(text).described.noteDetails, [
      { subject: `serverless-${plugin}`, affectsAnswer: true },
    ]);
  }
});

test("Terraform's optional attributes get their defaults", (t) => {
  const object = "object({ name = optional(string), wcu = optional(number, 200) })";
  for (const [type, value, units, expected] of [
    [object, "{}", "try(var.t.wcu, 5)", 200],
    [object, "{ wcu = null }", 'lookup(var.t, "wcu", 5)', 200],
    [object, "{ wcu = 7 }", "var.t.name == null ? var.t.wcu : 5", 7],
    [`map(${object})`, "{ a = {} }", "try(var.t.a.wcu, 5)", 200],
    [`list(${object})`, "[{}]", "try(var.t[0].wcu, 5)", 200],
    [`object({ a = optional(${object}, {}) })`, "{}", "try(var.t.a.wcu, 5)", 200],
    [`object({ a = optional(${object}) })`, "{}", "try(var.t.a.wcu, 5)", 5],
  ] as const) {
    const declaration = `variable "t" {\ntype = ${type}\ndefault = ${value}\n}`;
    t.is(readUnits(createModule(units, declaration)), expected, `${type} ${value}`);
  }
});

test("a parameter sets the Terraform workspace", (t) => {
  const text = createModule('terraform.workspace == "live" ? 200 : 5');
  t.throws(() => readUnits(text), { message: /--parameter terraform\.workspace=NAME/ });
  t.is(readUnits(text, { "terraform.workspace": "live" }), 200);
  t.is(readUnits(text, { workspace: "test" }), 5);
  t.throws(() => readUnits(createModule("5"), { workspace: "a" }), { message: /no parameter/ });
});

test("the hints for a scenario file's table name only what works there [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const write = (name: string, text: string) => writeFileSync(join(directory, name), text);
  const run = (table: string, ...flags: string[]) => {
    write("f.yaml", `systems: [dynamodb]\ntable: ${table}\nworkload: {rate: 5/s}\nduration: 1s`);
    return type("run", "f.yaml", "--no-report", "--jobs", "1", ...flags);
  };
  const createSource = (units: string) => `variable "base" {}
resource "aws_dynamodb_table" "t" {
  name = "orders"
  hash_key = "id"
  read_capacity = 5
  write_capacity = ${units}
}`;
  for (const [name, text, hint] of [
    [
      "a.tf",
      createSource('terraform.workspace == "a" ? 1 : 2'),
      /--parameter terraform\.workspace=NAME/,
    ],
    ["a.tf", createSource("var.base"), /terraform\.tfvars next to this file or with --parameter/],
    [
      "a.json",
      createTemplate({ T: createTable({ Ref: "Stage" }) }),
      /with a default \(--parameter/,
    ],
    [
      "a.json",
      createTemplate({ T: createTable(5, "IsLive") }, "test"),
      /--parameter Stage=live.*as in a\.json#T/,
    ],
  ] as const) {
    write(name, text);
    const { err } = await run(name);
    t.regex(err, hint);
    t.notRegex(err, /--table/);
  }
  t.is((await run("a.json", "--parameter", "Stage=live")).code, 0);
  write("s.yml", createService("ssm:/wcu, 20"));
  const limit = "--max-throttled=0";
  const unresolved = await run("s.yml", limit);
  t.is(unresolved.code, 2);
  t.regex(unresolved.out, /ssm:\/wcu\s+\(--parameter\s+ssm:\/wcu=VALUE\)/);
  t.is((await run("s.yml", limit, "--parameter", "ssm:/wcu=20")).code, 0);
  write(
    "s.yml",
    JSON.stringify({ service: "shop", resources: { Resources: { T: createTable(20) } } }),
  );
  t.is((await run("s.yml", limit)).code, 0);
});
