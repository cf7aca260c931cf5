import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { everySeedPasses } from "quorate/aws";
import { expect, test } from "vitest";
import { countVisit } from "./app.js";
import { tables } from "./tables.js";

const db = new DynamoDB({});

test("a retried ADD is found", async () => {
  const program = async () => expect(await countVisit("home")).toBe(1);
  await expect(everySeedPasses(program, { tables, page: false })).rejects.toThrow("app.js:9");
});

test("a program can log, and a failure names its line", async () => {
  const program = async () => {
    console.info("a message from the program");
    await db.listTables({});
    throw new Error("the bug");
  };
  await expect(everySeedPasses(program, { page: false })).rejects.toThrow(
    /^the bug.*vitest.test.mjs:17/s,
  );
});
