// Every stored order must have an event in the outbox table, which notifies other services.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const order = {
  TableName: "orders",
  Item: { id: "o-1" },
  ConditionExpression: "attribute_not_exists(id)",
};
const event = { TableName: "outbox", Item: { id: "o-1-placed" } };

const oneAfterTheOther = async (db) => {
  await db.put(order);
  await db.put(event);
};

const together = (db) => db.transactWrite({ TransactItems: [{ Put: order }, { Put: event }] });

/**
 * After a crash, a failed condition means that the order was already placed. A transaction from before
 * the crash can still be in progress, and the SDK does not retry the resulting conflict.
 */
const place = async (db, clock, write) => {
  for (;;) {
    try {
      return await write(db);
    } catch (error) {
      const codes = [error.name, ...(error.CancellationReasons ?? []).map(({ Code }) => Code)];
      if (codes.some((code) => code.startsWith("ConditionalCheckFailed"))) return;
      if (!codes.includes("TransactionConflict")) throw error;
      await clock.sleep(10);
    }
  }
};

const tellsOfTheOrder =
  (write) =>
  async ({ client, process }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    await process("shop", ({ clock }) => place(db, clock, write));
    const { Items } = await db.scan({ TableName: "outbox", ConsistentRead: true });
    assert.equal(Items.length, 1, "nobody hears of the order");
  };

const options = { tables: [table("orders"), table("outbox")] };

test("a crash between the two writes loses the event", () =>
  assert.rejects(everySeedPasses(tellsOfTheOrder(oneAfterTheOther), options), /nobody hears/));

test("a transaction writes both items or neither", () =>
  everySeedPasses(tellsOfTheOrder(together), options));
