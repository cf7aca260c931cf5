import { spawn } from "node:child_process";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  CreateTableCommand,
  type CreateTableCommandInput,
  DeleteTableCommand,
  DynamoDBClient,
  GetItemCommand,
  PutItemCommand,
} from "@aws-sdk/client-dynamodb";
import test, { type ExecutionContext } from "ava";
import { findPythonWithBoto3 } from "../../../scripts/requirements.js";
import { createTestCli } from "../../commands.test-helper.ts";
import { memoryIo } from "../../memory-io.test-helper.ts";
import { main } from "../../program.ts";

const orders: CreateTableCommandInput = {
  TableName: "orders",
  AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
  KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
  BillingMode: "PAY_PER_REQUEST",
};

/**
 * Starts the server with an orders table and returns its address. It runs until shutdown is
 * requested.
 */
function serve(t: ExecutionContext, ...flags: readonly string[]) {
  const { directory } = createTestCli(t);
  writeFileSync(join(directory, "orders.json"), JSON.stringify(orders));
  return serveIn(t, directory, ...flags);
}

async function serveIn(t: ExecutionContext, directory: string, ...flags: readonly string[]) {
  let end = (): void => {};
  const askedToEnd = new Promise<void>((resolve) => {
    end = resolve;
  });
  const io = memoryIo({ directory, askedToEnd: () => askedToEnd });
  const code = main(["serve", "--port", "0", "--table", "orders.json", ...flags], io);
  t.teardown(end);
  let isOver = false;
  void code.then(() => {
    isOver = true;
  });
  while (!/http:\S+/.test(io.written.out)) {
    if (isOver) throw new Error(io.written.err);
    await new Promise(setImmediate);
  }
  const [url = ""] = /http:[^\s,]+/.exec(io.written.out) ?? [];
  return { url, io, code, end };
}

test("network clients read their own writes until the server shuts down", async (t) => {
  const { url, io, code, end } = await serve(t);
  const credentials = { accessKeyId: "any", secretAccessKey: "any" };
  const client = new DynamoDBClient({ endpoint: url, region: "eu-central-1", credentials });
  const Item = { id: { S: "o-1" }, total: { N: "12.50" } };
  await client.send(new PutItemCommand({ TableName: "orders", Item }));
  const read = { TableName: "orders", Key: { id: { S: "o-1" } }, ConsistentRead: true };
  t.deepEqual((await client.send(new GetItemCommand(read))).Item?.total, { N: "12.5" });
  client.destroy();
  end();
  t.is(await code, 0);
  t.regex(
    io.written.out,
    /^http:\/\/127\.0\.0\.1:\d+, seed 7\n2 requests, 0 rejected, 0 failed or timed out/,
  );
});

test("the control endpoint advances the clock, injects faults and reports invalid requests [slow]", async (t) => {
  const { url, end, code } = await serve(t);
  const post = async (path: string, body: string): Promise<string> =>
    (await fetch(`${url}/_quorate${path}`, { method: "POST", body })).text();
  const age = async (): Promise<number> =>
    Number(JSON.parse(await (await fetch(`${url}/_quorate`)).text()).age.replace("ms", ""));
  const before = await age();
  await post("/clock", "10min");
  t.true((await age()) >= before + 600_000);
  t.regex(await post("/clock", "soon"), /^expected a duration such as 10min, got "soon"/);
  t.regex(await post("/faults", '[{"kind":"crush"}]'), /there is no kind "crush"; the nearest is/);
  const crash = { kind: "crash", machine: "storage-a-1", from: 0, until: 1_000_000 };
  t.regex(await post("/faults", JSON.stringify([crash])), /"machines"/);
  end();
  await code;
});

test("--keep saves and reloads tables, and deleted tables stay deleted", async (t) => {
  const first = await serve(t, "--keep", "kept");
  const api = (url: string) => ({
    endpoint: url,
    region: "eu-central-1",
    credentials: { accessKeyId: "any", secretAccessKey: "any" },
  });
  const { directory } = first.io;
  const client = new DynamoDBClient(api(first.url));
  await client.send(new CreateTableCommand({ ...orders, TableName: "users" }));
  const Item = { id: { S: "o-1" }, note: { S: "line\nbreak" } };
  await client.send(new PutItemCommand({ TableName: "orders", Item }));
  first.end();
  await first.code;
  t.deepEqual(readdirSync(join(directory, "kept")), ["tables.quorate"]);
  client.destroy();

  const second = await serveIn(t, directory, "--keep", "kept");
  const again = new DynamoDBClient(api(second.url));
  const read = { TableName: "orders", Key: { id: { S: "o-1" } }, ConsistentRead: true };
  t.deepEqual((await again.send(new GetItemCommand(read))).Item, Item);
  await again.send(new DeleteTableCommand({ TableName: "users" }));
  again.destroy();
  second.end();
  await second.code;

  const third = await serveIn(t, directory, "--keep", "kept");
  t.like(await (await fetch(`${third.url}/_quorate`)).json(), {
    tables: { 0: "orders", length: 1 },
  });
  third.end();
  await third.code;
});

