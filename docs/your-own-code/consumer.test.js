// A consumer sums the sales in a stream. After a crash, it restarts and reads the same records again.

import assert from "node:assert/strict";
import test from "node:test";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { table } from "./table.js";

const sales = table("sales", {
  StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" },
});
const Key = { id: "all" };

/** Reads the stream from the beginning until it has yielded `count` records. */
async function* recordsOf(streams, clock, count) {
  const { Streams } = await streams.listStreams({ TableName: "sales" });
  const { StreamArn } = Streams[0];
  const { StreamDescription } = await streams.describeStream({ StreamArn });
  const { ShardId } = StreamDescription.Shards[0];
  const from = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
  let { ShardIterator } = await streams.getShardIterator(from);
  for (let seen = 0; seen < count; await clock.sleep(100)) {
    const { Records, NextShardIterator } = await streams.getRecords({ ShardIterator });
    yield* Records;
    seen += Records.length;
    ShardIterator = NextShardIterator;
  }
}

const addUp = (db, { dynamodb }) =>
  db.update({
    TableName: "totals",
    Key,
    UpdateExpression: "ADD amount :amount",
    ExpressionAttributeValues: { ":amount": Number(dynamodb.NewImage.amount.N) },
  });

/** Idempotent: a redelivered record overwrites the same attribute. */
const keep = (db, { dynamodb }) =>
  db.update({
    TableName: "totals",
    Key,
    UpdateExpression: "SET #sale = :amount",
    ExpressionAttributeNames: { "#sale": dynamodb.Keys.id.S },
    ExpressionAttributeValues: { ":amount": Number(dynamodb.NewImage.amount.N) },
  });

const sellsForThirty =
  (take) =>
  async ({ client, process }) => {
    const db = DynamoDBDocument.from(new DynamoDBClient(client));
    await db.put({ TableName: "sales", Item: { id: "s-1", amount: 10 } });
    await db.put({ TableName: "sales", Item: { id: "s-2", amount: 20 } });
    await process("consumer", async ({ clock }) => {
      const streams = new DynamoDBStreams(client);
      for await (const record of recordsOf(streams, clock, 2)) await take(db, record);
    });
    const { Item } = await db.get({ TableName: "totals", Key, ConsistentRead: true });
    const { id, ...amounts } = Item;
    assert.equal(
      Object.values(amounts).reduce((sum, amount) => sum + amount, 0),
      30,
    );
  };

const options = { tables: [sales, table("totals")] };

test("a redelivered record is counted twice", () =>
  assert.rejects(everySeedPasses(sellsForThirty(addUp), options), /[4-9]0 !== 30/));

test("an amount stored under its sale ID is counted once", () =>
  everySeedPasses(sellsForThirty(keep), options));
