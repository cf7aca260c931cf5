import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import { parseTable } from "../../aws/table-files/table-definition.ts";
import { formatPlanAnswer } from "../../properties/capacity/capacity-answer.ts";
import { type CapacityTargets, getAnswerWord } from "../../properties/results/capacity-result.ts";
import { planCapacity } from "../../scenarios/capacity/plan/plan.ts";
import { createTestCli } from "../commands.test-helper.ts";

type Values = Record<string, string>;

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
const variable = (text: string): string => `\${${text}}`;
const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const units = (WriteCapacityUnits: unknown = 50, ReadCapacityUnits: unknown = 50) => ({
  ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits },
});
const onDemand = { BillingMode: "PAY_PER_REQUEST", ProvisionedThroughput: undefined };
const unread = variable("ssm:/value, 50");
const open = { Ref: "Open" };

const createService = (properties: object, service: object = {}, sections: object = {}): string => {
  const Properties = { TableName: "orders", KeySchema, ...units(), ...properties };
  const Resources = { Orders: { Type: "AWS::DynamoDB::Table", Properties } };
  return JSON.stringify({ ...service, resources: { Resources, ...sections } });
};

const withIndex = (fields: object) => ({
  GlobalSecondaryIndexes: [
    {
      IndexName: "byState",
      KeySchema: [{ AttributeName: "state", KeyType: "HASH" }],
      Projection: { ProjectionType: "ALL" },
      ...units(),
      ...fields,
    },
  ],
});

const defineTable = (body: string) => `resource "aws_dynamodb_table" "orders" {\n${body}\n}\n`;
const settings = 'name = "orders"\nhash_key = "id"\nread_capacity = 50\nwrite_capacity = 50';

function answer(text: string, flags: Values = {}, targets: CapacityTargets = {}) {
  const load = { rate: "5/s", length: "10s", writes: "0.5", ...flags };
  return formatPlanAnswer(planCapacity({ table: parseTable(text).described, load }), targets);
}

const decide = (...inputs: Parameters<typeof answer>) => getAnswerWord(answer(...inputs));

test("the flag of a setting supplies its unresolved value, and another flag does not", (t) => {
  for (const [properties, flags] of [
    [units(unread), { wcu: "50" }],
    [units(50, unread), { rcu: "50" }],
    [units(unread, unread), { wcu: "50", rcu: "50" }],
    [withIndex(units(unread)), { indexWcu: "50" }],
    [withIndex(units(50, unread)), { indexRcu: "byState=50" }],
    [withIndex({ Projection: { ProjectionType: open } }), { projection: "all" }],
    [{ WarmThroughput: { WriteUnitsPerSecond: variable("ssm:/a, 5000") } }, { warmWcu: "5000" }],
  ] as const) {
    const [text, label] = [createService(properties), JSON.stringify(flags)];
    t.is(decide(text, { pitr: "on" }), "Unknown", label);
    t.is(decide(text, flags), "Yes", label);
  }
  t.is(decide(createService(units(unread, unread)), { wcu: "50" }), "Unknown");
});

test("a flag needs to name only the GSIs whose capacity is unresolved", (t) => {
  const GlobalSecondaryIndexes = [units(unread), { IndexName: "other" }].flatMap(
    (fields) => withIndex(fields).GlobalSecondaryIndexes,
  );
  const text = createService({ GlobalSecondaryIndexes });
  t.is(decide(text, { indexWcu: "byState=50" }), "Yes");
  t.is(decide(text, { indexWcu: "other=50" }), "Unknown");
});

