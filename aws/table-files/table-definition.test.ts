import test from "ava";
import { averageItemBytes } from "../../scenarios/engine/described-table.ts";
import { formatTableLines } from "../../scenarios/inputs/tables/table-text.ts";
import { parseTable } from "./table-definition.ts";

const read = (content: unknown, name?: string) =>
  parseTable(typeof content === "string" ? content : JSON.stringify(content), { name }).described;

const hash = (AttributeName: unknown) => [{ AttributeName, KeyType: "HASH" }];
const units = (read: unknown, write = read) => ({
  ReadCapacityUnits: read,
  WriteCapacityUnits: write,
});
const gsi = (IndexName: unknown, more = {}) => ({
  IndexName,
  KeySchema: hash("owner"),
  Projection: { ProjectionType: "ALL" },
  ...more,
});
const onDemand = { TableName: "notes", KeySchema: hash("id"), BillingMode: "PAY_PER_REQUEST" };
const provisioned = { TableName: "notes", KeySchema: hash("id"), ProvisionedThroughput: units(5) };
const tableResource = (Properties: object) => ({ Type: "AWS::DynamoDB::Table", Properties });
const template = (table: object, others = {}, sections = {}) => ({
  ...sections,
  Resources: { Notes: tableResource(table), ...others },
});
const notesOf = (content: unknown): string => (read(content).notes ?? []).join("\n");

const target = (ResourceId: unknown, dimension: string, more = {}) => ({
  Type: "AWS::ApplicationAutoScaling::ScalableTarget",
  Properties: {
    ServiceNamespace: "dynamodb",
    ResourceId,
    ScalableDimension: `dynamodb:${dimension}CapacityUnits`,
    MinCapacity: 100,
    MaxCapacity: 1000,
    ...more,
  },
});

test("describe-table output gives the table class, index sizes, item size and sparse indexes", (t) => {
  const gib = 1 << 30;
  const table = read({
    Table: {
      ...onDemand,
      TableClassSummary: { TableClass: "STANDARD_INFREQUENT_ACCESS" },
      TableSizeBytes: 100 * gib,
      ItemCount: 5_242_880,
      GlobalSecondaryIndexes: [
        gsi("full", { IndexSizeBytes: 100 * gib, ItemCount: 5_242_000 }),
        gsi("sparse", { IndexSizeBytes: 10 * gib, ItemCount: 524_288 }),
        gsi("building", { IndexStatus: "CREATING", ItemCount: 0 }),
      ],
    },
  });
  t.is(averageItemBytes(table), 20_480);
  t.deepEqual(formatTableLines(table), [
    "notes: key id; on demand; 100 GB stored; mean item size 20 KB (--item-bytes); Standard-IA table class",
    "GSI full: key owner; projection all; on demand; 100 GB stored",
    "GSI sparse: key owner; projection all; on demand; 10 GB stored; holds 10 % of items (--index-coverage)",
    "GSI building: key owner; projection all; on demand",
  ]);
  t.throws(() => read({ ...onDemand, TableClass: "IA" }), { message: /invalid TableClass "IA"/ });
});

