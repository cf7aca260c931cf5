// Two concurrent visits increment a counter, with a read-modify-write or with an atomic update.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const TableName = "pages";
const Key = { id: "home" };

const readAndWrite = async (db) => {
  const { Item } = await db.get({ TableName, Key, ConsistentRead: true });
  await db.put({ TableName, Item: { ...Key, visits: (Item?.visits ?? 0) + 1 } });
};

const add = (db) =>
  db.update({
    TableName,
    Key,
    UpdateExpression: "ADD visits :one",
    ExpressionAttributeValues: { ":one": 1 },
  });

const countsBoth =
  (visit) =>
  async ({ client, process }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    await Promise.all([process("ann", () => visit(db)), process("bob", () => visit(db))]);
    const { Item } = await db.get({ TableName, Key, ConsistentRead: true });
    assert.equal(Item.visits, 2);
  };

// Faults are off because ADD is not idempotent: if a response is lost, the SDK's retry adds again.
const options = { tables: [table(TableName)], faults: "none" };

test("without a condition, one visit overwrites the other", () =>
  assert.rejects(everySeedPasses(countsBoth(readAndWrite), options), /1 !== 2/));

test("an atomic update counts both visits", () => everySeedPasses(countsBoth(add), options));
