import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { type ParseTableOptions, parseTable } from "../../aws/table-files/table-definition.ts";
import { formatPlanAnswer } from "../../properties/capacity/capacity-answer.ts";
import { type CapacityTargets, getAnswerWord } from "../../properties/results/capacity-result.ts";
import { planCapacity } from "../../scenarios/capacity/plan/plan.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { formatParsedTable, readParsedTable } from "./stored-table.ts";
import { defineScaling } from "./terraform-scaling.test-helper.ts";

type Flags = Record<string, string>;

const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
const variable = (text: string): string => `\${${text}}`;
const open = { Ref: "Open" };
const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const units = (WriteCapacityUnits: unknown, ReadCapacityUnits = 5) => ({
  ProvisionedThroughput: { ReadCapacityUnits, WriteCapacityUnits },
});
const onDemand = { BillingMode: "PAY_PER_REQUEST", ProvisionedThroughput: undefined };

const defineTable = (properties: object = {}) => ({
  Type: "AWS::DynamoDB::Table",
  Properties: { TableName: "orders", KeySchema, ...units(5), ...properties },
});

const tracking = { TargetValue: 70 };

/** Scales the table's writes from 5 to 200 WCU, unless `target` or `policy` differ. */
const scale = (target: object = {}, policy: object = {}) => ({
  Target: {
    Type: "AWS::ApplicationAutoScaling::ScalableTarget",
    Properties: {
      ServiceNamespace: "dynamodb",
      ScalableDimension: "dynamodb:table:WriteCapacityUnits",
      ResourceId: "table/orders",
      MinCapacity: 5,
      MaxCapacity: 200,
      ...target,
    },
  },
  Policy: {
    Type: "AWS::ApplicationAutoScaling::ScalingPolicy",
    Properties: {
      ScalingTargetId: { Ref: "Target" },
      TargetTrackingScalingPolicyConfiguration: tracking,
      ...policy,
    },
  },
});

const schedule = (...actions: readonly unknown[]) => ({
  ScheduledActions: actions.map((ScalableTargetAction) => ({
    Schedule: "cron(0 20 * * ? *)",
    ScalableTargetAction,
  })),
});
const nightly = schedule({ MaxCapacity: 10 }, { MaxCapacity: 200 });
const suspend = (SuspendedState: object) => ({ SuspendedState });
const noScaleOut = suspend({ DynamicScalingOutSuspended: true });

const createTemplate = (resources: object, properties?: object): string =>
  JSON.stringify({ Resources: { Orders: defineTable(properties), ...resources } });

function answer(text: string, flags: Flags = {}, targets: CapacityTargets = {}, options = {}) {
  const load = { rate: "50/s", length: "3min", writes: "1", ...flags };
  const plan = planCapacity({ table: parseTable(text, options).described, load });
  return formatPlanAnswer(plan, { maxThrottled: 0.01, ...targets });
}

const decide = (...inputs: Parameters<typeof answer>) => getAnswerWord(answer(...inputs));

test("a schedule makes the answer unknown if its lowest range throttles, until --wcu gives one", (t) => {
  const text = createTemplate(scale(nightly));
  t.regex(
    answer(text).sentence,
    /^Unknown\..*scheduled during this workload for write auto scaling \(--wcu\)/,
  );
  t.is(decide(text, { wcu: "5..10" }), "No");
  t.is(decide(text, { wcu: "5..200" }), "Yes");
  t.is(decide(text, { onDemand: "" }), "Yes");
  t.is(decide(text, { rate: "3/s" }), "Yes");
  t.is(decide(text, { rate: "3/s" }, { maxCost: 1_000 }), "Unknown");
});

