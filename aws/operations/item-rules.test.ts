/** Rules of the item operations that depend on the simulated Region, tested through the SDK. */

import { type AttributeValue, type CreateTableInput, DynamoDB } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import test from "ava";
import { everySeedPasses } from "../../api/aws.ts";

const TableName = "orders";
const hashKey = (AttributeName: string) => [{ AttributeName, KeyType: "HASH" as const }];
const strings = (...names: string[]) =>
  names.map((AttributeName) => ({ AttributeName, AttributeType: "S" as const }));
const index = {
  IndexName: "by-g",
  KeySchema: hashKey("g"),
  Projection: { ProjectionType: "INCLUDE" as const, NonKeyAttributes: ["m"] },
};
const plain: CreateTableInput = {
  TableName: "plain",
  AttributeDefinitions: strings("id"),
  KeySchema: hashKey("id"),
  BillingMode: "PAY_PER_REQUEST",
};
const orders: CreateTableInput = {
  ...plain,
  TableName,
  AttributeDefinitions: strings("id", "g"),
  GlobalSecondaryIndexes: [index],
  StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" },
};
const Key = { id: { S: "a" } };
const text = (length: number) => ({ S: "x".repeat(length) });
const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

const run = (use: (db: DynamoDB, streams: DynamoDBStreams) => Promise<void>, calm = true) =>
  everySeedPasses(({ client }) => use(new DynamoDB(client), new DynamoDBStreams(client)), {
    tables: [orders, plain],
    seeds: 1,
    faults: "none",
    page: false,
    quiet: true,
    calm,
  });

async function listEvents(streams: DynamoDBStreams): Promise<unknown[]> {
  await sleep(1000);
  const { StreamArn } = (await streams.listStreams({ TableName })).Streams![0]!;
  const events: unknown[] = [];
  for (const { ShardId } of (await streams.describeStream({ StreamArn })).StreamDescription!
    .Shards!) {
    const start = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" as const };
    const { ShardIterator } = await streams.getShardIterator(start);
    const { Records } = await streams.getRecords({ ShardIterator });
    events.push(...Records!.map(({ eventName }) => eventName));
  }
  return events;
}

test("an update that only removes creates no item and no stream record", async (t) => {
  await run(async (db, streams) => {
    const remove = { TableName, Key, UpdateExpression: "REMOVE holder" };
    t.is((await db.updateItem({ ...remove, ReturnValues: "ALL_NEW" })).Attributes, undefined);
    await db.updateItem({ TableName, Key, AttributeUpdates: { holder: { Action: "DELETE" } } });
    await db.transactWriteItems({ TransactItems: [{ Update: remove }] });
    t.is((await db.getItem({ TableName, Key })).Item, undefined);
    t.deepEqual(await listEvents(streams), []);
    await db.updateItem({ TableName, Key });
    t.deepEqual((await db.getItem({ TableName, Key })).Item, Key);
  });
});

test("the order of a map or a set is not a change for streams and indexes", async (t) => {
  await run(async (db, streams) => {
    const [x, g] = [{ N: "1" }, { S: "g" }];
    const put = async (Item: Record<string, AttributeValue>) =>
      (await db.putItem({ TableName, Item, ReturnConsumedCapacity: "TOTAL" })).ConsumedCapacity
        ?.CapacityUnits;
    t.is(await put({ ...Key, g, m: { M: { x, y: { SS: ["p", "q"] } } } }), 2);
    const reordered = { m: { M: { y: { SS: ["q", "p"] }, x } }, g, ...Key };
    t.is(await put(reordered), 1);
    t.deepEqual(await listEvents(streams), ["INSERT"]);
    t.is(await put({ ...reordered, notProjected: x }), 1);
  });
});

test("an eventually consistent read costs half a unit, with and without calm", async (t) => {
  for (const calm of [true, false]) {
    await run(async (db) => {
      const options = { TableName, ReturnConsumedCapacity: "TOTAL" as const };
      const reads = [
        await db.getItem({ ...options, Key }),
        await db.getItem({ ...options, Key, ConsistentRead: true }),
        await db.query({
          ...options,
          IndexName: "by-g",
          KeyConditionExpression: "g = :g",
          ExpressionAttributeValues: { ":g": { S: "g" } },
        }),
      ];
      t.deepEqual(
        reads.map(({ ConsumedCapacity }) => ConsumedCapacity?.CapacityUnits),
        [0.5, 1, 0.5],
      );
    }, calm);
  }
});

test("an index key that is copied from another attribute must fit the limit", async (t) => {
  await run(async (db) => {
    await db.putItem({ TableName, Item: { ...Key, long: text(2049) } });
    const copy = { UpdateExpression: "SET g = #l", ExpressionAttributeNames: { "#l": "long" } };
    await t.throwsAsync(db.updateItem({ TableName, Key, ...copy }), {
      message: /Size limit exceeded/,
    });
  });
});

test("a backfill leaves out items with an empty or oversized index key", async (t) => {
  await run(async (db) => {
    for (const length of [0, 1, 2048, 2049]) {
      await db.putItem({ TableName: "plain", Item: { id: { S: `${length}` }, g: text(length) } });
    }
    await db.updateTable({
      TableName: "plain",
      AttributeDefinitions: strings("g"),
      GlobalSecondaryIndexUpdates: [{ Create: index }],
    });
    await sleep(20_000);
    const { Items } = await db.scan({ TableName: "plain", IndexName: "by-g" });
    t.deepEqual(Items!.map(({ id }) => id!.S).sort(), ["1", "2048"]);
  });
});

test("an LSI query returns only projected attributes, although its filter reads others", async (t) => {
  await run(async (db) => {
    const KeySchema = (AttributeName: string) => [
      ...hashKey("id"),
      { AttributeName, KeyType: "RANGE" as const },
    ];
    await db.createTable({
      ...plain,
      TableName: "sorted",
      AttributeDefinitions: strings("id", "sk", "g"),
      KeySchema: KeySchema("sk"),
      LocalSecondaryIndexes: [{ ...index, KeySchema: KeySchema("g") }],
    });
    const projected = { ...Key, sk: text(1), g: text(1), m: text(1) };
    await db.putItem({ TableName: "sorted", Item: { ...projected, note: text(1) } });
    const { Items } = await db.query({
      TableName: "sorted",
      IndexName: "by-g",
      KeyConditionExpression: "id = :id",
      FilterExpression: "attribute_exists(note)",
      ExpressionAttributeValues: { ":id": Key.id },
    });
    t.deepEqual(Items, [projected]);
  });
});

test("a transaction reports the capacity of each table and index", async (t) => {
  await run(async (db) => {
    await db.putItem({ TableName: "plain", Item: { ...Key, data: text(5000) } });
    const transaction = {
      TransactItems: [
        { Put: { TableName, Item: { ...Key, g: { S: "g" } } } },
        { Delete: { TableName: "plain", Key } },
      ],
      ClientRequestToken: "token",
      ReturnConsumedCapacity: "INDEXES" as const,
    };
    t.like((await db.transactWriteItems(transaction)).ConsumedCapacity, [
      { TableName, CapacityUnits: 3, GlobalSecondaryIndexes: { "by-g": { CapacityUnits: 1 } } },
      { TableName: "plain", WriteCapacityUnits: 10 },
    ]);
    const replay = (await db.transactWriteItems(transaction)).ConsumedCapacity!;
    t.is(replay[0]!.ReadCapacityUnits! + replay[1]!.ReadCapacityUnits!, 6);
  });
});
