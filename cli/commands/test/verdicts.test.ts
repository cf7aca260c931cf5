import { once } from "node:events";
import { symlinkSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import test, { type ExecutionContext } from "ava";
import { findPythonWithPytest } from "../../../scripts/requirements.js";
import { createTestCli } from "../../commands.test-helper.ts";

test("--port serves every run on that port, unless it is in use [slow]", async (t) => {
  const other = createServer().listen(0, "127.0.0.1");
  await once(other, "listening");
  const { port } = other.address() as AddressInfo;
  const script = `require("http").request("http://127.0.0.1:${port}", { method: "POST", headers: { "content-type": "application/x-amz-json-1.0", "x-amz-target": "DynamoDB_20120810.ListTables" } }, () => process.exit(0)).end("{}")`;
  const words = ["test", "--seed", "1", "--port", `${port}`, "--", process.execPath, "-e", script];
  const busy = await createTestCli(t).type(...words);
  t.is(busy.code, 254);
  t.regex(busy.err, new RegExp(`cannot listen on port ${port}: it is in use`));
  await once(other.close(), "close");
  t.regex((await createTestCli(t).type(...words)).out, /verdict: holds/);
});

for (const time of ["yesterday", "2026-02-30", "2026-01-01T09:30:00", "1969-01-01"]) {
  test(`--start ${time} is a usage error`, async (t) => {
    const { code, err } = await createTestCli(t).type("test", "--start", time, "--", "true");
    t.is(code, 254);
    t.regex(err, /invalid --start .* such as 2026-01-01/);
  });
}

const hashKey = (AttributeName: string) => [{ AttributeName, KeyType: "HASH" }];
const table = {
  TableName: "orders",
  BillingMode: "PAY_PER_REQUEST",
  AttributeDefinitions: ["id", "buyer"].map((AttributeName) => ({
    AttributeName,
    AttributeType: "S",
  })),
  KeySchema: hashKey("id"),
  GlobalSecondaryIndexes: [
    { IndexName: "by-buyer", KeySchema: hashKey("buyer"), Projection: { ProjectionType: "ALL" } },
  ],
};

const nodeClient = `
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
const endpoint = process.env.AWS_ENDPOINT_URL;
const db = new DynamoDB({ endpoint });
const TableName = "orders";
const Key = { id: { S: "total" } };
const get = async () => (await db.getItem({ TableName, Key, ConsistentRead: true })).Item;
const putExpiring = async (time) => {
  await db.updateTimeToLive({ TableName, TimeToLiveSpecification: { Enabled: true, AttributeName: "expires" } });
  await db.putItem({ TableName, Item: { ...Key, buyer: { S: "ann" }, expires: { N: String(Math.floor(time / 1000)) } } });
};
const Update = { TableName, Key, UpdateExpression: "ADD n :one", ExpressionAttributeValues: { ":one": { N: "1" } } };
const place = (n) => db.transactWriteItems({ TransactItems: [{ Put: { TableName, Item: { id: { S: "o" + n } } } }, { Update }] });
const placeAll = (each) => Promise.all(Array.from({ length: 20 }, (_, n) => each(n)));
`;

function createProject(t: ExecutionContext, code: string, language: "node" | "python" = "node") {
  t.timeout(600_000);
  const cli = createTestCli(t).with({ now: () => new Date() });
  const modules = fileURLToPath(new URL("../../../node_modules", import.meta.url));
  symlinkSync(modules, join(cli.directory, "node_modules"), "junction");
  const [program, file, text] =
    language === "node"
      ? [process.execPath, "app.mjs", nodeClient + code]
      : [findPythonWithPytest()!, "app.py", code];
  writeFileSync(join(cli.directory, file), text);
  writeFileSync(join(cli.directory, "table.json"), JSON.stringify({ Table: table }));
  return async (flags: string) => {
    const words = `test --json --no-page --table table.json ${flags}`.split(" ");
    return JSON.parse((await cli.type(...words, "--", program, file)).out);
  };
}

test("a sleep counts before a read of an item with a TTL [slow]", async (t) => {
  const run = createProject(
    t,
    `await putExpiring(Date.UTC(2100, 0)); await sleep(1500);
    assert.equal((await db.scan({ TableName, IndexName: "by-buyer" })).Count, 1);`,
  );
  const { verdict, warnings } = await run("--faults none --seeds 1..2");
  t.is(verdict, "holds");
  t.regex(warnings.join(), /sleep of \S+ before request 3 was simulated/);
});

test("an item expires by the client's clock, also in a replay on a later day [slow]", async (t) => {
  const expire = `await putExpiring(Date.now() - 60_000);
    await fetch(endpoint + "/_quorate/clock", { method: "POST", body: "2min" });`;
  const replay = "--calm --faults none --seed 0 --start 2020-01-01";
  const correct = createProject(t, `${expire} assert.equal(await get(), undefined);`);
  t.is((await correct("--calm --seed 1")).verdict, "holds");
  t.is((await correct(replay)).verdict, "holds");
  t.is((await createProject(t, `${expire} assert.ok(await get());`)(replay)).verdict, "broken");
});

test("the replay command restores the server's clock [slow]", async (t) => {
  const run = createProject(
    t,
    "console.log((await db.describeTable({ TableName })).Table.CreationDateTime); process.exit(1);",
  );
  const before = Date.now();
  const found = (await run("--seed 0")).run;
  const start = /--start (\S+)/.exec(found.replay)![1]!;
  t.true(Date.parse(start) > before - 1_000 && Date.parse(start) <= Date.now());
  t.deepEqual((await run(`--seed 0 --start ${start}`)).run.calls, found.calls);
  t.regex((await run("--seed 0 --start 2020-05-05T12:00:00Z")).run.output, /^2020-05-05T/m);
});

test("concurrent transactions fail unless the client retries conflicts [slow]", async (t) => {
  const { verdict, run, warnings } = await createProject(
    t,
    "await placeAll(place);",
  )("--seeds 1..10");
  t.is(verdict, "broken");
  t.regex(run.output, /TransactionConflict/);
  t.regex(warnings.join(), /made concurrent calls/);
  const fixed = createProject(
    t,
    `const retry = (n) => place(n).catch(async (error) => {
      if (!error.CancellationReasons) throw error;
      await sleep(Math.random() * 50);
      return retry(n);
    });
    await placeAll(retry);
    assert.equal((await get()).n.N, "20");`,
  );
  t.is((await fixed("--seeds 1..2")).verdict, "holds");
});

test("transactions from boto3 threads conflict [needs boto3] [needs pytest]", async (t) => {
  const code = `
import boto3, os
from concurrent.futures import ThreadPoolExecutor
db = boto3.client("dynamodb", endpoint_url=os.environ["AWS_ENDPOINT_URL"])
put = lambda id: {"Put": {"TableName": "orders", "Item": {"id": {"S": id}}}}
place = lambda n: db.transact_write_items(TransactItems=[put(f"o{n}"), put("total")])
list(ThreadPoolExecutor(8).map(place, range(16)))
`;
  const { verdict, run } = await createProject(t, code, "python")("--faults none --seeds 1..10");
  t.is(verdict, "broken");
  t.regex(run.output, /TransactionConflict/);
});
