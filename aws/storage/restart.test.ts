import { readFileSync } from "node:fs";
import { join } from "node:path";
import test from "ava";
import type { JsonObject } from "../../scenarios/inputs/parsing.ts";
import { createStreams } from "../../sim/kernel/random/random.ts";
import { RecordFile } from "./record-file.ts";
import { SavedState } from "./saved-state.ts";
import {
  createFolder,
  defineAttributes,
  defineIndex,
  defineTable,
  keySchema,
  openFolder,
  type TestServer,
} from "./store.test-helper.ts";
import { dataFileName } from "./table-store.ts";

type Draw = (count: number) => number;

function createDraw(seed: number): Draw {
  const random = createStreams(seed)("restart-test");
  return (count) => random.below(count);
}

const names = ["first", "second", "third"];
const sorted = {
  KeySchema: keySchema("id", "n"),
  AttributeDefinitions: defineAttributes({ id: "S", n: "N", rank: "N" }),
  LocalSecondaryIndexes: [defineIndex("by-rank", "id", "rank")],
};

/** Returns a random call, which the server may reject. */
function drawCall(draw: Draw): readonly [string, object] {
  const pick = <T>(...choices: readonly T[]): T => choices[draw(choices.length)]!;
  const drawKey = () => ({ id: { S: pick("a", "ü\n", "c") }, n: { N: pick("-1.5", "0", "7") } });
  const drawItem = () => ({
    ...drawKey(),
    rank: { N: `${draw(9)}` },
    group: pick<object>({ S: "x" }, { S: "y" }, { N: "1" }),
    data: pick<object>({ B: "AQI=" }, { NS: ["1", "2"] }, { M: { list: { L: [{ NULL: true }] } } }),
  });
  const TableName = pick(...names);
  const ResourceArn = `arn:aws:dynamodb:us-east-1:000000000000:table/${TableName}`;
  const add = { UpdateExpression: "ADD hits :n", ExpressionAttributeValues: { ":n": { N: "1" } } };
  const drawAction = (table: string) =>
    pick<object>(
      { Put: { TableName: table, Item: drawItem() } },
      { Update: { TableName: table, Key: drawKey(), ...add } },
      { Delete: { TableName: table, Key: drawKey() } },
      {
        ConditionCheck: {
          TableName: table,
          Key: drawKey(),
          ConditionExpression: "attribute_exists(id)",
        },
      },
    );
  if (draw(4) > 0) {
    return pick<readonly [string, object]>(
      ["PutItem", { TableName, Item: drawItem() }],
      ["UpdateItem", { TableName, Key: drawKey(), ...add }],
      ["DeleteItem", { TableName, Key: drawKey() }],
      ["BatchWriteItem", { RequestItems: { [TableName]: [{ PutRequest: { Item: drawItem() } }] } }],
      ["TransactWriteItems", { TransactItems: [TableName, pick(...names)].map(drawAction) }],
    );
  }
  const update = (change: object) => ["UpdateTable", { TableName, ...change }] as const;
  const TimeToLiveSpecification = { Enabled: draw(3) > 0, AttributeName: "until" };
  return pick<readonly [string, object]>(
    ["CreateTable", defineTable(TableName, sorted)],
    ["CreateTable", defineTable(TableName, { ...sorted, SSESpecification: { Enabled: true } })],
    [
      "UpdateContinuousBackups",
      { TableName, PointInTimeRecoverySpecification: { PointInTimeRecoveryEnabled: draw(2) > 0 } },
    ],
    ["DeleteTable", { TableName }],
    ["TagResource", { ResourceArn, Tags: [{ Key: pick("team", "cost"), Value: `${draw(9)}` }] }],
    ["UpdateTimeToLive", { TableName, TimeToLiveSpecification }],
    update({
      AttributeDefinitions: defineAttributes({ group: "S" }),
      GlobalSecondaryIndexUpdates: [{ Create: defineIndex("by-group", "group") }],
    }),
    update({ GlobalSecondaryIndexUpdates: [{ Delete: { IndexName: "by-group" } }] }),
    update({ StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_IMAGE" } }),
    update({ StreamSpecification: { StreamEnabled: false } }),
    update({ DeletionProtectionEnabled: draw(2) === 0 }),
    update({ TableClass: "STANDARD_INFREQUENT_ACCESS" }),
    update({ BillingMode: "PAY_PER_REQUEST" }),
    update({
      BillingMode: "PROVISIONED",
      ProvisionedThroughput: { ReadCapacityUnits: 500 + draw(9), WriteCapacityUnits: 500 },
    }),
  );
}

/** Returns everything that the API shows, except the fields that change with time. */
async function readEverything(server: TestServer): Promise<unknown> {
  const tables: object[] = [];
  for (const TableName of await server.listTables()) {
    const table = await server.describe(TableName);
    const indexes = [table.LocalSecondaryIndexes, table.GlobalSecondaryIndexes ?? []].flat();
    const contents = [await server.scan(TableName)];
    for (const { IndexName } of indexes as JsonObject[]) {
      contents.push(await server.scan(TableName, String(IndexName)));
    }
    const ttl = await server.send("DescribeTimeToLive", { TableName });
    const tags = await server.send("ListTagsOfResource", { ResourceArn: table.TableArn });
    const backups = await server.send("DescribeContinuousBackups", { TableName });
    tables.push({ table, contents, ttl, tags, backups });
  }
  const withoutTimedFields = (key: string, value: unknown): unknown =>
    /ItemCount|SizeBytes|LatestRestorable/.test(key) ? undefined : value;
  return JSON.parse(JSON.stringify(tables, withoutTimedFields));
}

for (const seed of [1, 2, 3, 4]) {
  const calm = seed % 2 === 0;
  test(`a restart after random calls finds the same state (seed ${seed}) [slow]`, async (t) => {
    const [folder, draw] = [createFolder(t), createDraw(seed)];
    const tables = names.map((name) => defineTable(name, sorted));
    let server = await openFolder(folder, { seed, calm, tables });
    let successes = 0;
    for (let round = 1; round <= 5; round += 1) {
      for (let step = 0; step < 20; step += 1) {
        const calls = [1, 2, 3].map(() => server.region.call(...drawCall(draw)));
        successes += (await Promise.all(calls)).filter(({ status }) => status === 200).length;
        if (draw(4) === 0) await server.skip("3s");
      }
      await server.skip("30s");
      const before = await readEverything(server);
      server = await openFolder(folder, { seed, calm, startTime: Date.UTC(2027, 0, 1, round) });
      t.deepEqual(await readEverything(server), before);
    }
    t.true(successes > 75, `only ${successes} calls succeeded`);
  });
}

for (const seed of [1, 2, 3]) {
  test(`under faults, every prefix of the log has only whole transactions (seed ${seed}) [slow]`, async (t) => {
    const [folder, draw] = [createFolder(t), createDraw(seed)];
    const tables = names.map((name) => defineTable(name, sorted));
    const server = await openFolder(folder, { seed, calm: false, intensity: 5, tables });
    const transfer = () => {
      const actions = [2, -1, -1].map((amount, index) => ({
        Update: {
          TableName: names[draw(2)],
          Key: { id: { S: `${draw(2)}` }, n: { N: `${index * 2 + draw(2)}` } },
          UpdateExpression: "ADD balance :amount",
          ExpressionAttributeValues: { ":amount": { N: `${amount}` } },
        },
      }));
      return server.region.call("TransactWriteItems", { TransactItems: actions });
    };
    for (let step = 0; step < 60; step += 1) {
      await Promise.all([transfer(), transfer(), transfer()]);
      await server.skip("1s");
    }
    await server.region.close();

    const path = join(folder, dataFileName);
    t.true(readFileSync(path, "utf8").split("\n").length > 30);
    const state = new SavedState();
    new RecordFile(path).read((record) => {
      state.replay(record);
      const items = [...state.tables.values()].flatMap(({ items }) => [...items.values()]);
      const total = items.reduce((sum, text) => sum + Number(JSON.parse(text).balance.N), 0);
      t.is(total, 0);
    });
  });
}
