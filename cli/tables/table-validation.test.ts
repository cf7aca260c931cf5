import { writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import { createInitialTables } from "../../aws/live/tables.ts";
import { createTestCli } from "../commands.test-helper.ts";
import { memoryIo } from "../memory-io.test-helper.ts";
import { main } from "../program.ts";
import { readTable, readTableShapes } from "./read-table.ts";

function withFile(t: ExecutionContext, content: object) {
  const { directory } = createTestCli(t);
  writeFileSync(join(directory, "table.json"), JSON.stringify(content));
  return memoryIo({ directory, askedToEnd: async () => {} });
}

const id = { AttributeName: "id", AttributeType: "N" };
const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const withDay = [...KeySchema, { AttributeName: "day", KeyType: "RANGE" }];
const index = { IndexName: "by-day", KeySchema, Projection: { ProjectionType: "ALL" } };

for (const [name, change, message] of [
  [
    "an LSI without a table sort key",
    { LocalSecondaryIndexes: [{ ...index, KeySchema: withDay }] },
    /does not have a range key/,
  ],
  ["two indexes of one name", { GlobalSecondaryIndexes: [index, index] }, /Duplicate index name/],
  ["an undefined key attribute", { KeySchema: withDay }, /no definition/],
  [
    "an unknown billing mode",
    { BillingMode: "FREE", ProvisionedThroughput: { ReadCapacityUnits: 1, WriteCapacityUnits: 1 } },
    /billingMode/,
  ],
  ["an unknown stream view", { StreamSpecification: { StreamViewType: "ALL" } }, /streamViewType/],
  ["missing capacity", { BillingMode: "PROVISIONED" }, /ReadCapacityUnits/],
] as const) {
  test(`run and serve both reject ${name}`, async (t) => {
    for (const command of [
      ["run", "my-table"],
      ["serve", "--port", "0"],
    ]) {
      const io = withFile(t, {
        TableName: "orders",
        AttributeDefinitions: [id],
        KeySchema,
        ...change,
      });
      t.is(await main([...command, "--table", "table.json"], io), 254);
      t.regex(io.written.err, message);
    }
  });
}

const values = {
  billing_mode: "PAY_PER_REQUEST",
  hash_key: "id",
  attribute: [{ name: "id", type: "N" }],
  stream_view_type: "",
  global_secondary_index: [
    { name: "by-id", hash_key: "id", projection_type: "ALL", non_key_attributes: [] },
  ],
};

for (const [format, content] of Object.entries({
  Terraform: {
    planned_values: {
      root_module: { resources: [{ type: "aws_dynamodb_table", name: "orders", values }] },
    },
  },
  Workbench: { DataModel: [{ TableName: "orders", KeyAttributes: { PartitionKey: id } }] },
  SAM: {
    Resources: {
      orders: {
        Type: "AWS::Serverless::SimpleTable",
        Properties: { PrimaryKey: { Name: "id", Type: "Number" } },
      },
    },
  },
})) {
  test(`run and serve both accept a ${format} table`, async (t) => {
    const io = withFile(t, content);
    t.is(readTable(io, "table.json").partitionKey, "id");
    const { account } = await createInitialTables(readTableShapes(io, "table.json"), 0);
    t.deepEqual(account.tables.get("orders")?.definitions, [id]);
  });
}

test("run accepts a template whose key is a parameter without a default", (t) => {
  const AttributeName = { Ref: "KeyName" };
  const Properties = {
    KeySchema: [{ AttributeName, KeyType: "HASH" }],
    AttributeDefinitions: [{ AttributeName, AttributeType: { Ref: "KeyType" } }],
  };
  const io = withFile(t, { Resources: { notes: { Type: "AWS::DynamoDB::Table", Properties } } });
  t.is(readTable(io, "table.json").name, "notes");
});
