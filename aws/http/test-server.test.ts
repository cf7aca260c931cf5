import test from "ava";
import { seconds } from "../../sim/kernel/time.ts";
import { realSetTimeout } from "../clock/real.ts";
import { startTestServer, type TestServerOptions } from "./test-server.ts";

const TableName = "orders";
const keys = (hash: string) => [
  { AttributeName: hash, KeyType: "HASH" },
  { AttributeName: hash === "id" ? "line" : "id", KeyType: "RANGE" },
];
const orders = {
  TableName,
  AttributeDefinitions: ["id", "line", "state"].map((AttributeName) => ({
    AttributeName,
    AttributeType: "S",
  })),
  KeySchema: keys("id"),
  BillingMode: "PAY_PER_REQUEST",
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-state",
      KeySchema: keys("state"),
      Projection: { ProjectionType: "KEYS_ONLY" },
    },
  ],
  LocalSecondaryIndexes: [
    {
      IndexName: "local",
      KeySchema: [keys("id")[0], { AttributeName: "state", KeyType: "RANGE" }],
      Projection: { ProjectionType: "ALL" },
    },
  ],
  StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" },
};
const Key = { id: { S: "a" }, line: { S: "1" } };
const item = (state: string) => ({ TableName, Item: { ...Key, state: { S: state } } });
const query = (name: string, value: string, IndexName?: string) => ({
  TableName,
  IndexName,
  KeyConditionExpression: "#key = :value",
  ExpressionAttributeNames: { "#key": name },
  ExpressionAttributeValues: { ":value": { S: value } },
});

/** Real time stands still, so that no pause counts as a sleep. */
const timing = {
  start: Date.UTC(2026, 0, 1),
  sleeps: new Map(),
  realNow: () => 0,
  isSequential: true,
};

// biome-ignore lint/suspicious/noExplicitAny: the responses are arbitrary JSON
type Send = (operation: string, input: object) => Promise<any>;

async function run(options: Partial<TestServerOptions>, client: (send: Send) => Promise<void>) {
  const defaults = { seed: 1, tables: [orders], faults: [], lag: seconds(2), calm: false };
  const server = await startTestServer({ ...defaults, ...timing, ...options });
  const send: Send = async (operation, input) => {
    const headers = {
      "content-type": "application/x-amz-json-1.0",
      "x-amz-target": `DynamoDB_20120810.${operation}`,
    };
    const body = JSON.stringify(input);
    const response = await fetch(server.url, { method: "POST", headers, body });
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  };
  await client(send).catch(async (error: unknown) => {
    await server.close();
    throw error;
  });
  return (await server.close()).calls;
}

test("a sequential client gets the same stale reads in spite of short pauses [slow]", async (t) => {
  const record = (seed: number, pauseMs: number) =>
    run({ seed }, async (send) => {
      for (let round = 0; round < 12; round += 1) {
        await send("PutItem", item(`s${round}`));
        await new Promise((resolve) => realSetTimeout(resolve, pauseMs));
        await send("GetItem", { TableName, Key });
      }
    });
  const calls = await record(1, 0);
  t.true(calls.some(({ notes }) => notes.length > 0));
  t.deepEqual(await record(1, 15), calls);
  t.notDeepEqual(await record(2, 0), calls);
});

for (const [name, operation, createInput, note] of [
  ["a get", "GetItem", () => ({ TableName, Key }), "stale read"],
  ["a query", "Query", () => query("id", "a"), "stale read"],
  ["a scan", "Scan", () => ({ TableName }), "stale read"],
  ["an LSI query", "Query", () => query("id", "a", "local"), "the index was behind"],
  ["a GSI scan", "Scan", () => ({ TableName, IndexName: "by-state" }), "the index was behind"],
  [
    "a GSI query",
    "Query",
    (state: string) => query("state", state, "by-state"),
    "the index was behind",
  ],
] as const) {
  test(`${name} has a note exactly if it misses a write`, async (t) => {
    const expected: string[][] = [];
    const calls = await run({}, async (send) => {
      for (let round = 0; round < 9; round += 1) {
        const state = `s${round}`;
        const isDelete = round % 3 === 2;
        if (isDelete) await send("DeleteItem", { TableName, Key });
        else if (round % 3 === 0) await send("PutItem", item(state));
        else await send("TransactWriteItems", { TransactItems: [{ Put: item(state) }] });
        const write = expected.push([]);
        for (let read = 0; read < 2; read += 1) {
          const { Item, Items = Item ? [Item] : [] } = await send(operation, createInput(state));
          const states = Items.map((each: { state: { S: string } }) => each.state.S).join();
          const isFresh = states === (isDelete ? "" : state);
          expected.push(isFresh ? [] : [`${note}: it missed the write of program #${write}`]);
        }
      }
    });
    t.deepEqual(
      calls.map(({ notes }) => notes),
      expected,
    );
    t.true(calls.some(({ missedWrite }) => missedWrite !== undefined));
  });
}

