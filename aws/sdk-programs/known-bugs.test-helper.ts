/** Small programs with well-known bugs, each with its fixed version. */

import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import type { Program, World } from "./run-program.ts";

const TableName = "things";
const Key = { id: "a" };

export const things = {
  TableName,
  AttributeDefinitions: ["id", "owner"].map((name) => ({
    AttributeName: name,
    AttributeType: "S",
  })),
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-owner",
      KeySchema: [{ AttributeName: "owner", KeyType: "HASH" }],
      Projection: { ProjectionType: "ALL" },
    },
  ],
  BillingMode: "PAY_PER_REQUEST",
};

/** Three attempts is the lowest default of any SDK. */
export const connect = ({ client }: World): DynamoDBDocument =>
  DynamoDBDocument.from(new DynamoDBClient({ ...client, maxAttempts: 3 }));

const meetsCondition = (write: Promise<unknown>): Promise<boolean> =>
  write.then(
    () => true,
    (error: Error) => {
      if (error.name !== "ConditionalCheckFailedException") throw error;
      return false;
    },
  );

const read = async (db: DynamoDBDocument) =>
  (await db.get({ TableName, Key, ConsistentRead: true })).Item;

export const knownBugs = {
  "a retried ADD": (isFixed) => async (world) => {
    const db = connect(world);
    const update = db.update({
      TableName,
      Key,
      UpdateExpression: "ADD n :one SET lastRequest = :request",
      ExpressionAttributeValues: { ":one": 1, ":request": "r-1" },
      ...(isFixed && { ConditionExpression: "NOT lastRequest = :request" }),
    });
    await meetsCondition(update);
    assert.equal((await read(db))?.n, 1, "the bug");
  },

  "ignored unprocessed items": (isFixed) => async (world) => {
    const db = connect(world);
    const puts = Array.from({ length: 10 }, (_, n) => ({ PutRequest: { Item: { id: `k${n}` } } }));
    let left = (await db.batchWrite({ RequestItems: { things: puts } })).UnprocessedItems;
    while (isFixed && left?.things !== undefined)
      left = (await db.batchWrite({ RequestItems: left })).UnprocessedItems;
    assert.equal((await db.scan({ TableName, ConsistentRead: true })).Count, 10, "the bug");
  },

  "an unfenced lease": (isFixed) => async (world) => {
    const db = connect(world);
    const acquire = () =>
      db.put({
        TableName,
        Item: { id: "lease", ends: Date.now() + 10_000 },
        ConditionExpression: "attribute_not_exists(id) OR ends < :now",
        ExpressionAttributeValues: { ":now": Date.now() },
      });
    const work = async (name: string): Promise<void> => {
      while (!(await meetsCondition(acquire()))) await sleep(3_000);
      const item = await read(db);
      const version = item?.version ?? 0;
      const write = db.put({
        TableName,
        Item: { ...item, ...Key, [name]: true, version: version + 1 },
        ...(isFixed && {
          ConditionExpression: "attribute_not_exists(id) OR version = :version",
          ExpressionAttributeValues: { ":version": version },
        }),
      });
      if (!(await meetsCondition(write))) await work(name);
    };
    await Promise.all(["ann", "bob"].map((name) => world.process(name, () => work(name))));
    const item = await read(db);
    assert.ok(item?.ann && item.bob, "the bug");
  },

  "a lost heartbeat response": (isFixed) => async (world) => {
    const db = connect(world);
    await db.put({ TableName, Item: { ...Key, version: 0 } });
    for (let version = 0; version < 3; version += 1) {
      await sleep(1_000);
      const heartbeat = db.update({
        TableName,
        Key,
        UpdateExpression: "SET version = :new",
        ConditionExpression: isFixed ? "version IN (:old, :new)" : "version = :old",
        ExpressionAttributeValues: { ":old": version, ":new": version + 1 },
      });
      assert.ok(await meetsCondition(heartbeat), "the bug");
    }
  },

  "a GSI read 500 ms after the write": (isFixed) => async (world) => {
    const db = connect(world);
    await db.put({ TableName, Item: { ...Key, owner: "ann" } });
    for (;;) {
      await sleep(500);
      const { Count } = await db.query({
        TableName,
        IndexName: "by-owner",
        KeyConditionExpression: "#owner = :owner",
        ExpressionAttributeNames: { "#owner": "owner" },
        ExpressionAttributeValues: { ":owner": "ann" },
      });
      if (Count === 1) return;
      assert.ok(isFixed, "the bug");
    }
  },
} satisfies Record<string, (isFixed: boolean) => Program>;

export const afterAMinute =
  (program: Program): Program =>
  async (world) => {
    await sleep(60_000);
    await program(world);
  };
