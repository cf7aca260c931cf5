// A client writes an order and immediately queries a GSI for the customer's orders.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const orders = table("orders", {
  AttributeDefinitions: [
    { AttributeName: "id", AttributeType: "S" },
    { AttributeName: "customer", AttributeType: "S" },
  ],
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-customer",
      KeySchema: [{ AttributeName: "customer", KeyType: "HASH" }],
      Projection: { ProjectionType: "ALL" },
    },
  ],
});

const order = { id: "o-1", customer: "ann" };

const ofIndex = async (db) => {
  const { Items } = await db.query({
    TableName: "orders",
    IndexName: "by-customer",
    KeyConditionExpression: "customer = :customer",
    ExpressionAttributeValues: { ":customer": order.customer },
  });
  return Items;
};

const withOwnWrite = async (db) => {
  const others = (await ofIndex(db)).filter(({ id }) => id !== order.id);
  return [...others, order];
};

const showsTheOrder =
  (ordersOf) =>
  async ({ client }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    await db.put({ TableName: "orders", Item: order });
    assert.deepEqual(await ordersOf(db), [order]);
  };

const options = { tables: [orders] };

test("a GSI query misses the new order", () =>
  assert.rejects(everySeedPasses(showsTheOrder(ofIndex), options), /deep-equal/));

test("merging the client's own write shows the new order", () =>
  everySeedPasses(showsTheOrder(withOwnWrite), options));
