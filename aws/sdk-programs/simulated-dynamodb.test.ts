import {
  CreateTableCommand,
  type CreateTableCommandInput,
  DynamoDBClient,
  GetItemCommand,
  PutItemCommand,
  waitUntilTableExists,
} from "@aws-sdk/client-dynamodb";
import test from "ava";
import { everySeedPasses, simulatedDynamoDB } from "../../api/aws.ts";

const orders: CreateTableCommandInput = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};
const Item = { id: { S: "o-1" } };
const read = new GetItemCommand({ TableName: "orders", Key: Item, ConsistentRead: true });

/** A module-level client, as application code would create it. */
const client = new DynamoDBClient(simulatedDynamoDB());

test("a client that is created once uses the Region of whichever run calls it", async (t) => {
  let runs = 0;
  await everySeedPasses(
    async () => {
      runs += 1;
      if ((await client.send(read)).Item !== undefined) throw new Error("of another run");
      await client.send(new PutItemCommand({ TableName: "orders", Item }));
    },
    { tables: [orders], seeds: 3 },
  );
  t.is(runs, 4);
});

test("outside a run, the client has its own Region in which tables can be created [slow]", async (t) => {
  await client.send(new CreateTableCommand(orders));
  await waitUntilTableExists(
    { client, maxWaitTime: 30, minDelay: 1, maxDelay: 1 },
    { TableName: "orders" },
  );
  await client.send(new PutItemCommand({ TableName: "orders", Item }));
  t.deepEqual((await client.send(read)).Item, Item);
});
