// Correct programs on popular libraries must pass 100 seeds with the default options.
require("quorate/aws/register");
const assert = require("node:assert/strict");
const test = require("node:test");
const { setTimeout: sleep } = require("node:timers/promises");
const { DynamoDBClient } = require("@aws-sdk/client-dynamodb");
const { DynamoDBDocument } = require("@aws-sdk/lib-dynamodb");
const { everySeedPasses } = require("quorate/aws");

const TableName = "shop";
const tables = [
  {
    TableName,
    AttributeDefinitions: ["pk", "sk"].map((name) => ({ AttributeName: name, AttributeType: "S" })),
    KeySchema: [
      { AttributeName: "pk", KeyType: "HASH" },
      { AttributeName: "sk", KeyType: "RANGE" },
    ],
    BillingMode: "PAY_PER_REQUEST",
  },
];
const orders = [..."abcde"].map((id) => ({ customer: "ann", id, status: "new" }));
const createClient = () => DynamoDBDocument.from(new DynamoDBClient({}));

/** `write` stores a batch and returns the orders that were not processed. */
function testLibrary(name, { write, pay, list }) {
  const program = async () => {
    for (let rest = await write(orders); rest.length > 0; rest = await write(rest)) await sleep(50);
    await pay("a");
    assert.deepEqual(
      (await list()).map(({ id, status }) => `${id} ${status}`),
      ["a paid", "b new", "c new", "d new", "e new"],
    );
  };
  test(name, () => everySeedPasses(program, { tables }));
}

const withKeys = (order) => ({ ...order, pk: order.customer, sk: order.id });

{
  const { paginateQuery } = require("@aws-sdk/lib-dynamodb");
  const db = createClient();
  testLibrary("lib-dynamodb", {
    async write(batch) {
      const shop = batch.map((order) => ({ PutRequest: { Item: withKeys(order) } }));
      const { UnprocessedItems } = await db.batchWrite({ RequestItems: { shop } });
      return (UnprocessedItems.shop ?? []).map(({ PutRequest }) => PutRequest.Item);
    },
    pay(sk) {
      const Item = withKeys({ customer: "ann", id: sk, status: "paid" });
      return db.transactWrite({ TransactItems: [{ Put: { TableName, Item } }] });
    },
    async list() {
      const query = {
        TableName,
        KeyConditionExpression: "pk = :pk",
        ExpressionAttributeValues: { ":pk": "ann" },
        ConsistentRead: true,
      };
      const items = [];
      for await (const page of paginateQuery({ client: db, pageSize: 3 }, query))
        items.push(...page.Items);
      return items;
    },
  });
}

{
  const { Entity } = require("electrodb");
  const text = { type: "string" };
  const Order = new Entity(
    {
      model: { entity: "order", version: "1", service: "shop" },
      attributes: { customer: text, id: text, status: text },
      indexes: {
        byCustomer: {
          pk: { field: "pk", composite: ["customer"] },
          sk: { field: "sk", composite: ["id"] },
        },
      },
    },
    { table: TableName, client: new DynamoDBClient({}) },
  );
  testLibrary("ElectroDB", {
    async write(batch) {
      const { unprocessed } = await Order.put(batch).go();
      return batch.filter(({ id }) => unprocessed.some((key) => key.id === id));
    },
    pay: (id) => Order.patch({ customer: "ann", id }).set({ status: "paid" }).go(),
    async list() {
      const options = { pages: "all", params: { ConsistentRead: true } };
      return (await Order.query.byCustomer({ customer: "ann" }).go(options)).data;
    },
  });
}

{
  const dynamoose = require("dynamoose");
  const attributes = {
    pk: { type: String, hashKey: true },
    sk: { type: String, rangeKey: true },
    customer: String,
    id: String,
    status: String,
  };
  const schema = new dynamoose.Schema(attributes, { timestamps: true });
  const Order = dynamoose.model(TableName, schema, { create: false, waitForActive: false });
  testLibrary("Dynamoose", {
    async write(batch) {
      const { unprocessedItems } = await Order.batchPut(batch.map(withKeys));
      return batch.filter(({ id }) => unprocessedItems.some((item) => item.id === id));
    },
    pay: (sk) => Order.update({ pk: "ann", sk }, { status: "paid" }),
    list: async () => [...(await Order.query("pk").eq("ann").consistent().all().exec())],
  });
}

{
  const toolbox = require("dynamodb-toolbox");
  const { BatchPutRequest, BatchWriteCommand, QueryCommand, UpdateItemCommand, string } = toolbox;
  const table = new toolbox.Table({
    name: TableName,
    partitionKey: { name: "pk", type: "string" },
    sortKey: { name: "sk", type: "string" },
    documentClient: createClient(),
  });
  const schema = toolbox.item({
    customer: string().key().savedAs("pk"),
    id: string().key().savedAs("sk"),
    status: string(),
  });
  const Order = new toolbox.Entity({ name: "order", table, schema });
  testLibrary("DynamoDB-Toolbox", {
    async write(batch) {
      const requests = batch.map((order) => Order.build(BatchPutRequest).item(order));
      const command = table.build(BatchWriteCommand).requests(...requests);
      await toolbox.executeBatchWrite({ maxAttempts: Number.POSITIVE_INFINITY }, command);
      return [];
    },
    pay: (id) =>
      Order.build(UpdateItemCommand).item({ customer: "ann", id, status: "paid" }).send(),
    async list() {
      const query = table.build(QueryCommand).query({ partition: "ann" }).entities(Order);
      const options = { consistent: true, maxPages: Number.POSITIVE_INFINITY };
      return (await query.options(options).send()).Items;
    },
  });
}

{
  const { Table } = require("dynamodb-onetable");
  const text = { type: String };
  const template = (name) => ({ type: String, value: `\${${name}}` });
  const table = new Table({
    name: TableName,
    client: new DynamoDBClient({}),
    partial: false,
    schema: {
      format: "onetable:1.1.0",
      version: "0.0.1",
      indexes: { primary: { hash: "pk", sort: "sk" } },
      models: {
        Order: {
          pk: template("customer"),
          sk: template("id"),
          customer: text,
          id: text,
          status: text,
        },
      },
      params: { timestamps: true },
    },
  });
  const Order = table.getModel("Order");
  testLibrary("OneTable", {
    async write(batch) {
      const requests = {};
      for (const order of batch) await Order.create(order, { batch: requests });
      // OneTable sends unprocessed items again by itself.
      await table.batchWrite(requests);
      return [];
    },
    pay: (id) => Order.update({ customer: "ann", id, status: "paid" }),
    list: async () => [...(await Order.find({ customer: "ann" }, { consistent: true }))],
  });
}
