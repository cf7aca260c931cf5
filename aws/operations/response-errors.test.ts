import { DynamoDB } from "@aws-sdk/client-dynamodb";
import test from "ava";
import { everySeedPasses } from "../../api/aws.ts";
import type { ThrottlingReason } from "../../sim/systems/dynamodb/errors.ts";
import { ThrottledError } from "./response-errors.ts";

const maximum = /^Throughput exceeds the maximum OnDemandThroughput configured on table or index$/;

for (const [exception, limit, message, indexWriteMessage = message] of [
  ["ThrottlingException", "MaxOnDemandThroughput", maximum],
  ["RequestLimitExceeded", "AccountLimit", /limit for your account/],
  [
    "ThrottlingException",
    "KeyRangeThroughput",
    /automatically scaling your table or index.*hot key/,
    /one or more global secondary indexes\. DynamoDB is automatically scaling your index/,
  ],
  ...(["ProvisionedThroughput", "KeyRangeThroughput"] as const).map(
    (each) =>
      [
        "ProvisionedThroughputExceededException",
        each,
        /provisioned throughput for the table/,
        /provisioned throughput for one or more global secondary indexes/,
      ] as const,
  ),
] as const) {
  test(`the message of ${exception} fits the reason ${limit}Exceeded`, (t) => {
    for (const subject of ["TableRead", "TableWrite", "IndexRead", "IndexWrite"] as const) {
      const reason: ThrottlingReason = `${subject}${limit}Exceeded`;
      const { body } = new ThrottledError({ exception, reason, resource: "orders" });
      t.regex(String(body.message), subject === "IndexWrite" ? indexWriteMessage : message, reason);
    }
  });
}

const TableName = "capped";
const Key = { id: { S: "a" } };
const Item = { ...Key, text: { S: "x".repeat(390_000) } };

for (const [operation, OnDemandThroughput] of [
  ["putItem", { MaxWriteRequestUnits: 1 }],
  ["getItem", { MaxReadRequestUnits: 1 }],
] as const) {
  test(`${operation} above a table's on-demand maximum gets an error that names it [check]`, async (t) => {
    const table = {
      TableName,
      KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
      AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
      BillingMode: "PAY_PER_REQUEST",
      OnDemandThroughput,
    };
    await everySeedPasses(
      async ({ client }) => {
        const db = new DynamoDB({ ...client, maxAttempts: 1 });
        await db.putItem({ TableName, Item });
        await t.throwsAsync(
          async () => {
            for (let count = 0; count < 5; count += 1)
              await (operation === "putItem"
                ? db.putItem({ TableName, Item })
                : db.getItem({ TableName, Key }));
          },
          { name: "ThrottlingException", message: maximum },
        );
      },
      { tables: [table], seeds: 1, faults: "none", page: false, quiet: true },
    );
  });
}