test("a schedule gives No if even its highest limit throttles more than the target", (t) => {
  const text = createTemplate(scale(nightly));
  const load = { rate: "400/s", length: "1h" };
  // 200 WCU and five minutes of burst capacity serve 780,000 of 1,440,000 writes.
  t.regex(answer(text, load).sentence, /^No\..*With the highest, 45\.8\s% are throttled\.$/);
  t.is(decide(text, load, { maxThrottled: 0.5 }), "Unknown");
  t.is(decide(createTemplate(scale(schedule({ MinCapacity: 500 }))), load), "Unknown");
  t.is(
    decide(createTemplate({ ...scale(nightly), Other: scale({ ResourceId: open }).Target }), load),
    "Unknown",
  );
});

test("a declared maximum that a daily action lowers cannot prevent a No", (t) => {
  const decideWith = (action: object) => {
    const ScheduledActions = [{ ScalableTargetAction: { MaxCapacity: 10 }, ...action }];
    return decide(createTemplate(scale({ ScheduledActions })));
  };
  t.is(decideWith({ Schedule: "cron(*/5 * * * ? *)" }), "No");
  t.is(decideWith({ Schedule: "rate(12 hours)" }), "No");
  t.is(decideWith({ Schedule: "cron(0 0 25 11 ? *)" }), "Unknown");
  t.is(decideWith({ Schedule: "at(2030-01-01T00:00:00)" }), "Unknown");
  t.is(decideWith({ Schedule: "rate(1 day)", StartTime: "2030-01-01T00:00:00Z" }), "Unknown");
});

test("a target finds its table through spaces in Fn::Sub, and through a name of several lines [slow]", (t) => {
  const ResourceId = { "Fn::Sub": `table/${variable(" Orders ")}` };
  t.is(decide(createTemplate(scale({ ResourceId }))), "Yes");
  const source = `resource "aws_dynamodb_table" "orders" {
name = "${variable('lookup(\n{ a = "b" },\ndata.aws_region.this.id\n)')}-orders"
hash_key = "id"\nread_capacity = 5\nwrite_capacity = 5\n}
${defineScaling("writes", `table/${variable("aws_dynamodb_table.orders.name")}`, [5, 200])}`;
  t.is(decide(source), "Yes");
});

test("scaling that is not simulated changes only the answers that depend on it [slow]", (t) => {
  const reads = { ScalableDimension: "dynamodb:table:ReadCapacityUnits", ...nightly };
  const step = {
    TargetTrackingScalingPolicyConfiguration: undefined,
    StepScalingPolicyConfiguration: {},
  };
  const track = (fields: object) => ({
    TargetTrackingScalingPolicyConfiguration: { ...tracking, ...fields },
  });
  const add = (target: object) => ({ ...scale(), Other: scale(target).Target });
  for (const [resources, expected] of [
    [scale(noScaleOut), "No"],
    [{ Target: scale().Target }, "No"],
    [scale(suspend({ DynamicScalingOutSuspended: open })), "Unknown"],
    [scale({ SuspendedState: open }), "Unknown"],
    [scale({ ScheduledActions: open }), "Unknown"],
    [scale(schedule({ MaxCapacity: open })), "Unknown"],
    [scale({ ScheduledAction: nightly.ScheduledActions }), "Unknown"],
    [scale({}, step), "Unknown"],
    [scale({}, track({ CustomizedMetricSpecification: { MetricName: "load" } })), "Unknown"],
    [scale({ MinCapacity: 300 }), "Unknown"],
    [{ Target: scale(schedule({ MinCapacity: 100 })).Target }, "Unknown"],
    [{ Policy: scale({}, { ScalingTargetId: open }).Policy }, "Unknown"],
    [add({ MaxCapacity: 10 }), "Unknown"],
    [add({ ResourceId: open }), "Unknown"],
    [
      scale(suspend({ DynamicScalingOutSuspended: "false", DynamicScalingInSuspended: false })),
      "Yes",
    ],
    [scale(suspend({ DynamicScalingInSuspended: true })), "Yes"],
    [scale({}, track({ DisableScaleIn: true })), "Yes"],
    [scale({ ...nightly, ...suspend({ ScheduledScalingSuspended: true }) }), "Yes"],
    [scale(schedule({ MinCapacity: 100 }, { MinCapacity: 5 })), "Yes"],
    [add(reads), "Yes"],
    [add({ ...reads, ResourceId: open }), "Yes"],
    [add({ ...nightly, ResourceId: "table/users" }), "Yes"],
    [add({ ...nightly, ServiceNamespace: "ecs", ResourceId: open }), "Yes"],
  ] as const) {
    const text = createTemplate(resources);
    t.is(decide(text), expected, text);
    t.is(decide(text, { wcu: "100" }), "Yes", text);
  }
});

