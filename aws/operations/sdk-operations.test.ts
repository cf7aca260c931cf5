import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import test from "ava";
import { everySeedPasses } from "../../api/aws.ts";

const TableName = "orders";
const table = {
  TableName,
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" as const }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" as const }],
  BillingMode: "PAY_PER_REQUEST" as const,
};

const withClient = (use: (db: DynamoDBDocument) => Promise<void>) =>
  everySeedPasses(
    ({ client }) =>
      use(DynamoDBDocument.from(new DynamoDBClient({ ...client, endpoint: "http://127.0.0.1" }))),
    { tables: [table], seeds: 1, faults: [] },
  );

const insert = (id: string) => ({ Statement: `INSERT INTO orders VALUE {'id': '${id}'}` });

async function readIds(db: DynamoDBDocument, ...ids: readonly string[]): Promise<unknown> {
  const { Responses } = await db.transactGet({
    TransactItems: ids.map((id) => ({ Get: { TableName, Key: { id } } })),
  });
  return Responses?.map(({ Item }) => Item?.id);
}

test("DeleteItem removes the item and can return it", async (t) => {
  await withClient(async (db) => {
    await db.put({ TableName, Item: { id: "a", total: 3 } });
    const { Attributes } = await db.delete({
      TableName,
      Key: { id: "a" },
      ReturnValues: "ALL_OLD",
    });
    t.deepEqual(Attributes, { id: "a", total: 3 });
    t.deepEqual(await readIds(db, "a"), [undefined]);
  });
});

test("a duplicate insert cancels a whole PartiQL transaction, but only one statement of a batch", async (t) => {
  await withClient(async (db) => {
    await db.executeTransaction({ TransactStatements: [insert("a")] });
    await t.throwsAsync(db.executeTransaction({ TransactStatements: ["a", "b"].map(insert) }), {
      name: "TransactionCanceledException",
    });
    const { Responses } = await db.batchExecuteStatement({ Statements: ["a", "c"].map(insert) });
    t.deepEqual(
      Responses?.map((response) => response.Error?.Code),
      ["DuplicateItem", undefined],
    );
    t.deepEqual(await readIds(db, "a", "b", "c"), ["a", undefined, "c"]);
  });
});