test("with DynamoDB Local's flags, tables survive a restart unless -inMemory is given [slow]", async (t) => {
  const { directory } = createTestCli(t);
  const restart = async (table: string, ...flags: string[]) => {
    writeFileSync(join(directory, "orders.json"), JSON.stringify({ ...orders, TableName: table }));
    const { url, end, code } = await serveIn(t, directory, "-sharedDb", ...flags);
    const { tables } = (await (await fetch(`${url}/_quorate`)).json()) as { tables: string[] };
    end();
    await code;
    return tables.sort();
  };
  t.deepEqual(await restart("lost", "-inMemory"), ["lost"]);
  t.deepEqual(readdirSync(directory), ["orders.json"]);
  t.deepEqual(await restart("first"), ["first"]);
  t.deepEqual(await restart("second"), ["first", "second"]);
  t.deepEqual(await restart("alone", "-inMemory"), ["alone"]);
});

test("a second server cannot use the same --keep folder [slow]", async (t) => {
  const { io, end, code } = await serve(t, "--keep", "kept");
  const second = memoryIo({ directory: io.directory });
  t.is(await main(["serve", "--port", "0", "--keep", "kept"], second), 254);
  t.regex(second.written.err, /another server \(process \d+ on .*\) is using/);
  end();
  t.is(await code, 0);
});

test("a write that cannot be saved is not acknowledged, and the server stops with an error", async (t) => {
  const { io, url, code } = await serve(t, "--keep", "kept");
  const path = join(io.directory, "kept/tables.quorate");
  writeFileSync(path, "mine");
  const status = await fetch(url, {
    method: "POST",
    headers: {
      "content-type": "application/x-amz-json-1.0",
      "x-amz-target": "DynamoDB_20120810.PutItem",
    },
    body: JSON.stringify({ TableName: "orders", Item: { id: { S: "o-1" } } }),
  }).then(
    (response) => response.status,
    () => "disconnected",
  );
  t.not(status, 200);
  t.is(await code, 254);
  t.regex(io.written.err, /cannot save to .*tables.quorate: another program changed/);
  t.is(readFileSync(path, "utf8"), "mine");
});

test("a script advances the clock on schedule, and an invalid step is reported [slow]", async (t) => {
  const { directory, type } = createTestCli(t);
  const write = (steps: unknown): void =>
    writeFileSync(join(directory, "script.json"), JSON.stringify(steps));
  write([{ at: "1s", skip: "1h" }]);
  writeFileSync(join(directory, "orders.json"), JSON.stringify(orders));
  const { url, end, code } = await serveIn(t, directory, "--script", "script.json");
  await fetch(`${url}/_quorate/clock`, { method: "POST", body: "2s" });
  let age = 0;
  for (let looks = 0; looks < 1_000 && age < 3_600_000; looks += 1) {
    age = Number.parseInt(JSON.parse(await (await fetch(`${url}/_quorate`)).text()).age, 10);
  }
  t.true(age >= 3_600_000, `${age}`);
  end();
  await code;
  write([{ at: "1s", leap: "1h" }]);
  const wrong = await type("serve", "--script", "script.json");
  t.regex(
    wrong.err,
    /cannot use the script script.json: step 1: there is no "leap"; expected at, /,
  );
});

test("invalid flags are rejected", async (t) => {
  const { type } = createTestCli(t);
  t.regex(
    (await type("serve", "--port", "http")).err,
    /invalid --port "http": expected a number from 0/,
  );
  t.regex((await type("serve", "--keep", "")).err, /invalid --keep "": expected the path/);
  t.regex((await type("serve", "--faults", "none", "--lag", "long")).err, /invalid --lag/);
  t.regex((await type("serve", "--lag", "long")).err, /invalid --lag "long": expected a duration/);
});

const python = `
import boto3, sys
made = dict(endpoint_url=sys.argv[1], region_name="us-east-1", aws_access_key_id="any", aws_secret_access_key="any")
table = boto3.resource("dynamodb", **made).Table("orders")
table.put_item(Item={"id": "p-1", "tags": {"a", "b"}})
print(sorted(table.get_item(Key={"id": "p-1"}, ConsistentRead=True)["Item"]["tags"]))
`;

const cases = [
  {
    name: "boto3",
    needs: "boto3",
    command: () => [findPythonWithBoto3()!, "-c", python],
    expected: /^\['a', 'b'\]/,
  },
  {
    name: "the aws command line",
    needs: "aws",
    command: () => ["aws", "dynamodb", "list-tables", "--output", "text", "--endpoint-url"],
    expected: /^TABLENAMES\s+orders/,
  },
];

