import test from "ava";
import { withTable } from "./region.test-helper.ts";

test("a table accepts items only after the control plane has created it", async (t) => {
  const { ask, region, account } = await withTable();
  const key = { pk: { S: "a" }, sk: { N: "1" } };
  const describe = async (): Promise<unknown> => {
    const { body } = await ask("DescribeTable", { TableName: "orders" });
    return (body as { Table: { TableStatus: string } }).Table.TableStatus;
  };
  t.is(await describe(), "CREATING");
  const early = await ask("GetItem", { TableName: "orders", Key: key });
  t.like(early.body, {
    __type: "com.amazonaws.dynamodb.v20120810#ResourceNotFoundException",
    message: "Requested resource not found",
  });
  await region.wait(account.delays.create);
  t.is(await describe(), "ACTIVE");
});

test("an item is returned as it was put, with numbers normalized and names unchanged", async (t) => {
  const { ask, region } = await withTable();
  await region.wait(60_000);
  const Item = JSON.parse(
    '{"pk":{"S":"a"},"sk":{"N":"01.50e1"},"__proto__":{"S":"text"},"constructor":{"M":{"n":{"N":"-0"}}}}',
  ) as object;
  t.deepEqual(await ask("PutItem", { TableName: "orders", Item }), { status: 200, body: {} });
  const Key = { pk: { S: "a" }, sk: { N: "15" } };
  const { body } = await ask("GetItem", { TableName: "orders", Key, ConsistentRead: true });
  t.is(
    JSON.stringify(body),
    '{"Item":{"pk":{"S":"a"},"sk":{"N":"15"},"__proto__":{"S":"text"},"constructor":{"M":{"n":{"N":"0"}}}}}',
  );
});

test("several constraint violations are reported together, but an invalid table name alone", async (t) => {
  const { ask } = await withTable();
  const item = { pk: { S: "a" }, sk: { N: "1" } };
  const bad = { ReturnConsumedCapacity: "SOME", ReturnValues: "ANY" };
  const both = await ask("PutItem", { TableName: "orders", Item: item, ...bad });
  t.deepEqual(both, {
    status: 400,
    body: {
      __type: "com.amazon.coral.validate#ValidationException",
      message:
        "2 validation errors detected: Value 'SOME' at 'returnConsumedCapacity' failed to satisfy constraint: Member must satisfy enum value set: [INDEXES, TOTAL, NONE]; Value 'ANY' at 'returnValues' failed to satisfy constraint: Member must satisfy enum value set: [ALL_NEW, UPDATED_OLD, ALL_OLD, NONE, UPDATED_NEW]",
    },
  });
  const alone = await ask("PutItem", { TableName: "a b", ...bad });
  t.like(alone.body, {
    message:
      "1 validation error detected: Value 'a b' at 'tableName' failed to satisfy constraint: Member must satisfy regular expression pattern: [a-zA-Z0-9_.-]+",
  });
});

test("JSON of the wrong type is reported as such, and nesting is limited to 32 levels", async (t) => {
  const { ask, region } = await withTable();
  await region.wait(60_000);
  const wrong = await ask("PutItem", { TableName: 3 });
  t.deepEqual(wrong.body, {
    __type: "com.amazon.coral.service#SerializationException",
    Message: "NUMBER_VALUE cannot be converted to String",
  });
  const nested = (levels: number): object => ({
    pk: { S: "a" },
    sk: { N: "1" },
    deep: JSON.parse(`${'{"L":['.repeat(levels)}{"S":""}${"]}".repeat(levels)}`) as object,
  });
  const put = (levels: number) => ask("PutItem", { TableName: "orders", Item: nested(levels) });
  t.is((await put(31)).status, 200);
  for (const levels of [32, 100_000]) {
    const { body } = (await put(levels)) as { readonly body: { readonly message?: string } };
    t.regex(body.message ?? "", /^Nesting Levels have exceeded supported limits/);
  }
});

test("a multi-megabyte request that is entirely invalid gets a short error", async (t) => {
  const { ask } = await withTable();
  const writes = Array.from({ length: 26 }, () => ({ DeleteRequest: { Key: { pk: { S: "a" } } } }));
  const tables = Array.from({ length: 500 }, (_, index) => [`table-${index}`, writes]);
  const { status, body } = await ask("BatchWriteItem", {
    RequestItems: Object.fromEntries(tables),
  });
  t.is(status, 400);
  t.regex(JSON.stringify(body), /10 validation errors detected/);
  t.true(JSON.stringify(body).length < 2_000_000);
});