test("a read has no note for an item that is outside its range or its page", async (t) => {
  const calls = await run({ sleeps: new Map([[3, 20_000]]) }, async (send) => {
    await send("PutItem", item("new"));
    await send("PutItem", { TableName, Item: { ...Key, line: { S: "2" } } });
    await send("Query", { ...query("id", "a"), Limit: 1 });
    await send("Query", { ...query("id", "a"), ExclusiveStartKey: Key });
    await send("Query", query("state", "old", "by-state"));
    await send("Query", query("id", "a", "local"));
    for (const Segment of [0, 1]) await send("Scan", { TableName, Segment, TotalSegments: 2 });
  });
  t.deepEqual(
    calls.flatMap(({ notes }) => notes),
    [],
  );
});

test("a new table works at once, and polling finds a write in a lagging GSI and in the stream", async (t) => {
  await run({ tables: [] }, async (send) => {
    const StreamArn = (await send("CreateTable", orders)).TableDescription.LatestStreamArn;
    await send("PutItem", item("new"));
    t.is((await send("Query", query("state", "new", "by-state"))).Count, 0);
    t.is((await send("Query", query("state", "new", "by-state"))).Count, 1);
    t.is((await send("DescribeTable", { TableName })).Table.TableStatus, "ACTIVE");
    let records = 0;
    for (const { ShardId } of (await send("DescribeStream", { StreamArn })).StreamDescription
      .Shards) {
      const start = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" };
      records += (await send("GetRecords", await send("GetShardIterator", start))).Records.length;
    }
    t.is(records, 1);
  });
});

test("a client can read the simulated clock, which TTL uses", async (t) => {
  const options = { seed: 1, tables: [], faults: [], lag: undefined, calm: true };
  const server = await startTestServer({ ...options, ...timing });
  t.teardown(() => server.close());
  await fetch(`${server.url}/_quorate/clock`, { method: "POST", body: "2s" });
  const { now } = (await (await fetch(`${server.url}/_quorate`)).json()) as { now: string };
  t.regex(now, /^2026-01-01T00:00:02/);
});

test("TTL deletes an item only once it has expired by the client's clock", async (t) => {
  const options = {
    tables: [{ ...orders, TimeToLiveSpecification: { AttributeName: "due" } }],
    faults: [
      { kind: "delete-expired", afterMs: 0, process: "program", call: 1 },
      { kind: "delay-response", ms: 20_000, process: "program", call: 1 },
    ],
    sleeps: new Map([[3, 11_000]]),
  } as const;
  const calls = await run(options, async (send) => {
    const due = { N: String(timing.start / 1000 + 10) };
    await send("PutItem", { TableName, Item: { ...Key, due } });
    t.truthy((await send("GetItem", { TableName, Key, ConsistentRead: true })).Item);
    t.deepEqual(await send("GetItem", { TableName, Key, ConsistentRead: true }), {});
  });
  t.deepEqual(calls[2]!.notes, ["before the call, TTL deleted 1 expired item of orders"]);
});

test("a transaction that is repeated right after its success is applied once [slow]", async (t) => {
  const add = { UpdateExpression: "ADD n :one", ExpressionAttributeValues: { ":one": { N: "1" } } };
  const TransactItems = [{ Update: { TableName, Key, ...add } }];
  for (const calm of [false, true])
    await run({ calm, lag: undefined }, async (send) => {
      for (let round = 0; round < 40; round += 1) {
        const input = { TransactItems, ClientRequestToken: `t${round}` };
        await send("TransactWriteItems", input);
        await send("TransactWriteItems", input);
      }
      const { Item } = await send("GetItem", { TableName, Key, ConsistentRead: true });
      t.deepEqual(Item.n, { N: "40" });
    });
});

for (const startupMs of [100, 700, 2_500])
  test(`an item expires after the same sleep if the client takes ${startupMs} ms to start`, async (t) => {
    let realMs = 0;
    const machineTime = timing.start + 600;
    const options = {
      tables: [{ ...orders, TimeToLiveSpecification: { AttributeName: "due" } }],
      faults: [{ kind: "delete-expired", afterMs: 0, process: "program", call: 1 }],
      sleeps: new Map([[3, 1_300]]),
      machineTime,
      realNow: () => realMs,
    } as const;
    await run(options, async (send) => {
      realMs = startupMs;
      const due = { N: String(Math.floor((machineTime + startupMs) / 1000) + 1) };
      await send("PutItem", { TableName, Item: { ...Key, due } });
      t.truthy((await send("GetItem", { TableName, Key, ConsistentRead: true })).Item);
      t.deepEqual(await send("GetItem", { TableName, Key, ConsistentRead: true }), {});
    });
  });
