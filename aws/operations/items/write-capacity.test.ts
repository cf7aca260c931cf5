import test from "ava";
import { askOrders } from "../region.test-helper.ts";

test("a write reports its cost on each index, and moving an entry is charged for both locations", async (t) => {
  const ask = await askOrders({
    AttributeDefinitions: [
      { AttributeName: "pk", AttributeType: "S" },
      { AttributeName: "sk", AttributeType: "N" },
      { AttributeName: "due", AttributeType: "S" },
      { AttributeName: "owner", AttributeType: "S" },
    ],
    GlobalSecondaryIndexes: ["due", "owner"].map((AttributeName) => ({
      IndexName: `by-${AttributeName}`,
      KeySchema: [{ AttributeName, KeyType: "HASH" }],
      Projection: { ProjectionType: "KEYS_ONLY" },
    })),
  });
  const put = async (due: string) => {
    const { ConsumedCapacity } = await ask("PutItem", {
      Item: { pk: { S: "a" }, sk: { N: "1" }, due: { S: due }, owner: { S: "me" } },
      ReturnConsumedCapacity: "INDEXES",
    });
    return ConsumedCapacity;
  };
  const units = (CapacityUnits: number) => ({ CapacityUnits });
  t.deepEqual(await put("monday"), {
    TableName: "orders",
    ...units(3),
    Table: units(1),
    GlobalSecondaryIndexes: { "by-due": units(1), "by-owner": units(1) },
  });
  t.deepEqual(await put("friday"), {
    TableName: "orders",
    ...units(3),
    Table: units(1),
    GlobalSecondaryIndexes: { "by-due": units(2) },
  });
});