test("without scale-out, a capacity is certain only if it cannot scale in", (t) => {
  t.is(decide(createTemplate(scale(noScaleOut), units(100))), "Unknown");
  const frozen = suspend({ DynamicScalingOutSuspended: true, DynamicScalingInSuspended: true });
  t.is(decide(createTemplate(scale(frozen), units(100)), {}, { maxCost: 1_000 }), "Yes");
});

test("suspended scale-in matters only after the simulated capacity has decreased", (t) => {
  const resources = scale(suspend({ DynamicScalingInSuspended: true }));
  const spike = { rate: "5/s:1min,150/s:2min" };
  t.is(decide(createTemplate(resources), {}, { maxCost: 1_000 }), "Yes");
  t.is(decide(createTemplate(resources), { rate: "900/s" }), "No");
  t.is(decide(createTemplate(resources), spike), "No");
  t.is(decide(createTemplate(resources, units(200)), spike), "Unknown");
  t.is(decide(createTemplate(resources, units(200)), {}, { maxCost: 1_000 }), "Unknown");
});

test("the schedule of a GSI is supplied by the flag of that GSI", (t) => {
  const index = {
    IndexName: "byState",
    KeySchema: [{ AttributeName: "state", KeyType: "HASH" }],
    Projection: { ProjectionType: "ALL" },
    ...units(5),
  };
  const target = {
    ResourceId: "table/orders/index/byState",
    ScalableDimension: "dynamodb:index:WriteCapacityUnits",
  };
  const properties = { ...units(200), GlobalSecondaryIndexes: [index] };
  const text = createTemplate(scale({ ...target, ...nightly }), properties);
  t.regex(answer(text, { length: "1h" }).sentence, /^Unknown\..*--index-wcu/);
  t.is(decide(text, { length: "1h", indexWcu: "byState=200" }), "Yes");
});

test("another resource matters only if it can scale the table", (t) => {
  const table = { Ref: "Orders" };
  for (const [Type, Properties, expected] of [
    [
      "AWS::CloudFormation::Stack",
      { TemplateURL: "scaling.yaml", Parameters: { table } },
      "Unknown",
    ],
    ["Custom::AWS", { Create: { action: "updateTable", table } }, "Unknown"],
    ["AWS::CloudFormation::Stack", { TemplateURL: "scaling.yaml" }, "Yes"],
    ["AWS::CloudFormation::Stack", { TemplateURL: "api.yaml", Parameters: { table } }, "Yes"],
    ["Custom::AWS", { Create: { action: "putItem", table } }, "Yes"],
    ["AWS::CloudWatch::Alarm", { MetricName: "ConsumedWriteCapacityUnits", table }, "Yes"],
    ["AWS::IAM::Policy", { Action: "dynamodb:UpdateTable", table }, "Yes"],
    ["AWS::Backup::BackupSelection", { table }, "Yes"],
  ] as const) {
    const text = createTemplate({ Other: { Type, Properties } }, units(100));
    t.is(decide(text), expected, text);
    t.is(decide(text, { wcu: "100" }), "Yes", text);
  }
  t.is(
    decide(createTemplate({ "Fn::Transform": { Name: "AWS::Include" } }, units(100))),
    "Unknown",
  );
});

