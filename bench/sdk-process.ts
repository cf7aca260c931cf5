/**
 * The child process of `sdk.ts`. Reads and writes one item of a simulated table, alternately with
 * and without the SDK.
 */

import { DynamoDBClient, GetItemCommand, UpdateItemCommand } from "@aws-sdk/client-dynamodb";
import { currentProcessContext } from "../aws/clock/process-context.ts";
import { type Program, runProgram } from "../aws/sdk-programs/run-program.ts";
import type { SdkRates } from "./sdk.ts";

const [calls, rounds] = process.argv.slice(2).map(Number) as [number, number];

const table = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};
const itemKey = { TableName: "orders", Key: { id: { S: "o-1" } } };
const read = { ...itemKey, ConsistentRead: true };
const update = {
  ...itemKey,
  UpdateExpression: "ADD visits :one",
  ExpressionAttributeValues: { ":one": { N: "1" } },
};
const put = { TableName: "orders", Item: { id: { S: "o-1" }, visits: { N: "0" } } };

/** Returns calls per CPU second of this process. */
async function measureRate(sendRequest: () => Promise<unknown>, count: number): Promise<number> {
  const before = process.cpuUsage();
  for (let done = 0; done < count; done += 1) await sendRequest();
  const { user, system } = process.cpuUsage(before);
  return count / ((user + system) / 1e6);
}

const empty = new TextEncoder().encode("{}");
const headers = { "content-type": "application/x-amz-json-1.0" };
const rates: { -readonly [Name in keyof SdkRates]: number[] } = {
  handler: [],
  sdkReads: [],
  sdkWrites: [],
  reads: [],
  writes: [],
  heap: [],
};

const program: Program = async ({ client }) => {
  const handle = async () => ({ response: { statusCode: 200, headers, body: empty } });
  const requestHandler = { ...client.requestHandler, handle };
  const handler = new DynamoDBClient({ ...client, requestHandler });
  const simulated = new DynamoDBClient(client);
  const command = new GetItemCommand(read);
  const change = new UpdateItemCommand(update);
  const { call } = currentProcessContext()!;
  let writes = 0;
  const write = (): Promise<unknown> => {
    writes += 1;
    return writes % 2 === 0 ? call("PutItem", put) : call("UpdateItem", update);
  };
  for (let round = -2; round < rounds; round += 1) {
    const measured = {
      handler: await measureRate(() => handler.send(command), calls),
      sdkReads: await measureRate(() => simulated.send(command), calls),
      sdkWrites: await measureRate(() => simulated.send(change), calls),
      reads: await measureRate(() => call("GetItem", read), calls * 5),
      writes: await measureRate(write, calls * 5),
      heap: heapMegabytes(),
    };
    // The first two rounds are warm-up.
    if (round < 0) continue;
    for (const name of Object.keys(measured) as (keyof SdkRates)[])
      rates[name].push(measured[name]);
  }
};

function heapMegabytes(): number {
  globalThis.gc?.();
  return process.memoryUsage().heapUsed / 1e6;
}

const { failure } = await runProgram(program, {
  seed: 1,
  tables: [table],
  settings: {},
  faults: [],
  processes: [],
  atMost: Number.MAX_SAFE_INTEGER / 1e6,
});
if (failure !== undefined) throw failure.error;
process.stdout.write(JSON.stringify(rates));
