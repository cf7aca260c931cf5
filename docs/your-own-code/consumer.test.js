// A Lambda function issues a receipt for each sale. Lambda delivers each record at least once.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument, paginateScan } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const sales = table("sales", {
  StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
});

const issuesTwoReceipts =
  (chooseId) =>
  async ({ client, streamHandler }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    const stream = streamHandler("sales", async ({ Records }) => {
      for (const record of Records) {
        const Item = { id: chooseId(record), sale: record.dynamodb.Keys.id.S };
        await db.put({ TableName: "receipts", Item });
      }
    });
    await db.put({ TableName: "sales", Item: { id: "sale-1", amount: 10 } });
    await db.put({ TableName: "sales", Item: { id: "sale-2", amount: 20 } });
    await stream.drained();
    let receipts = 0;
    const pages = paginateScan({ client: db }, { TableName: "receipts", ConsistentRead: true });
    for await (const page of pages) receipts += page.Count;
    assert.equal(receipts, 2);
  };

const randomId = () => crypto.randomUUID();
/** Idempotent: a redelivered record overwrites the same receipt. */
const eventId = (record) => record.eventID;

const options = { tables: [sales, table("receipts")] };

test("a redelivered record gets a second receipt", () =>
  assert.rejects(everySeedPasses(issuesTwoReceipts(randomId), options), /[3-9] !== 2/));

test("a receipt stored under its event ID is issued once", () =>
  everySeedPasses(issuesTwoReceipts(eventId), options));
