import { existsSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DynamoDBClient, GetItemCommand, PutItemCommand } from "@aws-sdk/client-dynamodb";
import test from "ava";
import { everySeedPasses, FailedSeed } from "./every-seed-passes.ts";
import type { Program } from "./run-program.ts";

const orders = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};
const Key = { id: { S: "o-1" } };

/** Reads its own write. An eventually consistent read may not see it yet. */
const readsBack =
  (ConsistentRead: boolean): Program =>
  async ({ client }) => {
    const dynamodb = new DynamoDBClient(client);
    await dynamodb.send(new PutItemCommand({ TableName: "orders", Item: Key }));
    const read = new GetItemCommand({ TableName: "orders", Key, ConsistentRead });
    if ((await dynamodb.send(read)).Item === undefined) throw new Error("the order is not there");
  };

test("a failing program is reported with its seed, reproducibly, and gets a report page", async (t) => {
  const page = join(tmpdir(), `quorate-${process.pid}.html`);
  t.teardown(() => rmSync(page, { force: true }));
  const fails = () =>
    t.throwsAsync(everySeedPasses(readsBack(false), { tables: [orders], page }), {
      instanceOf: FailedSeed,
    });
  const first = await fails();
  t.regex(
    first!.message,
    /^the order is not there\n\nThe program fails on seed \d+, without any faults\n/,
  );
  t.true(existsSync(page));
  t.regex(readFileSync(page, "utf8"), /the order is not there/);
  t.is((await fails())!.message, first!.message);
});

test("the fixed program passes on every seed, and so does the original with the calm option [long]", async (t) => {
  await everySeedPasses(readsBack(true), { tables: [orders], seeds: 50 });
  await everySeedPasses(readsBack(false), { tables: [orders], seeds: 50, calm: true });
  t.pass();
});