test("a scalable target raises the capacity to its minimum, and a missing policy is reported", (t) => {
  const {
    capacity,
    partitionKey,
    notes = [],
  } = read(
    template(
      { ...provisioned, KeySchema: hash({ Ref: "KeyName" }) },
      { Writes: target("table/notes", "table:Write") },
    ),
  );
  t.deepEqual(capacity, {
    mode: "provisioned",
    read: 5,
    write: 100,
  });
  t.is(partitionKey, "KeyName");
  t.regex(notes.join("\n"), /"Ref":"KeyName".*does not resolve.*\n.*has no policy.*\(--wcu /);
});

test("a scaling policy applies to the GSI that its target refers to", (t) => {
  const { capacity, indexes, notes } = read(
    template(
      {
        ...provisioned,
        GlobalSecondaryIndexes: [gsi("by-owner", { ProvisionedThroughput: units(200) })],
      },
      {
        Reads: target(
          { "Fn::Join": ["", ["table/", { Ref: "Notes" }, "/index/by-owner"]] },
          "index:Read",
        ),
        Policy: {
          Type: "AWS::ApplicationAutoScaling::ScalingPolicy",
          Properties: {
            ScalingTargetId: { Ref: "Reads" },
            TargetTrackingScalingPolicyConfiguration: {
              TargetValue: "50",
              ScaleInCooldown: 60,
              ScaleOutCooldown: 60,
            },
          },
        },
      },
    ),
  );
  t.is(capacity.scaling, undefined);
  t.like(indexes[0], {
    capacity: {
      read: 200,
      scaling: { read: { least: 100, most: 1000, target: 0.5, scaleInCooldown: 60e6 } },
    },
  });
  t.deepEqual(notes, [
    "The scale-out cooldown has no effect, because it does not block a larger increase.",
  ]);
});

for (const [name, table, resource, note] of [
  [
    "of another table",
    provisioned,
    target("table/other", "table:Write"),
    /"table\/other" does not identify/,
  ],
  ["of a missing GSI", provisioned, target("table/notes/index/gone", "index:Write"), /no such GSI/],
  ["of an on-demand table", onDemand, target("table/notes", "table:Write"), /on-demand mode/],
  [
    "with an unknown limit",
    provisioned,
    target("table/notes", "table:Write", { MaxCapacity: { Ref: "Max" } }),
    /not a range/,
  ],
  [
    "with a false condition",
    provisioned,
    { ...target("table/notes", "table:Write"), Condition: "Never" },
    /condition is false/,
  ],
] as const) {
  test(`a scalable target ${name} is reported as ignored`, (t) => {
    const content = template(
      table,
      { Target: resource },
      { Conditions: { Never: { "Fn::Equals": [1, 2] } } },
    );
    t.is(read(content).capacity.scaling, undefined);
    t.regex(notesOf(content), note);
  });
}

test("a GlobalTable gives auto scaling and the table class, and reports replicas that differ", (t) => {
  const scaling = (MinCapacity: number) => ({
    MinCapacity,
    MaxCapacity: 90,
    TargetTrackingScalingPolicyConfiguration: { TargetValue: 60 },
  });
  const Properties = {
    KeySchema: hash("id"),
    BillingMode: "PROVISIONED",
    WriteProvisionedThroughputSettings: { WriteCapacityAutoScalingSettings: scaling(10) },
    Replicas: [
      {
        Region: "eu-west-1",
        TableClass: "STANDARD_INFREQUENT_ACCESS",
        ReadProvisionedThroughputSettings: { ReadCapacityAutoScalingSettings: scaling(20) },
      },
      { Region: "us-east-1", ReadProvisionedThroughputSettings: { ReadCapacityUnits: 3 } },
    ],
  };
  const table = read({ Resources: { Carts: { Type: "AWS::DynamoDB::GlobalTable", Properties } } });
  t.deepEqual(table.capacity.scaling, {
    read: { least: 20, most: 90, target: 0.6 },
    write: { least: 10, most: 90, target: 0.6 },
  });
  t.is(table.tableClass, "standard-ia");
  t.regex(
    String(table.notes),
    /^Ignored the read capacity and table class of the replica "us-east-1"/,
  );
});

test("the CDK's replica resources add Regions", (t) => {
  const Replica = {
    Type: "Custom::DynamoDBReplica",
    Properties: { TableName: { Ref: "Notes" }, Region: "us-west-2" },
  };
  t.deepEqual(read(template(onDemand, { Replica })).regions, ["this-region", "us-west-2"]);
});

test("every unresolved value is reported, and none becomes [object Object]", (t) => {
  const open = { Ref: "Open" };
  for (const change of [
    { TableName: open },
    { BillingMode: open },
    { TableClass: open },
    { KeySchema: hash(open) },
    { OnDemandThroughput: open },
    { WarmThroughput: open },
    { StreamSpecification: open },
    { StreamSpecification: { StreamViewType: open } },
    { TimeToLiveSpecification: open },
    { TimeToLiveSpecification: { AttributeName: open, Enabled: true } },
    { TimeToLiveSpecification: { AttributeName: "until", Enabled: open } },
    { GlobalSecondaryIndexes: open },
    { GlobalSecondaryIndexes: [gsi(open), gsi(open)] },
    { GlobalSecondaryIndexes: [gsi("by-owner", { Projection: { ProjectionType: open } })] },
    {
      GlobalSecondaryIndexes: [
        gsi("by-owner", { Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: [open] } }),
      ],
    },
    {
      BillingMode: { "Fn::If": [{ "Fn::Equals": [open, "a"] }, "PROVISIONED", "PAY_PER_REQUEST"] },
    },
  ]) {
    const text = formatTableLines(read(template({ ...onDemand, ...change }))).join("\n");
    t.regex(text, /"Ref":"Open".*does not resolve/, JSON.stringify(change));
    t.notRegex(text, /object Object/);
  }
});

