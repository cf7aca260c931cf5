// A lock ensures that only one worker sends a report. A stale read lets a second worker acquire it.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const TableName = "locks";
const lock = { id: "report" };

const lookFirst = async (db) => {
  const { Item } = await db.get({ TableName, Key: lock });
  if (Item === undefined) await db.put({ TableName, Item: lock });
  return Item === undefined;
};

const takeIt = async (db) => {
  try {
    await db.put({ TableName, Item: lock, ConditionExpression: "attribute_not_exists(id)" });
    return true;
  } catch (error) {
    if (error.name !== "ConditionalCheckFailedException") throw error;
    return false;
  }
};

const sendsOnce =
  (isMine) =>
  async ({ client, process }) => {
    let sent = 0;
    const worker = async () => {
      if (await isMine(DynamoDBDocument.from(new DynamoDBClient(client)))) sent += 1;
    };
    await process("one", worker);
    await process("two", worker);
    assert.equal(sent, 1);
  };

const options = { tables: [table(TableName)], faults: "none" };

test("an eventually consistent read misses the lock", () =>
  assert.rejects(everySeedPasses(sendsOnce(lookFirst), options), /2 !== 1/));

test("a conditional write grants the lock once", () => everySeedPasses(sendsOnce(takeIt), options));