test("a macro matters only if it is about tables or scaling", (t) => {
  const Resources = { Orders: defineTable(units(100)) };
  t.is(decide(JSON.stringify({ Resources, Transform: ["DynamoAutoScaling"] })), "Unknown");
  t.is(decide(JSON.stringify({ Resources, Transform: "AWS::Serverless-2016-10-31" })), "Yes");
});

test("an unknown field makes the answer unknown if its name suggests a setting [slow]", (t) => {
  for (const [fields, expected] of [
    [{ ProvisionedThroughputs: units(5).ProvisionedThroughput }, "Unknown"],
    [{ GlobalSecondaryIndex: [{ IndexName: "a" }] }, "Unknown"],
    [{ WriteLimit: 5 }, "Unknown"],
    [{ Settings: { MaxWriteUnits: 5 } }, "Unknown"],
    [{ OnDemandThroughput: { Ceiling: 5 } }, "Unknown"],
    [{ OnDemandThroughput: 5 }, "Unknown"],
    [{ TableClas: "STANDARD" }, "Yes"],
    [{ DeletionProtection: true, Owner: "capacity team" }, "Yes"],
  ] as const) {
    const shape = defineTable({ ...onDemand, ...fields }).Properties;
    for (const document of [shape, { Table: shape }, { Orders: defineTable(shape) }])
      t.is(decide(JSON.stringify(document)), expected, JSON.stringify(document));
  }
});

test("the read capacity of a replica matters only if clients read there", (t) => {
  const reads = (Region: string, ReadCapacityUnits: number) => ({
    Region,
    ReadProvisionedThroughputSettings: { ReadCapacityUnits },
  });
  const WriteCapacityAutoScalingSettings = { MinCapacity: 100, MaxCapacity: 100 };
  const Properties = {
    KeySchema,
    WriteProvisionedThroughputSettings: { WriteCapacityAutoScalingSettings },
    Replicas: [reads("eu-west-1", 100), reads("us-east-1", 1)],
  };
  const Replicas = [
    { RegionName: "eu-west-1" },
    { RegionName: "us-east-1", ProvisionedThroughputOverride: { ReadCapacityUnits: 1 } },
  ];
  for (const document of [
    { Orders: { Type: "AWS::DynamoDB::GlobalTable", Properties } },
    { Table: defineTable({ ...units(100, 100), Replicas }).Properties },
  ]) {
    const text = JSON.stringify(document);
    t.is(decide(text, { writes: "0" }), "Yes");
    t.is(decide(text, { allRegions: "" }), "Yes");
    t.is(decide(text, { allRegions: "", writes: "0" }), "Unknown");
    t.is(decide(text, { allRegions: "", writes: "0", rcu: "1" }), "No");
  }
});

test("the batch size of an event source decides whether its consumer falls behind", (t) => {
  const create = (BatchSize?: number, table = "Orders") => {
    const EventSourceArn = { "Fn::GetAtt": [table, "StreamArn"] };
    const Source = {
      Type: "AWS::Lambda::EventSourceMapping",
      Properties: { EventSourceArn, BatchSize },
    };
    const StreamSpecification = { StreamViewType: "NEW_IMAGE" };
    const Users = defineTable({ TableName: "users" });
    return createTemplate({ Source, Users }, { ...onDemand, StreamSpecification });
  };
  // A call takes 10 ms, so batches of one record sustain 100 writes per second.
  const check = (text: string, flags = {}) =>
    decide(text, { rate: "150/s", keys: "1", length: "31d", ...flags }, {}, { name: "orders" });
  t.is(check(create(1)), "No");
  t.is(check(create(1), { function: "batch=2" }), "Yes");
  t.is(check(create(), { function: "batch=1" }), "No");
  for (const text of [create(), create(50), create(500), create(1, "Users")])
    t.is(check(text), "Yes");
});

const terraformTable = `resource "aws_dynamodb_table" "orders" {
name = "orders"\nhash_key = "id"\nread_capacity = 5\nwrite_capacity = 5\n}`;

