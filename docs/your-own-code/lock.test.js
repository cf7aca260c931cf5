// A lock must be granted to exactly one of two workers, despite stale reads, retries and crashes.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const TableName = "locks";
const lock = { id: "report" };

const lookFirst = async (db, holder) => {
  const { Item } = await db.get({ TableName, Key: lock });
  if (Item === undefined) await db.put({ TableName, Item: { ...lock, holder } });
  return Item === undefined || Item.holder === holder;
};

const putIf = async (db, holder, condition) => {
  try {
    await db.put({ TableName, Item: { ...lock, holder }, ...condition });
    return true;
  } catch (error) {
    if (error.name !== "ConditionalCheckFailedException") throw error;
    return false;
  }
};

const takeIfFree = (db, holder) =>
  putIf(db, holder, { ConditionExpression: "attribute_not_exists(id)" });

/** A retry finds the lock that its own first attempt wrote, so the condition must allow that. */
const takeIfFreeOrMine = (db, holder) =>
  putIf(db, holder, {
    ConditionExpression: "attribute_not_exists(id) OR holder = :holder",
    ExpressionAttributeValues: { ":holder": holder },
  });

const grantsOnce =
  (acquire) =>
  async ({ client, process }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    let holders = 0;
    for (const name of ["one", "two"]) {
      if (await process(name, () => acquire(db, name))) holders += 1;
    }
    assert.equal(holders, 1);
  };

const options = { tables: [table(TableName)] };

test("an eventually consistent read misses the lock", () =>
  assert.rejects(everySeedPasses(grantsOnce(lookFirst), options), /2 !== 1/));

test("a retried conditional write fails on its own lock", () =>
  assert.rejects(everySeedPasses(grantsOnce(takeIfFree), options), /0 !== 1/));

test("a condition that recognizes the holder grants the lock once", () =>
  everySeedPasses(grantsOnce(takeIfFreeOrMine), options));
