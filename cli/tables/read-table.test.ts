import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { DescribedTable } from "../../scenarios/engine/described-table.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { readTable } from "./read-table.ts";

function read(t: ExecutionContext, content: unknown, which = ""): DescribedTable {
  const { directory } = createTestCli(t);
  const text = typeof content === "string" ? content : JSON.stringify(content);
  writeFileSync(join(directory, "given"), text);
  return readTable(memoryIo({ directory }), `given${which}`);
}

const hash = (AttributeName: string) => [{ AttributeName, KeyType: "HASH" }];

test("describe-table output provides the size, limits, indexes and Regions", (t) => {
  const described = read(t, {
    Table: {
      TableName: "carts",
      TableArn: "arn:aws:dynamodb:eu-west-1:000000000000:table/carts",
      KeySchema: [...hash("user"), { AttributeName: "item", KeyType: "RANGE" }],
      BillingModeSummary: { BillingMode: "PAY_PER_REQUEST" },
      ProvisionedThroughput: { ReadCapacityUnits: 0, WriteCapacityUnits: 0 },
      OnDemandThroughput: { MaxReadRequestUnits: -1, MaxWriteRequestUnits: 500 },
      WarmThroughput: { ReadUnitsPerSecond: 30000, WriteUnitsPerSecond: 10000 },
      TableSizeBytes: 5000,
      StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
      Replicas: [{ RegionName: "us-east-1", ReplicaStatus: "ACTIVE" }],
      GlobalSecondaryIndexes: [
        {
          IndexName: "by-shop",
          KeySchema: hash("shop"),
          Projection: { ProjectionType: "INCLUDE", NonKeyAttributes: ["total"] },
          ProvisionedThroughput: { ReadCapacityUnits: 0, WriteCapacityUnits: 0 },
        },
      ],
    },
  });
  t.deepEqual(described, {
    name: "carts",
    partitionKey: "user",
    sortKey: "item",
    capacity: { mode: "on-demand", warmRead: 30_000, warmWrite: 10_000, maxWrite: 500 },
    indexes: [
      {
        name: "by-shop",
        kind: "global",
        partitionKey: "shop",
        projection: ["total"],
        capacity: { mode: "on-demand" },
      },
    ],
    bytes: 5_000,
    stream: "new-image",
    regions: ["eu-west-1", "us-east-1"],
  });
});

const template = `
Parameters:
  Units: { Type: Number, Default: 25 }
  Stage: { Type: String, Default: prod }
Conditions:
  IsProduction: !Equals [!Ref Stage, prod]
Resources:
  Queue: { Type: AWS::SQS::Queue }
  Orders:
    Type: AWS::DynamoDB::Table
    Properties:
      TableName: !Sub "orders-\${Stage}"
      BillingMode: !If [IsProduction, PROVISIONED, PAY_PER_REQUEST]
      ProvisionedThroughput: { ReadCapacityUnits: !Ref Units, WriteCapacityUnits: "10" }
      KeySchema: [{ AttributeName: pk, KeyType: HASH }]
      StreamSpecification: !If [IsProduction, !Ref AWS::NoValue, { StreamViewType: KEYS_ONLY }]
      TimeToLiveSpecification: { AttributeName: until, Enabled: true }
  Users:
    Type: AWS::Serverless::SimpleTable
`;

test("a template is resolved with its parameter defaults", (t) => {
  t.deepEqual(read(t, template, "#Orders"), {
    name: "orders-prod",
    partitionKey: "pk",
    capacity: { mode: "provisioned", read: 25, write: 10 },
    indexes: [],
    expiry: "until",
    notes: ['Assumed the defaults: Stage = "prod", Units = 25.'],
    noteDetails: [
      {
        kind: "assumed",
        subject: "Stage, Units",
        affectsAnswer: false,
        text: 'Assumed the defaults: Stage = "prod", Units = 25.',
      },
    ],
  });
  t.deepEqual(read(t, template, "#Users"), {
    name: "Users",
    partitionKey: "id",
    capacity: { mode: "on-demand" },
    indexes: [],
  });
});

test("a file with several tables requires a table name", (t) => {
  t.throws(() => read(t, template), {
    message: "given defines 2 tables: select one, as in given#orders-prod",
  });
  t.throws(() => read(t, template, "#User"), {
    message: 'given has no table "User": did you mean Users?',
  });
});

test("the error for an unresolved number in a template shows what it depends on", (t) => {
  const open = template.replace(", Default: 25", "");
  t.throws(() => read(t, open, "#Orders"), {
    message:
      'given, orders-prod: invalid ReadCapacityUnits {"Ref":"Units"}: expected a number, or a parameter with a default (--parameter NAME=VALUE sets AWS::Region or one that the file declares)',
  });
});

test("names and Regions that depend on the stack are filled in or omitted", (t) => {
  const described = read(
    t,
    `
Resources:
  Carts:
    Type: AWS::DynamoDB::GlobalTable
    Properties:
      TableName: !Sub "\${AWS::StackName}-carts"
      BillingMode: PAY_PER_REQUEST
      KeySchema: [{ AttributeName: pk, KeyType: HASH }]
      Replicas: [{ Region: !Ref AWS::Region }, { Region: us-west-2 }]
`,
  );
  t.is(described.name, "carts");
  t.deepEqual(described.regions, ["this-region", "us-west-2"]);
});

