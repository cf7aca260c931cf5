// Two concurrent visits increment a counter, and each must be counted exactly once.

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

/** The condition makes the update idempotent. A real counter would also remove old IDs. */
const addOnce = async (db, visitId) => {
  try {
    await db.update({
      TableName,
      Key,
      UpdateExpression: "ADD visits :one, visitIds :ids",
      ConditionExpression: "NOT contains(visitIds, :id)",
      ExpressionAttributeValues: { ":one": 1, ":ids": new Set([visitId]), ":id": visitId },
    });
  } catch (error) {
    if (error.name !== "ConditionalCheckFailedException") throw error;
  }
};

const countsBoth =
  (visit) =>
  async ({ client, process }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    await Promise.all(["ann", "bob"].map((name) => process(name, () => visit(db, name))));
    const { Item } = await db.get({ TableName, Key, ConsistentRead: true });
    assert.equal(Item.visits, 2);
  };

const options = { tables: [table(TableName)] };

test("without a condition, one visit overwrites the other", () =>
  assert.rejects(everySeedPasses(countsBoth(readAndWrite), options), /1 !== 2/));

test("an atomic ADD counts a visit again when it is retried", () =>
  assert.rejects(everySeedPasses(countsBoth(add), options), /[3-6] !== 2/));

test("an ADD that records the visit's ID counts it once", () =>
  everySeedPasses(countsBoth(addOnce), options));
