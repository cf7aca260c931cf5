import { appendFileSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import test, { type ExecutionContext } from "ava";
import type { JsonObject } from "../../scenarios/inputs/parsing.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { replica } from "../../sim/systems/dynamodb/replication-group/replica.ts";
import { paceRegion } from "../clock/paced-region.ts";
import { createAccount } from "../operations/account.ts";
import { createFolder, defineTable, openFolder } from "./store.test-helper.ts";
import { dataFileName, openTableStore } from "./table-store.ts";

const TableName = "orders";

/** Returns a server whose log has the items "a" and "b", on lines 4 and 5. */
async function openOrders(t: ExecutionContext, settings: object = {}, calm = true) {
  const folder = createFolder(t);
  const server = await openFolder(folder, { calm, tables: [defineTable(TableName, settings)] });
  await server.put(TableName, "a");
  await server.put(TableName, "b");
  return { folder, server, path: join(folder, dataFileName) };
}

const countItems = async (folder: string): Promise<number> =>
  (await (await openFolder(folder)).scan(TableName)).length;

test("loading consumes no capacity or time, and adds no stream records", async (t) => {
  const { folder, server } = await openOrders(t, {
    BillingMode: "PROVISIONED",
    ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 1 },
    StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" },
  });
  await server.put(TableName, "large", { text: { S: "x".repeat(300_000) } });
  const { LatestStreamArn: StreamArn } = await server.describe(TableName);

  const next = await openFolder(folder, { calm: false, startTime: Date.UTC(2027, 0, 2) });
  t.like(await next.region.control("GET", "", ""), { age: "0ms", requests: { done: 0 } });
  t.like(await next.describe(TableName), { ItemCount: 3, LatestStreamArn: StreamArn });
  await next.put(TableName, "a", { changed: { BOOL: true } });
  await next.skip("10s");
  const { StreamDescription } = await next.send("DescribeStream", { StreamArn });
  const events: unknown[] = [];
  for (const { ShardId } of (StreamDescription as { Shards: JsonObject[] }).Shards) {
    const from = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
    const { Records } = await next.send("GetRecords", await next.send("GetShardIterator", from));
    events.push(...(Records as JsonObject[]).map(({ eventName }) => eventName));
  }
  t.deepEqual(events, ["MODIFY"]);
});

test("a stream position from before a restart is rejected, so no new record is skipped", async (t) => {
  const StreamSpecification = { StreamEnabled: true, StreamViewType: "KEYS_ONLY" };
  const { folder, server } = await openOrders(t, { StreamSpecification });
  const { LatestStreamArn: StreamArn } = await server.describe(TableName);
  const { StreamDescription } = await server.send("DescribeStream", { StreamArn });
  const next = await openFolder(folder, { calm: false, startTime: Date.UTC(2027, 0, 2) });
  for (const { ShardId } of (StreamDescription as { Shards: JsonObject[] }).Shards) {
    const from = { StreamArn, ShardId, ShardIteratorType: "LATEST" };
    const iterator = await server.send("GetShardIterator", from);
    await t.throwsAsync(next.send("GetRecords", iterator), { message: /ExpiredIterator/ });
    await t.throwsAsync(next.send("GetShardIterator", from), { message: /ResourceNotFound/ });
  }
});

test("DynamoDB Local's files get a warning and are left as they are", async (t) => {
  const folder = createFolder(t);
  writeFileSync(join(folder, "shared-local-instance.db"), "SQLite");
  t.regex((await openFolder(folder)).warnings.join(), /^shared-local-instance.db was not loaded/);
  t.is(readFileSync(join(folder, "shared-local-instance.db"), "utf8"), "SQLite");
});

test("a table with more capacity than the default quota is loaded", async (t) => {
  const { folder, server } = await openOrders(t);
  const ProvisionedThroughput = { ReadCapacityUnits: 90_000, WriteCapacityUnits: 5 };
  const large = { BillingMode: "PROVISIONED", ProvisionedThroughput };
  await server.send("CreateTable", defineTable("large", large));
  t.like(await (await openFolder(folder)).describe("large"), { ProvisionedThroughput });
});

test("reads and restarts write nothing, and a write appends only its item", async (t) => {
  const { folder, path } = await openOrders(t);
  const before = readFileSync(path, "utf8");
  const server = await openFolder(folder);
  await server.scan(TableName);
  await server.describe(TableName);
  await server.put(TableName, "a");
  t.is(readFileSync(path, "utf8"), before);
  await server.put(TableName, "c");
  t.regex(
    readFileSync(path, "utf8").replace(before, ""),
    /^\w{8} \[\{"put":"orders","item":\{"id":\{"S":"c"\}\}\}\]\n$/,
  );
});

test("the log is compacted when it outgrows the data [slow]", async (t) => {
  const { folder, server, path } = await openOrders(t);
  const text = (version: number) => ({ S: `${version}`.padEnd(300_000, "x") });
  for (let version = 0; version < 15; version += 1) {
    await server.put(TableName, "a", { text: text(version) });
    t.true(statSync(path).size < 2_100_000);
  }
  const items = await (await openFolder(folder)).scan(TableName);
  t.is(items.length, 2);
  t.true(items.some((item) => (item.text as JsonObject | undefined)?.S === text(14).S));
});