test("tables are found in the modules of a Terraform plan", (t) => {
  const values = {
    name: "orders",
    billing_mode: "PROVISIONED",
    read_capacity: 5,
    write_capacity: 7,
    hash_key: "pk",
    range_key: null,
    ttl: [{ enabled: true, attribute_name: "until" }],
    stream_enabled: null,
    global_secondary_index: [
      {
        name: "by-day",
        hash_key: "day",
        range_key: "time",
        projection_type: "KEYS_ONLY",
        read_capacity: 1,
        write_capacity: 2,
      },
    ],
  };
  const module = { resources: [{ type: "aws_dynamodb_table", name: "this", values }] };
  const plan = {
    terraform_version: "1.9.0",
    planned_values: { root_module: { child_modules: [module] } },
  };
  t.deepEqual(read(t, plan), {
    name: "orders",
    partitionKey: "pk",
    capacity: { mode: "provisioned", read: 5, write: 7 },
    indexes: [
      {
        name: "by-day",
        kind: "global",
        partitionKey: "day",
        sortKey: "time",
        projection: "keys-only",
        capacity: { mode: "provisioned", read: 1, write: 2 },
      },
    ],
    expiry: "until",
  });
});

test("indexes in a NoSQL Workbench model inherit the table's capacity", (t) => {
  const KeyAttributes = { PartitionKey: { AttributeName: "pk" }, SortKey: { AttributeName: "sk" } };
  const units = { ReadCapacityUnits: 3, WriteCapacityUnits: 4 };
  const model = {
    ModelName: "Shop",
    DataModel: [
      {
        TableName: "orders",
        KeyAttributes,
        BillingMode: "PROVISIONED",
        ProvisionedCapacitySettings: { ProvisionedThroughput: units },
        GlobalSecondaryIndexes: [
          {
            IndexName: "by-state",
            KeyAttributes: { PartitionKey: { AttributeName: "state" } },
            Projection: { ProjectionType: "ALL" },
          },
        ],
      },
    ],
  };
  const { sortKey, capacity, indexes } = read(t, model);
  t.is(sortKey, "sk");
  t.deepEqual(capacity, { mode: "provisioned", read: 3, write: 4 });
  t.deepEqual(indexes[0]?.capacity, capacity);
});

test("the error for a file without a table names the file's type", (t) => {
  for (const [content, message] of [
    ['variable "name" {\n}', /Terraform source code \(HCL\) that creates no aws_dynamodb_table/],
    ['{"Item":{"pk":{"S":"a"}}}', /a table export.*expected the output of `aws/],
    ['{"Datapoints": []}', /is CloudWatch metrics: expected it to be passed with --workload/],
    [
      '{"Resources": {"Q": {"Type": "AWS::SQS::Queue"}}}',
      /template but contains no DynamoDB table/,
    ],
    ["hello", /contains no table definition: expected the output of/],
    ['// exported\n{"terraform_version": "1", "planned_values": {}}', /line 1 has a \/\/ comment/],
    [
      '{"TableName": "notes", "KeySchema": [{"AttributeName": "id", "KeyType": "hash"}]}',
      /no partition key.*found the key types \["hash"\]/,
    ],
    ['{"pk": ', /is not valid JSON: expected the output of/],
  ] as const) {
    t.throws(() => read(t, content), { message });
  }
});

test("a run stores its table and replays without the table file [slow]", async (t) => {
  const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  writeFileSync(join(directory, "orders.yaml"), template);
  const words = ["--table", "orders.yaml#Orders", "--rate", "20/s", "--length", "2s"];
  const first = await type("run", "my-table", "--seed", "1", ...words, "--out", "here");
  t.regex(first.out, /\n {2}table +orders-prod: key pk; 25 RCU and 10 WCU/);
  writeFileSync(join(directory, "orders.yaml"), "");
  t.regex((await type("replay", "here")).out, /\nidentical — /);
  const { code, err } = await type("run", "leader-crash", "--table", "orders.yaml#Orders");
  t.is(code, 254);
  t.regex(err, /orders.yaml contains no table definition/);
});

test("a failure with a user's table shrinks to a file that includes the table [slow]", async (t) => {
  const scenarios = new URL("../../scenarios/catalog/", import.meta.url);
  const { type, directory } = createTestCli(t).with({ scenarios });
  writeFileSync(join(directory, "orders.yaml"), template);
  const asked = [
    "--table",
    "orders.yaml#Orders",
    "--wcu",
    "50",
    "--rate",
    "50/s",
    "--length",
    "1s",
  ];
  const words = ["shrink", "my-table", "--seed", "1", "--bug", "ack-before-quorum", ...asked];
  const { out } = await type(...words, "--out", "least.json");
  t.regex(out, /^Shrunk to 1 request .*\n.* put orders-prod\/key-/);
  t.regex(
    (await type("replay", "least.json", "--quiet")).out,
    /^reproduced — .* with the same events/,
  );
});
