import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import test from "ava";
import { everySeedPasses } from "../sdk-programs/every-seed-passes.ts";
import type { Program } from "../sdk-programs/run-program.ts";

const TableName = "orders";
const KeySchema = [{ AttributeName: "id", KeyType: "HASH" }];
const orders = {
  TableName,
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema,
  GlobalSecondaryIndexes: [{ IndexName: "copy", KeySchema, Projection: { ProjectionType: "ALL" } }],
};

test("the message and the page show the conditions as sent and the write that an index missed", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "quorate-story-"));
  t.teardown(() => rmSync(folder, { recursive: true }));
  const page = join(folder, "page.html");
  const program: Program = async ({ client, process }) => {
    const documents = DynamoDBDocument.from(new DynamoDBClient(client));
    const ConditionExpression = "attribute_not_exists(id)";
    await documents.put({ TableName, Item: { id: "a", n: 1 }, ConditionExpression });
    await process("writer", () => documents.put({ TableName, Item: { id: "a", n: 2 } }));
    const { Count } = await documents.scan({ TableName, IndexName: "copy" });
    if (Count === 0) throw new Error("the order is missing");
  };
  const { message } = await t.throwsAsync(
    everySeedPasses(program, { tables: [orders], lag: "2s", page }),
  );
  for (const text of [message, readFileSync(page, "utf8")]) {
    t.is(text.match(/ConditionExpression/g)?.length, 1);
    t.regex(
      text,
      /attribute_not_exists\(id\).*writer #1.*Scan.*the index was behind: it missed the write of writer #1/s,
    );
    t.regex(text, /QUORATE_SEED=0 n/);
  }
});
