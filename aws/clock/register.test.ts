import "../../api/register.ts";
import crypto from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { compileFunction, runInNewContext } from "node:vm";
import { brotliCompress, gzip } from "node:zlib";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams } from "@aws-sdk/client-dynamodb-streams";
import test from "ava";
import { everySeedPasses, FailedSeed } from "../../api/aws.ts";
import { clockOffset } from "../../sim/faults/clock-offset.ts";
import { ms } from "../../sim/kernel/time.ts";
import { type Program, type ProgramOptions, runProgram } from "../sdk-programs/run-program.ts";
import { setTestRealm } from "./realm.ts";
import { register } from "./register.ts";

const TableName = "orders";
const Key = { id: { S: "o-1" } };
const tables = [
  {
    TableName,
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    BillingMode: "PAY_PER_REQUEST",
    StreamSpecification: { StreamEnabled: true, StreamViewType: "KEYS_ONLY" },
  },
];

const run = async (program: Program, more: Partial<ProgramOptions> = {}) => {
  const options = { seed: 1, tables, settings: {}, faults: [], processes: [], atMost: 3_600_000 };
  const result = await runProgram(program, { ...options, keepCalls: true, ...more });
  if (result.failure !== undefined) throw result.failure.error;
  return result;
};

// An application's module-level state.
const db = new DynamoDB({});
const streams = new DynamoDBStreams({});
const { now } = Date;
const { randomUUID } = crypto;
const DateAtLoad = Date;

test.serial("unconfigured module-level clients use the tables of the run", async (t) => {
  await run(async () => {
    await db.putItem({ TableName, Item: Key });
    t.deepEqual((await db.getItem({ TableName, Key, ConsistentRead: true })).Item, Key);
    t.is((await streams.listStreams({})).Streams?.length, 1);
  });
});

test.serial(
  "with separate Regions, only a client that names no Region sees all tables",
  async (t) => {
    const [east, west] = ["us-east-1", "eu-west-1"].map((region) => new DynamoDB({ region }));
    const program = async () => {
      await west!.createTable({ ...tables[0], TableName: "people" } as never);
      const lists = [east!, west!, db].map(async (each) => (await each.listTables({})).TableNames);
      t.deepEqual(await Promise.all(lists), [
        ["orders"],
        ["orders", "people"],
        ["orders", "people"],
      ]);
    };
    await run(program, { separatesRegions: true });
  },
);

