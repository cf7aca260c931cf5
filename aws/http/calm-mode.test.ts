import test, { type ExecutionContext } from "ava";
import { defineAttributes, defineIndex, keySchema } from "../storage/store.test-helper.ts";
import { openServedRegion } from "./served-region.ts";

const TableName = "files";
const table = {
  TableName,
  KeySchema: keySchema("file", "part"),
  AttributeDefinitions: defineAttributes({ file: "S", part: "N", owner: "S" }),
  GlobalSecondaryIndexes: [defineIndex("by-owner", "owner")],
  StreamSpecification: { StreamEnabled: true, StreamViewType: "NEW_AND_OLD_IMAGES" },
  BillingMode: "PAY_PER_REQUEST",
};

/** Items of almost 400 KB, all in one partition of the table and one of the GSI. */
const data = { S: "x".repeat(409_000) };
const toKey = (part: number) => ({ file: { S: "a" }, part: { N: `${part}` } });
const toItem = (part: number) => ({ ...toKey(part), owner: { S: "b" }, data });
const list = <Item>(length: number, create: (part: number) => Item) =>
  Array.from({ length }, (_, part) => create(part));

const insert = (part: number) => ({
  Statement: `INSERT INTO files VALUE {'file': 'a', 'part': ${part}, 'owner': 'b', 'data': ?}`,
  Parameters: [data],
});
const byFile = {
  TableName,
  KeyConditionExpression: "#file = :file",
  ExpressionAttributeNames: { "#file": "file" },
  ExpressionAttributeValues: { ":file": { S: "a" } },
};

async function openCalmRegion(t: ExecutionContext, delaysResponses: boolean) {
  const options = { seed: 1, startTime: 0, tables: [table], faults: [], calm: true };
  const region = await openServedRegion({ ...options, delaysResponses });
  t.teardown(() => region.close());
  // biome-ignore lint/suspicious/noExplicitAny: each operation has another response
  return async (operation: string, input: object): Promise<any> => {
    const { status, body } = await region.call(operation, input);
    t.is(status, 200, `${operation}: ${status === 200 || JSON.stringify(body)}`);
    return body;
  };
}

// With delayed responses, the Region has its ordinary network, as under `quorate test`.
for (const delaysResponses of [false, true]) {
  const network = delaysResponses ? "an ordinary network" : "a local network";

  test.serial(
    `calm mode serves the largest batches and transactions on ${network} [slow]`,
    async (t) => {
      const send = await openCalmRegion(t, delaysResponses);
      const puts = list(25, (part) => ({ PutRequest: { Item: toItem(part) } }));
      t.deepEqual(await send("BatchWriteItem", { RequestItems: { files: puts } }), {
        UnprocessedItems: {},
      });
      const TransactItems = list(10, (part) => ({ Put: { TableName, Item: toItem(part) } }));
      await send("TransactWriteItems", { TransactItems });
      const gets = list(10, (part) => ({ Get: { TableName, Key: toKey(part) } }));
      t.is((await send("TransactGetItems", { TransactItems: gets })).Responses.length, 10);
      await send("ExecuteTransaction", { TransactStatements: list(10, (n) => insert(100 + n)) });
      const Statements = list(25, (part) => insert(200 + part));
      const { Responses } = await send("BatchExecuteStatement", { Statements });
      t.deepEqual(
        Responses.filter((each: object) => "Error" in each),
        [],
      );
      const deletes = list(25, (part) => ({ DeleteRequest: { Key: toKey(part) } }));
      t.deepEqual(await send("BatchWriteItem", { RequestItems: { files: deletes } }), {
        UnprocessedItems: {},
      });
      t.is((await send("Query", byFile)).Items[0].part.N, "100");
    },
  );

  test.serial(
    `calm mode serves many of the largest items at once on ${network} [slow]`,
    async (t) => {
      const send = await openCalmRegion(t, delaysResponses);
      const sendAll = (operation: string, create: (part: number) => object) =>
        Promise.all(list(40, (part) => send(operation, { TableName, ...create(part) })));
      await sendAll("PutItem", (part) => ({ Item: toItem(part) }));
      await sendAll("UpdateItem", (part) => ({
        Key: toKey(part),
        UpdateExpression: "SET n = part",
      }));
      const read = await sendAll("GetItem", (part) => ({ Key: toKey(part) }));
      t.deepEqual(
        read.map(({ Item }) => Number(Item.n.N)),
        list(40, Number),
      );
      for (const pages of [
        await sendAll("Query", () => byFile),
        await sendAll("Scan", () => ({ IndexName: "by-owner" })),
      ])
        t.true(pages.every(({ Count }) => Count >= 2));
      await sendAll("DeleteItem", (part) => ({ Key: toKey(part), ReturnValues: "ALL_OLD" }));
      t.is((await send("Scan", { TableName, IndexName: "by-owner" })).Count, 0);
    },
  );
}

test.serial(
  "calm mode serves more writes at once than a disk takes within a timeout [slow]",
  async (t) => {
    const send = await openCalmRegion(t, false);
    await Promise.all(list(400, (part) => send("PutItem", { TableName, Item: toItem(part) })));
  },
);

test("calm mode describes a new GSI as CREATING, and serves it to the next request", async (t) => {
  const send = await openCalmRegion(t, false);
  await send("PutItem", { TableName, Item: toItem(1) });
  const listStatuses = (described: { GlobalSecondaryIndexes: { IndexStatus: string }[] }) =>
    described.GlobalSecondaryIndexes.map(({ IndexStatus }) => IndexStatus);
  const { TableDescription } = await send("UpdateTable", {
    TableName,
    AttributeDefinitions: defineAttributes({ part: "N" }),
    GlobalSecondaryIndexUpdates: [{ Create: defineIndex("by-part", "part") }],
  });
  t.deepEqual(listStatuses(TableDescription), ["ACTIVE", "CREATING"]);
  t.is((await send("Scan", { TableName, IndexName: "by-part" })).Count, 1);
  t.deepEqual(listStatuses((await send("DescribeTable", { TableName })).Table), [
    "ACTIVE",
    "ACTIVE",
  ]);
});