for (const { name, needs, command, expected } of cases) {
  test(`${name} works with the server, including checksums [needs ${needs}]`, async (t) => {
    const { url, end, code } = await serve(t);
    const out = await run([...command(), url]).finally(end);
    await code;
    t.regex(out, expected);
  });
}

function run([program = "", ...words]: readonly string[]): Promise<string> {
  const own = { AWS_ACCESS_KEY_ID: "any", AWS_SECRET_ACCESS_KEY: "any", AWS_REGION: "us-east-1" };
  const child = spawn(program, words, {
    env: {
      ...process.env,
      ...own,
      AWS_DEFAULT_REGION: "us-east-1",
      AWS_EC2_METADATA_DISABLED: "true",
    },
  });
  let out = "";
  for (const stream of [child.stdout, child.stderr]) stream.on("data", (piece) => (out += piece));
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", () => resolve(out));
  });
}

test("DynamoDB Local's flags start a server whose new tables are usable at once", async (t) => {
  const { url } = await serve(t, "-inMemory", "-sharedDb");
  const credentials = { accessKeyId: "any", secretAccessKey: "any" };
  const client = new DynamoDBClient({ endpoint: url, region: "us-east-1", credentials });
  t.teardown(() => client.destroy());
  await client.send(new CreateTableCommand({ ...orders, TableName: "users" }));
  const Item = { id: { S: "u-1" } };
  await client.send(new PutItemCommand({ TableName: "users", Item }));
  t.deepEqual(
    (await client.send(new GetItemCommand({ TableName: "users", Key: Item }))).Item,
    Item,
  );
});

test("fields of a table file that are ignored are reported", async (t) => {
  const { directory } = createTestCli(t);
  writeFileSync(join(directory, "orders.json"), JSON.stringify({ ...orders, Colour: "red" }));
  const { io } = await serveIn(t, directory);
  t.regex(io.written.err, /^quorate: note: table orders: .*Colour/);
});

test("--parameter sets a parameter of the table file", async (t) => {
  const { directory } = createTestCli(t);
  const Properties = { ...orders, TableName: { "Fn::Join": ["-", ["orders", { Ref: "Stage" }]] } };
  const template = {
    Parameters: { Stage: { Type: "String", Default: "test" } },
    Resources: { Orders: { Type: "AWS::DynamoDB::Table", Properties } },
  };
  writeFileSync(join(directory, "orders.json"), JSON.stringify(template));
  const { url } = await serveIn(t, directory, "--parameter", "Stage=live");
  t.like(await (await fetch(`${url}/_quorate`)).json(), { tables: ["orders-live"] });
});

test("the server stops in the middle of a long skip", async (t) => {
  const { url, end, code } = await serve(t);
  const skip = fetch(`${url}/_quorate/clock`, { method: "POST", body: "720h" }).catch(
    () => "closed",
  );
  const readAge = async () =>
    ((await (await fetch(`${url}/_quorate`)).json()) as { age: string }).age;
  while (Number.parseInt(await readAge(), 10) < 60_000);
  end();
  t.is(await code, 0);
  t.is(await skip, "closed");
});

const mixedBilling = JSON.stringify({
  ...orders,
  TableName: "mixed",
  ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 5 },
});
const createTableHeaders = {
  "content-type": "application/x-amz-json-1.0",
  "x-amz-target": "DynamoDB_20120810.CreateTable",
};

test("with DynamoDB Local's flags, a request that it accepts gets only a warning", async (t) => {
  const { url, io, end, code } = await serve(t, "-inMemory");
  const request = { method: "POST", headers: createTableHeaders, body: mixedBilling };
  t.is((await fetch(url, request)).status, 200);
  t.regex(io.written.err, /^quorate: AWS would reject ProvisionedThroughput .*table mixed/);
  end();
  await code;
});

test("quorate test suggests --lenient, and then passes with a warning [slow]", async (t) => {
  const options = JSON.stringify({ method: "POST", headers: createTableHeaders });
  const script = `require("http").request(process.env.AWS_ENDPOINT_URL, ${options}, ({ statusCode }) => process.exit(statusCode === 200 ? 0 : 1)).end('${mixedBilling}')`;
  const words = [
    "--seed",
    "1",
    "--faults",
    "none",
    "--no-page",
    "--",
    process.execPath,
    "-e",
    script,
  ];
  const strict = await createTestCli(t).type("test", ...words);
  t.regex(strict.out, /use --lenient\.[\s\S]*verdict: broken/);
  const lenient = await createTestCli(t).type("test", "--lenient", ...words);
  t.regex(lenient.out, /AWS would reject ProvisionedThroughput[\s\S]*verdict: holds/);
});
