import test from "ava";
import { askOrders } from "../region.test-helper.ts";

const key = (sk: number) => ({ pk: { S: "a" }, sk: { N: String(sk) } });
const put = (sk: number, more: object = {}) => ({
  Put: { TableName: "orders", Item: key(sk), ...more },
});

test("a canceled transaction reports a reason for each action", async (t) => {
  const ask = await askOrders();
  await ask("PutItem", { Item: { ...key(1), n: { N: "1" } } });
  const isNew = {
    ConditionExpression: "attribute_not_exists(pk)",
    ReturnValuesOnConditionCheckFailure: "ALL_OLD",
  };
  const answer = await ask("TransactWriteItems", { TransactItems: [put(2), put(1, isNew)] });
  t.deepEqual(answer as object, {
    __type: "com.amazonaws.dynamodb.v20120810#TransactionCanceledException",
    message:
      "Transaction cancelled, please refer cancellation reasons for specific reasons [None, ConditionalCheckFailed]",
    CancellationReasons: [
      { Code: "None" },
      {
        Code: "ConditionalCheckFailed",
        Message: "The conditional request failed",
        Item: { ...key(1), n: { N: "1" } },
      },
    ],
  });
  const left = await ask("GetItem", { Key: key(2) });
  t.is(left.Item, undefined);
});

test("a client request token identifies exactly one transaction", async (t) => {
  const ask = await askOrders();
  const send = (sk: number) =>
    ask("TransactWriteItems", { TransactItems: [put(sk)], ClientRequestToken: "token" });
  t.deepEqual(await send(1), {});
  t.deepEqual(await send(1), {});
  t.is(
    (await send(2)).__type,
    "com.amazonaws.dynamodb.v20120810#IdempotentParameterMismatchException",
  );
});

test("the 4 MB limit counts the values of updates and conditions, but not stored items [slow]", async (t) => {
  const ask = await askOrders();
  const ExpressionAttributeValues = { ":v": { S: "x".repeat(390 * 1024) } };
  const send = (count: number, kind: string, fields: object) =>
    ask("TransactWriteItems", {
      TransactItems: Array.from({ length: count }, (_, sk) => ({
        [kind]: { TableName: "orders", Key: key(sk), ...fields },
      })),
    });
  const update = { UpdateExpression: "SET filler = :v", ExpressionAttributeValues };
  const check = { ConditionExpression: "NOT (other_filler IN (:v))", ExpressionAttributeValues };
  for (const [kind, fields] of [
    ["Update", update],
    ["ConditionCheck", check],
  ] as const) {
    t.deepEqual(await send(10, kind, fields), {});
    t.regex((await send(11, kind, fields)).message!, /cannot exceed 4MB/);
  }
  await ask("UpdateItem", { Key: key(10), ...update });
  t.deepEqual(await send(11, "Delete", {}), {});
});