test.serial("a client with an endpoint uses it only outside a run", async (t) => {
  let requests = 0;
  const server = createServer((_, response) => {
    requests += 1;
    response.end("{}");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const endpoint = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const local = new DynamoDB({ endpoint, region: "eu-west-1" });
  t.teardown(() => {
    local.destroy();
    server.close();
  });
  await run(() => local.putItem({ TableName, Item: Key }));
  t.is(requests, 0);
  await local.putItem({ TableName, Item: Key });
  t.is(requests, 1);
});

test.serial("outside a run, a client without an endpoint cannot resolve a Region", async (t) => {
  for (const name of Object.keys(process.env)) {
    if (name.startsWith("AWS_ENDPOINT_URL")) delete process.env[name];
  }
  await t.throwsAsync(new DynamoDB({ region: "eu-west-1" }).config.region(), {
    message: /used outside everySeedPasses/,
  });
});

test.serial("other objects do not notice the accessors", (t) => {
  const options: { tls?: boolean } = {};
  t.is(options.tls, undefined);
  options.tls = true;
  t.deepEqual(Object.entries(options), [["tls", true]]);
});

const loseResponses = (count: number) =>
  Array.from(
    { length: count },
    (_, index) => ({ kind: "lose-response", process: "program", call: index + 1 }) as const,
  );

test.serial(
  "a call keeps its client's attempts and timeout, and has its source line",
  async (t) => {
    const client = new DynamoDB({ maxAttempts: 2, requestHandler: { socketTimeout: 700 } });
    let line = "";
    const { calls } = await run(
      async () => {
        line = `${Number(/:(\d+):\d+\)?$/m.exec(new Error().stack!)![1]) + 1}`;
        const response = client.putItem({ TableName, Item: Key });
        await t.throwsAsync(response, { name: "TimeoutError" });
      },
      { faults: loseResponses(3) },
    );
    t.like(calls, [
      { attempt: 1, timeoutMs: 700 },
      { attempt: 2, timeoutMs: 700 },
    ]);
    t.is(calls.length, 2);
    t.regex(calls[1]!.source!, new RegExp(`register\\.test\\.[jt]s:${line}$`));
  },
);

test.serial(
  "a run does not inherit the retry quota that earlier runs used up [slow]",
  async (t) => {
    const client = new DynamoDB({ maxAttempts: 1_000 });
    const countAttempts = async () => {
      const put = () => client.putItem({ TableName, Item: Key }).catch(() => {});
      return (await run(put, { faults: loseResponses(200) })).calls.length;
    };
    const first = await countAttempts();
    t.true(first > 10 && first < 200);
    t.is(await countAttempts(), first);
  },
);

test.serial("functions that a module kept use the virtual clock and the seed", async (t) => {
  const ids: string[] = [];
  for (const seed of [7, 7, 8]) {
    await run(
      async () => {
        ids.push(randomUUID());
        t.is(now(), Date.UTC(2026, 0, 1));
        t.is(Date, DateAtLoad);
        t.is(String(Date), "function Date() { [native code] }");
      },
      { seed },
    );
  }
  t.is(ids[0], ids[1]);
  t.not(ids[0], ids[2]);
});

test.serial("a pool of random bytes starts afresh in each run", async (t) => {
  const source = `const pool = new Uint8Array(256); let offset = pool.length;
    return function rng() {
      if (offset > pool.length - 16) { crypto.randomFillSync(pool); offset = 0; }
      return pool.slice(offset, offset += 16).join();
    }`;
  const next = compileFunction(source, ["crypto"], { filename: "/uuid/rng.js" })(crypto);
  const ids = [next()];
  for (const _ of [1, 2]) await run(async () => ids.push(next()));
  t.is(ids[1], ids[2]);
  ids.push(next());
  await run(async () => t.not([next(), next()][1], ids[3]));
});

test.serial("randomFillSync counts its offset and size in elements", async (t) => {
  await run(async () => {
    const filled = crypto.randomFillSync(new Uint32Array(4), 1, 2);
    t.deepEqual([...filled].map(Boolean), [false, true, true, false]);
    t.throws(() => crypto.randomFillSync(Buffer.alloc(4), 5), { code: "ERR_OUT_OF_RANGE" });
  });
});

test.serial("compression takes no virtual time", async (t) => {
  await run(async () => {
    void sleep(3_000);
    const start = Date.now();
    await promisify(gzip)(crypto.randomBytes(50_000));
    await promisify(brotliCompress)(Buffer.alloc(1_000));
    t.is(Date.now(), start);
  });
});

test.serial("a clock fault moves Date but not performance.now", async (t) => {
  const steps: (readonly [date: number, monotonic: number])[] = [];
  await everySeedPasses(
    ({ process }) =>
      process("worker", async () => {
        for (let count = 0; count < 20; count += 1) {
          const [date, monotonic] = [Date.now(), performance.now()];
          await sleep(10);
          steps.push([Date.now() - date, performance.now() - monotonic]);
        }
      }),
    {
      seeds: 1,
      faults: [clockOffset({ machine: "worker", from: ms(50), until: ms(100), by: ms(640) })],
      page: false,
    },
  );
  t.true(steps.some(([date]) => date < 0));
  t.true(steps.every(([, monotonic]) => monotonic > 9));
});

const uncaught: Readonly<Record<string, Program>> = {
  "a rejected call that is not awaited": async () => {
    void db.putItem({ TableName, Item: Key, ConditionExpression: "attribute_exists(id)" });
    await sleep(100);
  },
  "a rejection just before the program ends": async () => {
    void Promise.reject(new Error("The conditional request failed"));
  },
};

for (const [name, program] of Object.entries(uncaught)) {
  test.serial(`${name} fails the seed`, async (t) => {
    await t.throwsAsync(everySeedPasses(program, { tables, page: false }), {
      instanceOf: FailedSeed,
      message: /The conditional request failed/,
    });
  });
}

test.serial("a sandbox such as Jest's gets the virtual clock and randomness", async (t) => {
  const sandbox = runInNewContext("globalThis", { process, console });
  setTestRealm(sandbox);
  register();
  const read = sandbox.eval("const { now } = Date; () => [now(), Math.random()].join()");
  const seen: string[] = [];
  for (const _ of [1, 2]) await run(async () => seen.push(read()));
  t.is(seen[0], seen[1]);
  t.true(seen[0]!.startsWith(`${Date.UTC(2026, 0, 1)},`));
});
