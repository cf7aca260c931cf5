// Each request must be paid once. The process can crash between making the payment and recording it.

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const request = "request-1";

const withARecord = async (db) => {
  const Key = { id: request };
  const { Item } = await db.get({ TableName: "handled", Key, ConsistentRead: true });
  if (Item !== undefined) return;
  await db.put({ TableName: "payments", Item: { id: randomUUID(), request, amount: 25 } });
  await db.put({ TableName: "handled", Item: Key });
};

/** The request ID is the idempotency key, so a retry overwrites the same item. */
const underTheRequest = (db) =>
  db.put({ TableName: "payments", Item: { id: request, amount: 25 } });

const paysOnce =
  (pay) =>
  async ({ client, process }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    await process("payer", () => pay(db));
    const { Items } = await db.scan({ TableName: "payments", ConsistentRead: true });
    assert.equal(Items.length, 1);
  };

const options = { tables: [table("handled"), table("payments")] };

test("a crash before the payment is recorded causes a duplicate", () =>
  assert.rejects(everySeedPasses(paysOnce(withARecord), options), /2 !== 1/));

test("a payment keyed by the request ID is made once", () =>
  everySeedPasses(paysOnce(underTheRequest), options));