test("a torn last record is dropped, and later writes are kept", async (t) => {
  const { folder, path } = await openOrders(t);
  writeFileSync(path, readFileSync(path).subarray(0, -5));
  const server = await openFolder(folder);
  t.deepEqual(await server.scan(TableName), [{ id: { S: "a" } }]);
  await server.put(TableName, "c");
  appendFileSync(path, Buffer.alloc(100));
  t.is(await countItems(folder), 2);
});

test("line endings that Git or an editor changed are accepted", async (t) => {
  const { folder, path } = await openOrders(t);
  writeFileSync(path, `\ufeff${readFileSync(path, "utf8").replaceAll("\n", "\r\n").trimEnd()}`);
  await (await openFolder(folder)).put(TableName, "c");
  t.is(await countItems(folder), 3);
});

const damage: readonly (readonly [string, (text: string) => string, RegExp])[] = [
  ["a changed record", (text) => text.replace('"a"', '"x"'), /:4: .* does not match its checksum/],
  ["a changed last record", (text) => text.replace('"b"', '"x"'), /:5: .* checksum/],
  ["a cut snapshot", (text) => text.slice(0, 100), /:2: the file ends before/],
  ["a missing table", (text) => text.replace(/\n.*/, ""), /:3: .* creates the table orders/],
  ["another program's file", () => "mine\n", /:1: expected the header/],
  ["an empty file", () => "", /:1: the file ends before/],
];
for (const [name, change, message] of damage) {
  test(`${name} is reported with its line, and the file is left as it is`, async (t) => {
    const { folder, path } = await openOrders(t);
    const damaged = change(readFileSync(path, "utf8"));
    writeFileSync(path, damaged);
    const error = await t.throwsAsync(openFolder(folder), { instanceOf: RangeError, message });
    t.true(error.message.startsWith(path));
    t.is(readFileSync(path, "utf8"), damaged);
  });
}

test("after a failed save, no write or read succeeds", async (t) => {
  const { server, path } = await openOrders(t);
  rmSync(path);
  await t.throwsAsync(server.put(TableName, "c"), { message: /InternalServerError/ });
  await t.throwsAsync(server.scan(TableName), { message: /InternalServerError/ });
  await server.region.saveFailure;
  await t.throwsAsync(server.region.close(), { message: /^cannot save to / });
});

test("a write that is in flight when the store closes is not acknowledged", async (t) => {
  const { server } = await openOrders(t);
  const write = server.put(TableName, "c");
  await server.region.close();
  await t.throwsAsync(write, { message: /InternalServerError/ });
});

test("a recreated table does not get the items of the deleted one", async (t) => {
  const { folder, server } = await openOrders(t);
  await Promise.all([
    server.region.call("PutItem", { TableName, Item: { id: { S: "late" } } }),
    server.send("DeleteTable", { TableName }),
  ]);
  await server.send("CreateTable", defineTable(TableName));
  await server.put(TableName, "new");
  t.deepEqual(await (await openFolder(folder)).scan(TableName), [{ id: { S: "new" } }]);
});

test("tables with long names, or names that differ only in case, are kept", async (t) => {
  const folder = createFolder(t);
  const server = await openFolder(folder);
  const names = ["ORDERS", "a".repeat(255), "ledger", "orders"];
  for (const name of names) {
    await server.send("CreateTable", defineTable(name));
    await server.put(name, name);
  }
  const next = await openFolder(folder);
  for (const name of names) t.deepEqual(await next.scan(name), [{ id: { S: name } }]);
});

test("TTL deletes a loaded item, and the deletion is saved [slow]", async (t) => {
  const { folder, server } = await openOrders(t);
  const TimeToLiveSpecification = { Enabled: true, AttributeName: "until" };
  await server.skip("1min");
  await server.send("UpdateTimeToLive", { TableName, TimeToLiveSpecification });
  const inAMinute = Date.UTC(2027, 0, 1) / 1000 + 120;
  await server.put(TableName, "a", { until: { N: `${inAMinute}` } });
  await server.region.close();

  const early = await openFolder(folder, { calm: false });
  t.like(await early.send("DescribeTimeToLive", { TableName }), {
    TimeToLiveDescription: { TimeToLiveStatus: "ENABLED" },
  });
  const late = await openFolder(folder, { startTime: Date.UTC(2027, 1, 1) });
  await late.skip("1h");
  await late.region.close();
  t.deepEqual(await (await openFolder(folder)).scan(TableName), [{ id: { S: "b" } }]);
});

test("writes are saved while partitions split [slow]", async (t) => {
  const { folder } = await openOrders(t);
  const store = openTableStore(folder);
  const account = createAccount();
  const quickSplits = {
    splitSizeThreshold: 10_000,
    minSplitDuration: seconds(1),
    maxSplitDuration: seconds(2),
  };
  const system = { tables: [], ...quickSplits };
  const region = store.restore(account, { seed: 1, startTime: 0, processes: ["client"], system });
  const paced = paceRegion(region, region.processes.get("client")!, account);
  for (let index = 0; index < 100; index += 1) {
    const Item = { id: { S: `${index}` }, text: { S: "x".repeat(1_000) } };
    t.like(await store.afterSave(paced.call("PutItem", { TableName, Item })), { status: 200 });
    await paced.skip(2_000);
  }
  t.true(region.simulation.world.instancesOf(replica).some(({ state }) => state.children?.length));
  t.is(await countItems(folder), 102);
});
