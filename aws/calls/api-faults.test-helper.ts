/** Tables and calls for the tests of the faults that the API reference allows. */

import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { toConsistencySettings } from "../live/consistency-options.ts";
import { type Program, runProgram } from "../sdk-programs/run-program.ts";
import type { ProgramFault } from "./call-fault.ts";
import { readProgramFaults } from "./read-program-faults.ts";

export const TableName = "books";
const key = (name: string, KeyType: "HASH" | "RANGE") => ({ AttributeName: name, KeyType });
export const books = {
  TableName,
  BillingMode: "PAY_PER_REQUEST" as const,
  AttributeDefinitions: ["shelf", "slot", "genre"].map((name) => ({
    AttributeName: name,
    AttributeType: "S" as const,
  })),
  KeySchema: [key("shelf", "HASH"), key("slot", "RANGE")],
  GlobalSecondaryIndexes: [
    {
      IndexName: "by-genre",
      KeySchema: [key("genre", "HASH")],
      Projection: { ProjectionType: "ALL" as const },
    },
  ],
};
const throughput = { ProvisionedThroughput: { ReadCapacityUnits: 50, WriteCapacityUnits: 50 } };
const loans = {
  TableName: "loans",
  AttributeDefinitions: books.AttributeDefinitions.slice(0, 2),
  KeySchema: books.KeySchema,
  ...throughput,
};
export const Keys = ["a1", "a2", "b1", "b2"].map(([shelf, slot]) => ({
  shelf: { S: shelf! },
  slot: { S: slot! },
}));
export const Key = Keys[0]!;
export const details = {
  M: { authors: { SS: ["ann", "bob"] }, Tags: { L: [{ N: "1" }, { N: "2" }] } },
};
const items = Keys.map((each) => ({ ...each, genre: { S: "poetry" }, details }));
const puts = items.map((Item) => ({ PutRequest: { Item } }));
export const inserts = (table: string) =>
  ["8", "9"].map((slot) => ({
    Statement: `INSERT INTO ${table} VALUE {'shelf': 'c', 'slot': '${slot}'}`,
  }));
export const byKey = (name: string, S: string) => ({
  TableName,
  KeyConditionExpression: `${name} = :value`,
  ExpressionAttributeValues: { ":value": { S } },
});

export type Step = (db: DynamoDB) => Promise<unknown>;
export const fill: Step = (db) => db.batchWriteItem({ RequestItems: { books: puts } });
export const create: Step = (db) => db.createTable({ ...loans, TableName: "new" });
export const getArn = async (db: DynamoDB) =>
  (await db.describeTable({ TableName })).Table!.TableArn;
export const Tags = ["one", "two"].map((Key) => ({ Key, Value: "x" }));

/** Runs the steps in order, whether or not they fail. */
export async function run(steps: readonly Step[], faults: readonly ProgramFault[] = []) {
  const program: Program = async ({ client }) => {
    const db = new DynamoDB({ ...client, maxAttempts: 3 });
    for (const step of steps) await step(db).catch(() => {});
  };
  const result = await runProgram(program, {
    seed: 0,
    tables: [books, loans],
    settings: toConsistencySettings({ lag: undefined, calm: true }),
    faults: readProgramFaults(faults),
    processes: [],
    calm: true,
    keepCalls: true,
    atMost: 60_000,
  });
  // biome-ignore lint/suspicious/noExplicitAny: each test reads the response of another operation
  const bodies = result.calls.map(({ response }) => response?.body as any);
  return { ...result, bodies, last: bodies.at(-1) };
}

export const transact: Step = (db) =>
  db.transactWriteItems({
    TransactItems: ["books", "loans"].map((TableName) => ({ Put: { TableName, Item: Key } })),
  });
