// Prints a hash of what a program on the AWS SDK sees on some seeds: the same on every Node.

import { createHash, randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import { everySeedPasses } from "../dist/api/aws.js";

const orders = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};
const seen = createHash("sha256");

const worker = async ({ client }) => {
  const db = DynamoDBDocument.from(new DynamoDBClient(client));
  for (let count = 0; count < 4; count += 1) {
    const Item = { id: randomUUID(), share: Math.random(), at: new Date().toISOString() };
    const said = await db.put({ TableName: "orders", Item }).then(
      () => "written",
      ({ name }) => name,
    );
    await sleep(Math.random() * 20);
    seen.update(JSON.stringify([Item, said, Date.now(), performance.now()]));
  }
};

await everySeedPasses(
  ({ process }) => Promise.all([process("one", worker), process("two", worker)]),
  { tables: [orders], seeds: 20 },
);
process.stdout.write(`${seen.digest("hex").slice(0, 16)}\n`);
