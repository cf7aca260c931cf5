import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { type BatchWriteCommandInput, DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import test from "ava";
import { everySeedPasses } from "../../clock/every-seed-passes.ts";
import { call } from "../call.ts";
import { withTable } from "../region.test-helper.ts";

const keys = ["1", "2.50", "3e0"].map((N) => ({ pk: { S: "a" }, sk: { N } }));

/** Calls the operation with every item but the first throttled, and returns the JSON of the response. */
async function callThrottled(operation: string, orders: object) {
  const { region, account } = await withTable();
  await region.wait(60_000);
  let requests = 0;
  const throttled = { kind: "rejected", reason: "throttled" } as Awaited<
    ReturnType<typeof region.ask>
  >;
  const ask: typeof region.ask = async (request) =>
    requests++ === 0 ? region.ask(request) : throttled;
  const { body } = await call(operation, { RequestItems: { orders } }, { ...region, ask }, account);
  return JSON.parse(JSON.stringify(body));
}

test("UnprocessedItems contains the puts and deletes as they were sent", async (t) => {
  const writes = [
    { PutRequest: { Item: keys[0] } },
    { PutRequest: { Item: { ...keys[1], data: { M: { bytes: { B: "AAE=" } } } } } },
    { DeleteRequest: { Key: keys[2] } },
  ];
  t.deepEqual((await callThrottled("BatchWriteItem", writes)).UnprocessedItems, {
    orders: writes.slice(1),
  });
});

test("UnprocessedKeys contains the keys and options as they were sent", async (t) => {
  const options = {
    ConsistentRead: true,
    ProjectionExpression: "#n",
    ExpressionAttributeNames: { "#n": "name" },
  };
  const { UnprocessedKeys } = await callThrottled("BatchGetItem", { ...options, Keys: keys });
  t.deepEqual(UnprocessedKeys, { orders: { ...options, Keys: keys.slice(1) } });
});

test("the document client's retry loop passes under random faults", async (t) => {
  const table = {
    TableName: "orders",
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "N" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  };
  let retries = 0;
  await everySeedPasses(
    async ({ client }) => {
      const db = DynamoDBDocument.from(new DynamoDBClient(client));
      let RequestItems: BatchWriteCommandInput["RequestItems"] = {
        orders: Array.from({ length: 10 }, (_, id) => ({ PutRequest: { Item: { id } } })),
      };
      while (RequestItems?.orders !== undefined) {
        ({ UnprocessedItems: RequestItems } = await db.batchWrite({ RequestItems }));
        if (RequestItems?.orders !== undefined) retries += 1;
      }
      t.is((await db.scan({ TableName: "orders", ConsistentRead: true })).Count, 10);
    },
    { tables: [table], seeds: 20, page: false },
  );
  t.true(retries > 0);
});