test("Terraform's scheduled actions and suspended state are evaluated like CloudFormation's [slow]", (t) => {
  const scaled = terraformTable + defineScaling("writes", "table/orders", [5, 200]);
  const act = (table: string, kind: string, limit = "10") => `
resource "aws_appautoscaling_scheduled_action" "night" {
service_namespace = "dynamodb"\nresource_id = "table/${table}"\nschedule = "cron(0 20 * * ? *)"
scalable_dimension = "dynamodb:table:${kind}CapacityUnits"
scalable_target_action { max_capacity = ${limit} }\n}`;
  const suspended = (name: string) =>
    scaled.replace("min_capacity", `suspended_state { ${name}_suspended = true }\nmin_capacity`);
  for (const [text, expected] of [
    [scaled + act("orders", "Write"), "No"],
    [
      scaled + act("orders", "Write") + act("orders", "Write", "200").replace("night", "day"),
      "Unknown",
    ],
    [scaled + act("orders", "Write", "data.a.b.c"), "Unknown"],
    [scaled + act(variable("data.a.b.c"), "Write"), "Unknown"],
    [terraformTable + act("orders", "Write"), "Unknown"],
    [scaled + act("orders", "Write", "300"), "Yes"],
    [scaled + act("orders", "Read"), "Yes"],
    [scaled + act("users", "Write"), "Yes"],
    [suspended("scheduled_scaling") + act("orders", "Write"), "Yes"],
    [suspended("dynamic_scaling_in"), "Yes"],
    [suspended("dynamic_scaling_out"), "No"],
  ] as const) {
    t.is(decide(text), expected, text);
    t.is(decide(text, { wcu: "100" }), "Yes", text);
  }
});

test("a Terraform plan or state has the same schedules and suspended state", (t) => {
  const common = {
    service_namespace: "dynamodb",
    resource_id: "table/orders",
    scalable_dimension: "dynamodb:table:WriteCapacityUnits",
  };
  const configuration = { target_value: 70, customized_metric_specification: [] };
  for (const [target, max_capacity, expected] of [
    [{ suspended_state: [{ dynamic_scaling_out_suspended: false }] }, "200", "Yes"],
    [{ suspended_state: [{ dynamic_scaling_out_suspended: true }] }, "", "No"],
    [{}, "10", "Unknown"],
    [{ resource_id: undefined }, "", "Unknown"],
  ] as const) {
    const resources = Object.entries({
      aws_dynamodb_table: { name: "orders", hash_key: "id", read_capacity: 5, write_capacity: 5 },
      aws_appautoscaling_target: { ...common, min_capacity: 5, max_capacity: 200, ...target },
      aws_appautoscaling_policy: {
        ...common,
        alarm_arns: ["arn"],
        target_tracking_scaling_policy_configuration: [configuration],
      },
      aws_appautoscaling_scheduled_action: {
        ...common,
        scalable_target_action: [{ min_capacity: null, max_capacity }],
      },
    }).map(([type, values]) => ({ type, name: "a", values, instances: [{ attributes: values }] }));
    for (const document of [{ planned_values: { root_module: { resources } } }, { resources }])
      t.is(decide(JSON.stringify({ terraform_version: "1.9.0", ...document })), expected);
  }
});

test("a stored table keeps the condition of a missing value", (t) => {
  const { described } = parseTable(createTemplate(scale(nightly)));
  t.deepEqual(readParsedTable(formatParsedTable({ from: "a", described }), "a"), described);
});

const fromEnvironment = units(variable("env:ORDERS_WCU, 500"));

const createService = (service: object, properties: object = fromEnvironment): string =>
  JSON.stringify({
    service: "orders",
    provider: {},
    ...service,
    resources: { Resources: { Orders: defineTable(properties) } },
  });

