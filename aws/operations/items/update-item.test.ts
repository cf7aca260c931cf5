import test from "ava";
import { askOrders } from "../region.test-helper.ts";

const Key = { pk: { S: "a" }, sk: { N: "1" } };

test("an update returns the requested values: all or only updated attributes, old or new", async (t) => {
  const ask = await askOrders();
  await ask("PutItem", {
    Item: { ...Key, n: { N: "1" }, m: { M: { x: { S: "x" }, y: { S: "y" } } } },
  });
  const update = async (ReturnValues: string) =>
    (
      await ask("UpdateItem", {
        Key,
        UpdateExpression: "SET n = n + :one, m.x = :x",
        ExpressionAttributeValues: { ":one": { N: "1" }, ":x": { S: "z" } },
        ReturnValues,
      })
    ).Attributes;
  const item = (n: number, x: string) => ({
    n: { N: String(n) },
    m: { M: { x: { S: x }, y: { S: "y" } } },
  });
  t.deepEqual(await update("ALL_OLD"), { ...Key, ...item(1, "x") });
  t.deepEqual(await update("ALL_NEW"), { ...Key, ...item(3, "z") });
  t.deepEqual(await update("UPDATED_OLD"), { n: { N: "3" }, m: { M: { x: { S: "z" } } } });
  t.deepEqual(await update("UPDATED_NEW"), { n: { N: "5" }, m: { M: { x: { S: "z" } } } });
  t.is(await update("NONE"), undefined);
});

test("legacy parameters behave like expressions", async (t) => {
  const ask = await askOrders();
  const answer = await ask("UpdateItem", {
    Key,
    Expected: { n: { Exists: false } },
    AttributeUpdates: {
      n: { Action: "ADD", Value: { N: "2" } },
      tags: { Action: "ADD", Value: { SS: ["x"] } },
      list: { Action: "ADD", Value: { L: [{ S: "first" }] } },
      gone: { Action: "DELETE" },
    },
    ReturnValues: "UPDATED_NEW",
  });
  t.deepEqual(answer.Attributes as object, {
    n: { N: "2" },
    tags: { SS: ["x"] },
    list: { L: [{ S: "first" }] },
  });
  const change = (AttributeUpdates: object) =>
    ask("UpdateItem", { Key, AttributeUpdates, ReturnValues: "UPDATED_NEW" });
  const second = await change({ list: { Action: "ADD", Value: { L: [{ N: "2" }] } } });
  t.deepEqual(second.Attributes as object, { list: { L: [{ S: "first" }, { N: "2" }] } });
  for (const update of [
    { n: { Action: "ADD", Value: { L: [] } } },
    { list: { Action: "ADD", Value: { N: "1" } } },
    { tags: { Action: "DELETE", Value: { NS: ["1"] } } },
  ]) {
    t.is((await change(update)).message, "Type mismatch for attribute to update");
  }
  const again = await ask("UpdateItem", { Key, Expected: { n: { Exists: false } } });
  t.is(again.message, "The conditional request failed");
});

test("table keys cannot be updated, and index keys must keep their type", async (t) => {
  const ask = await askOrders({
    AttributeDefinitions: [
      { AttributeName: "pk", AttributeType: "S" },
      { AttributeName: "sk", AttributeType: "N" },
      { AttributeName: "due", AttributeType: "S" },
    ],
    GlobalSecondaryIndexes: [
      {
        IndexName: "by-due",
        KeySchema: [{ AttributeName: "due", KeyType: "HASH" }],
        Projection: { ProjectionType: "ALL" },
      },
    ],
  });
  const set = async (name: string) =>
    (
      await ask("UpdateItem", {
        Key,
        UpdateExpression: `SET ${name} = :v`,
        ExpressionAttributeValues: { ":v": { N: "1" } },
      })
    ).message;
  t.is(
    await set("sk"),
    "One or more parameter values were invalid: Cannot update attribute sk. This attribute is part of the key",
  );
  t.is(
    await set("due"),
    "One or more parameter values were invalid: Type mismatch for Index Key due Expected: S Actual: N IndexName: by-due",
  );
});