test("a value that changes only the cost makes only a cost target unknown", (t) => {
  for (const [properties, flags] of [
    [{ TableClass: open }, { tableClass: "standard" }],
    [{ PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: open } }, { pitr: "off" }],
    [{ TimeToLiveSpecification: { AttributeName: "expires", Enabled: open } }, undefined],
  ] as const) {
    const text = createService(properties);
    t.regex(answer(text).sentence, /^Yes\..*The actual cost depends on the value of .*Open/);
    for (const maxCost of [1, 1_000]) t.is(decide(text, {}, { maxCost }), "Unknown");
    t.is(decide(text, { rate: "5000/s" }, { maxCost: 1_000, maxThrottled: 0 }), "No");
    if (flags) t.is(decide(text, flags, { maxCost: 1_000 }), "Yes");
  }
  const text = createService(units(50, unread));
  t.is(decide(text, { writes: "1" }), "Yes");
  t.is(decide(text, { writes: "1" }, { maxCost: 1_000 }), "Unknown");
});

test("an unresolved stream matters only if its consumer would fall behind", (t) => {
  const text = createService({ ...onDemand, StreamSpecification: open });
  t.is(decide(text, {}, { maxCost: 1_000 }), "Yes");
  const changes = { consumerProcessingTime: "20s" };
  const load = { rate: "500/s", writes: "1" };
  const plan = planCapacity({ table: parseTable(text).described, load, settings: changes });
  t.regex(formatPlanAnswer(plan).sentence, /^Unknown\. Whether the stream's consumers keep up/);
  t.is(plan.isTableUnresolved, undefined);
});

test("a plugin makes the answer unknown only for a table that it can change", (t) => {
  const plugins = ["serverless-dynamodb-autoscaling"];
  const scale = (table: string) => ({ plugins, custom: { capacities: [{ table }] } });
  t.regex(answer(createService({}, scale("Orders"))).sentence, /^Unknown\..*plugin.*--wcu/);
  t.is(decide(createService({}, scale("Orders")), { wcu: "50..99", rcu: "50" }), "Yes");
  t.is(decide(createService({}, scale("Users"))), "Yes");
  t.is(decide(createService(onDemand, scale("Orders"))), "Yes");
  t.is(decide(createService({}, { plugins: ["serverless-dynamodb-local"] })), "Yes");
  t.is(decide(createService({}, { plugins: ["create-global-dynamodb-table"] })), "Unknown");
});

test("a Serverless extension replaces a property of the table", (t) => {
  const text = createService({}, {}, { extensions: { Orders: { Properties: units(7) } } });
  t.like(parseTable(text).described, { name: "orders", capacity: { write: 7 } });
});

test("the fallback of a parameter, mapping or condition counts only where it is used", (t) => {
  const sections = {
    Parameters: { Units: { Type: "Number", Default: unread } },
    Mappings: { Sizes: { live: { open: unread, fixed: 50 } } },
    Conditions: { IsLarge: { "Fn::Equals": [unread, 50] } },
  };
  const create = (value: unknown) => createService(units(value), {}, sections);
  const find = (key: string) => ({ "Fn::FindInMap": ["Sizes", "live", key] });
  for (const value of [{ Ref: "Units" }, find("open"), { "Fn::If": ["IsLarge", 50, 1] }]) {
    t.is(parseTable(create(value)).described.capacity.write, 50);
    t.regex(answer(create(value)).sentence, /^Unknown\..*--parameter ssm:\/value=VALUE/);
    const { noteDetails } = parseTable(create(value), {
      parameters: { "ssm:/value": "50" },
    }).described;
    t.falsy(noteDetails?.some(({ missing }) => missing));
  }
  t.is(decide(create(find("fixed"))), "Yes");
});

test("a Terraform module matters only if it can scale the table", (t) => {
  const name = "aws_dynamodb_table.orders.name";
  for (const [source, input, expected] of [
    ["./autoscaler", `table = ${name}`, "Unknown"],
    ["./dynamodb-extras", "table = local.table", "Unknown"],
    ["./shared", 'table = "orders"\nmax_write_capacity = 9', "Unknown"],
    ["./dynamodb", 'name = "users"', "Yes"],
    ["./lambda", `table = ${name}`, "Yes"],
  ] as const) {
    const module = `locals { table = ${name} }\nmodule "m" {\nsource = "${source}"\n${input}\n}\n`;
    t.is(decide(module + defineTable(settings)), expected, source);
    t.is(decide(module + defineTable(settings), { wcu: "50", rcu: "50" }), "Yes", source);
  }
});

test("unresolved dynamic blocks of GSIs make the answer unknown", (t) => {
  const block = 'dynamic "global_secondary_index" {\nfor_each = data.a.b.c\ncontent {}\n}';
  t.is(decide(defineTable(`${settings}\n${block}`)), "Unknown");
});

test("a parameter of type any or of a collection type is HCL or JSON", (t) => {
  const read = (type: string, value: string, v: string) =>
    parseTable(`variable "v" { type = ${type} }\n${defineTable(settings.replace(/50$/, value))}`, {
      parameters: { v },
    }).described.capacity.write;
  for (const type of ["any", "map(number)"]) {
    for (const text of ['{"min":7}', "{ min = 7 }"]) t.is(read(type, "var.v.min", text), 7);
    for (const text of ["{ min = ", "{ min = other }"])
      t.throws(() => read(type, "var.v.min", text), { message: /invalid parameter v/ });
  }
  for (const text of ["live", '"live"']) t.is(read("any", 'var.v == "live" ? 7 : 1', text), 7);
});

test("a count or for_each that cannot be used never drops its block", (t) => {
  for (const value of ['"text"', '""', "null", "-1", "true"]) {
    const block = `dynamic "global_secondary_index" {\nfor_each = ${value}\ncontent {}\n}`;
    t.is(decide(defineTable(`${settings}\n${block}`)), "Unknown", value);
    for (const repeat of ["count", "for_each"]) {
      const target = `resource "aws_appautoscaling_target" "t" {\n${repeat} = ${value}
service_namespace = "dynamodb"\nresource_id = "table/orders"\nmin_capacity = 50\nmax_capacity = 60
scalable_dimension = "dynamodb:table:WriteCapacityUnits"\n}\n`;
      t.is(decide(target + defineTable(settings)), "Unknown", `${repeat} = ${value}`);
    }
  }
});

test("a module without instances cannot scale the table", (t) => {
  for (const [repeat, expected] of [
    ["count = var.on ? 1 : 0", "Yes"],
    ["for_each = var.on ? { a = 1 } : {}", "Yes"],
    ["count = var.on ? 0 : 1", "Unknown"],
    ["count = data.a.b.c", "Unknown"],
  ]) {
    const module = `module "m" {\nsource = "./scaling"\ntable = "orders"\n${repeat}\n}\n`;
    t.is(decide(`variable "on" { default = false }\n${module}${defineTable(settings)}`), expected!);
  }
});

test("an override file is read with its module, in alphabetical order", (t) => {
  const readModuleFiles = () => ({
    "main.tf": defineTable(settings),
    "z_override.tf": defineTable("write_capacity = 9"),
  });
  const text = defineTable("read_capacity = 2\nwrite_capacity = 3");
  const { capacity } = parseTable(text, { from: "app/override.tf", readModuleFiles }).described;
  t.like(capacity, { read: 2, write: 9 });
});

test("an unread extension or scaling resource makes the answer unknown", (t) => {
  const file = variable("file(other.js)");
  for (const Orders of [file, { Properties: file }])
    t.is(decide(createService({}, {}, { extensions: { Orders } })), "Unknown");
  for (const type of ["ScalableTarget", "ScalingPolicy"]) {
    const service = JSON.parse(createService({}));
    const Type = `AWS::ApplicationAutoScaling::${type}`;
    service.resources.Resources.Scaling = { Type, Properties: file };
    t.is(decide(JSON.stringify(service)), "Unknown", type);
  }
});

test("a service includes local YAML and JSON files at any level", (t) => {
  const include = (path: string, key = "") => variable(`file(${path})${key}`);
  const files: Values = {
    "db.yml": JSON.stringify(
      JSON.parse(createService(units(variable("self:custom.wcu")))).resources,
    ),
    "dev.yml": `wcu: ${include("sizes.json", ":table.wcu")}`,
    "sizes.json": '{"table": {"wcu": 7}}',
    "extension.yml": JSON.stringify(units(9)),
    "loop.yml": `wcu: ${include("loop.yml", ":wcu")}`,
  };
  const read = (custom: string, ...parts: object[]) => {
    const resources = [include("db.yml"), ...parts];
    const text = JSON.stringify({ service: "s", provider: {}, custom: include(custom), resources });
    return parseTable(text, { readIncludedFile: (path) => files[path]! }).described.capacity.write;
  };
  t.is(read(`${variable("sls:stage")}.yml`), 7);
  t.is(read("dev.yml", { extensions: { Orders: { Properties: include("extension.yml") } } }), 9);
  t.throws(() => read("loop.yml"), { message: /circular/ });
  t.throws(() => read("/dev.yml"), { message: /self:custom\.wcu/ });
});

test("a parameter sets a variable of an included file, or one that an unread file defines", (t) => {
  const custom = variable("file(custom.js)");
  const service = createService(units(variable("self:custom.wcu")), { custom });
  for (const text of [service, JSON.stringify(JSON.parse(service).resources)]) {
    const parameters = { "self:custom.wcu": "7" };
    t.is(parseTable(text, { parameters }).described.capacity.write, 7);
  }
});

test("override files replace arguments, nested blocks, defaults and locals, in order", (t) => {
  const index = (name: string) =>
    `name = "${name}"\nhash_key = "${name}"\nread_capacity = 1\nwrite_capacity = 1`;
  const main = `variable "rcu" { default = 1 }\nlocals { key = "id" }\n${defineTable(
    `hash_key = local.key\nread_capacity = var.rcu\nwrite_capacity = 1
dynamic "global_secondary_index" {\nfor_each = [1]\ncontent {\n${index("old")}\n}\n}`,
  )}`;
  const readModuleFiles = () => ({
    "override.tf": `variable "rcu" { default = 4 }\n${defineTable("write_capacity = 3")}`,
    "a_override.tf": defineTable(
      `write_capacity = 2\nglobal_secondary_index {\n${index("new")}\n}`,
    ),
    "b_override.tf.json": '{"locals": {"key": "order"}}',
  });
  const { partitionKey, capacity, indexes } = parseTable(main, { readModuleFiles }).described;
  t.deepEqual(
    [partitionKey, capacity.read, capacity.write, indexes.map(({ name }) => name)],
    ["order", 4, 3, ["new"]],
  );
});

test("a run's answer and expectations are unknown until the value is supplied [slow]", async (t) => {
  const { directory, type } = createTestCli(t).with({ scenarios });
  const run = (command: string) => type(...`run ${command} --seed 1`.split(" "));
  writeFileSync(join(directory, "s.yml"), createService(units(unread)));
  const command = "my-table --table s.yml --writes 1 --duration 1s --max-throttled 1%";
  for (const flags of ["--rate 40/s", "--rate 400/s --start new"]) {
    const { out, err, code } = await run(`${command} ${flags}`);
    t.regex(out + err, /Unknown.*ssm:\/value=VALUE/s);
    t.is(code, 2);
  }
  for (const [table, expect, code] of [
    ["s.yml", { metrics: { requestsThrottled: { max: 0 } } }, 2],
    ["s.yml", { holds: ["acknowledged-writes-survive"] }, 0],
    [{ file: "s.yml", wcu: 50 }, { metrics: { requestsThrottled: { max: 0 } } }, 0],
  ] as const) {
    const file = { systems: ["dynamodb"], table, workload: { rate: "20/s", length: "1s" }, expect };
    writeFileSync(join(directory, "file.json"), JSON.stringify(file));
    const result = await run("file.json");
    t.is(result.code, code, result.out + result.err);
  }
});