test("unknown and unsimulated fields are reported, and irrelevant or disabled ones are not", (t) => {
  const recovery = (enabled: boolean) => ({
    ...onDemand,
    Tags: [{ Key: "a" }],
    PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: enabled },
  });
  t.is(notesOf(recovery(false)), "");
  t.is(notesOf(recovery(true)), "");
  t.is(
    notesOf({ ...onDemand, KinesisStreamSpecification: { StreamArn: "arn" } }),
    "Simulated KinesisStreamSpecification, but not included in the bill.",
  );
  t.regex(
    notesOf({ ...onDemand, GlobalSecondaryIndex: [gsi("by-owner")] }),
    /unknown field "GlobalSecondaryIndex": did you mean GlobalSecondaryIndexes\?/,
  );
  t.regex(
    notesOf({ ...onDemand, ProvisionedThroughput: units(5) }),
    /Ignored ProvisionedThroughput/,
  );
  t.regex(
    notesOf({ Table: { ...provisioned, TableStatus: "ACTIVE" } }),
    /does not show auto scaling/,
  );
  t.regex(
    notesOf({ Resources: { Notes: { ...tableResource(onDemand), TableClass: "STANDARD" } } }),
    /"Notes.TableClass"/,
  );
  t.throws(() => read({ ...onDemand, GlobalSecondaryIndexes: gsi("by-owner") }), {
    message: /expected a list of indexes/,
  });
});

test("an invalid table name in a template is rejected, not replaced", (t) => {
  t.throws(() => read(template({ ...onDemand, TableName: "заметки" })), { message: /tableName/ });
});

test("Fn::ForEach defines a table for each element", (t) => {
  const id = `Table$\{Name}`;
  const body = { [id]: tableResource({ ...onDemand, TableName: { Ref: "Name" } }) };
  const Resources = { "Fn::ForEach::Tables": ["Name", ["Red", "Blue"], body] };
  t.is(read({ Resources }, "TableBlue").name, "Blue");
});

test("a name that several tables have is reported with the alternatives", (t) => {
  const { notes } = read(template(onDemand, { Copy: tableResource(provisioned) }), "notes");
  t.deepEqual(notes, ["Several tables match notes, so the first is used (#Copy)."]);
});

test("a planned replica is in addition to the provider's Region", (t) => {
  const values = {
    name: "carts",
    hash_key: "id",
    billing_mode: "PAY_PER_REQUEST",
    replica: [{ region_name: "us-west-2" }],
  };
  const plan = {
    planned_values: {
      root_module: { resources: [{ type: "aws_dynamodb_table", name: "carts", values }] },
    },
  };
  const aws = { name: "aws", expressions: { region: { constant_value: "us-east-1" } } };
  t.deepEqual(read({ ...plan, configuration: { provider_config: { aws } } }).regions, [
    "us-east-1",
    "us-west-2",
  ]);
  t.deepEqual(read(plan).regions, ["this-region", "us-west-2"]);
  t.regex(notesOf(plan), /own Region is not in the file/);
});

const service = `
service: notes
provider: { name: aws, stage: "\${opt:stage, 'test'}" }
custom:
  units: { test: 7, prod: 70 }
resources:
  Resources:
    Notes:
      Type: AWS::DynamoDB::Table
      Properties:
        TableName: \${self:service}-\${sls:stage}
        KeySchema: [{ AttributeName: id, KeyType: HASH }]
        ProvisionedThroughput:
          ReadCapacityUnits: \${self:custom.units.\${self:provider.stage}}
          WriteCapacityUnits: \${env:WCU, 3}
`;

test("serverless.yml is read with the defaults of its variables", (t) => {
  t.like(read(service), {
    name: "notes-test",
    capacity: { read: 7, write: 3 },
    notes: ['Assumed the defaults: opt:stage = "test", env:WCU = 3.'],
  });
  t.throws(() => read(service.replace(", 3", "")), {
    message: /invalid WriteCapacityUnits .*env:WCU/,
  });
  t.throws(() => read(service.replace(/resources:.*/s, `resources: $\{file(db.yml)}`)), {
    message: /takes its resources from .*db\.yml/,
  });
  t.regex(
    notesOf(`${service}plugins: [serverless-dynamodb-autoscaling]`),
    /auto scaling that the plugin/,
  );
});

test("a NoSQL Workbench model gives auto scaling and LSIs", (t) => {
  const keys = (sort: string) => ({
    PartitionKey: { AttributeName: "pk" },
    SortKey: { AttributeName: sort },
  });
  const AutoScalingWrite = {
    ScalableTargetRequest: { MinCapacity: 2, MaxCapacity: 20 },
    ScalingPolicyConfiguration: { TargetValue: 40 },
  };
  const model = {
    TableName: "orders",
    KeyAttributes: keys("sk"),
    ProvisionedCapacitySettings: { ProvisionedThroughput: units(5), AutoScalingWrite },
    LocalSecondaryIndexes: [
      { IndexName: "by-day", KeyAttributes: keys("day"), Projection: { ProjectionType: "ALL" } },
    ],
  };
  t.like(read({ DataModel: [model] }), {
    capacity: { scaling: { write: { least: 2, most: 20, target: 0.4 } } },
    indexes: [{ kind: "local", sortKey: "day" }],
    notes: undefined,
  });
});