test("env: is unresolved only if the service can load a .env file", (t) => {
  const stage = { provider: { stage: variable("env:STAGE, 'dev'") } };
  for (const [service, file, parameters, expected] of [
    [{}, ".env", {}, "Unknown"],
    [{ frameworkVersion: "4" }, ".env.dev", {}, "Unknown"],
    [{ frameworkVersion: ">=3" }, ".env", {}, "Unknown"],
    [{ frameworkVersion: "3 || 4" }, ".env", {}, "Unknown"],
    [{}, ".env.live", { stage: "live" }, "Unknown"],
    [stage, ".env.dev", {}, "Unknown"],
    [{ plugins: ["serverless-dotenv-plugin"] }, "a", {}, "Unknown"],
    [{}, ".env", { ORDERS_WCU: "1" }, "No"],
    [stage, ".env.live", {}, "Yes"],
    [{}, ".env.example", {}, "Yes"],
    [{ useDotenv: false }, ".env", {}, "Yes"],
    [{ frameworkVersion: "^3.38.0" }, ".env", {}, "Yes"],
    [{ frameworkVersion: ">=2.1 <4.0.0" }, ".env", {}, "Yes"],
  ] as const) {
    const options: ParseTableOptions = { listFiles: () => [file], parameters };
    t.is(
      decide(createService(service), {}, {}, options),
      expected,
      JSON.stringify([service, file]),
    );
  }
  const named = createService({}, { ...units(500), TableName: variable("env:NAME, 'orders'") });
  t.is(decide(named, {}, {}, { listFiles: () => [".env"] }), "Yes");
});

function createFolder(t: ExecutionContext) {
  const { directory, type } = createTestCli(t).with({ scenarios });
  const write = (name: string, text: string) => writeFileSync(join(directory, name), text);
  write("scheduled.json", createTemplate(scale(nightly)));
  write("suspended.json", createTemplate(scale(noScaleOut)));
  write("serverless.yml", createService({ frameworkVersion: "4" }));
  write(".env.dev", "ORDERS_WCU=5\nTOKEN=not-for-output\n");
  return { write, run: (command: string) => type(...command.split(" ")) };
}

test("plan and run do not pass with a schedule, suspended scaling or a .env file [slow]", async (t) => {
  const { run } = createFolder(t);
  for (const [file, pattern, expected] of [
    ["scheduled.json", /Unknown\..*range\s+that\s+is\s+scheduled/s, 2],
    ["suspended.json", /needs\s+50\s+WCU/, 1],
    ["serverless.yml", /Unknown\..*--parameter\s+ORDERS_WCU=VALUE/s, 2],
  ] as const) {
    for (const command of ["plan --no-report", "run my-table --seed 1 --duration 1s --quiet"]) {
      const flags = `--rate 50/s --writes 1 --max-throttled 1% --table ${file}`;
      const { out, err, code } = await run(`${command} ${flags}`);
      t.regex(out + err, pattern);
      t.notRegex(out + err, /not-for-output/);
      t.is(code, expected, out + err);
    }
  }
});

test("a scenario file and advise give a definite answer once the range is known [slow]", async (t) => {
  const { write, run } = createFolder(t);
  for (const [table, rate, expected] of [
    [{ file: "scheduled.json", start: "new" }, "50/s", 2],
    ["scheduled.json", "2/s", 0],
    [{ file: "scheduled.json", wcu: "100..200" }, "50/s", 0],
  ] as const) {
    const workload = { rate, writes: 1, length: "2s" };
    const expect = { metrics: { requestsThrottled: { max: 0 } } };
    write("file.json", JSON.stringify({ systems: ["dynamodb"], table, workload, expect }));
    const { out, err, code } = await run("run file.json --seed 1");
    t.is(code, expected, out + err);
  }
  const { out } = await run("advise --rate 50/s:10min --writes 1 --table scheduled.json");
  t.regex(out, /Unknown\..*range\s+that\s+is\s+scheduled/s);
});
