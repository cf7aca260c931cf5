import { existsSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { DynamoDB, DynamoDBClient, GetItemCommand, PutItemCommand } from "@aws-sdk/client-dynamodb";
import test from "ava";
import { everySeedPasses, FailedSeed } from "./every-seed-passes.ts";
import { connect, knownBugs, things } from "./known-bugs.test-helper.ts";
import type { Program } from "./run-program.ts";
import type { SeedsOptions } from "./seeds-options.ts";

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

test.serial(
  "a failing program is reported with its seed, reproducibly, and gets a report page",
  async (t) => {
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
  },
);

test.serial(
  "the fixed program passes on every seed, and so does the original with the calm option [slow]",
  async (t) => {
    await everySeedPasses(readsBack(true), { tables: [orders], seeds: 50, quiet: true });
    await everySeedPasses(readsBack(false), {
      tables: [orders],
      seeds: 50,
      quiet: true,
      calm: true,
    });
    t.pass();
  },
);

const quietly = { tables: [things], page: false, quiet: true } as const;
const isFailedSeed = { instanceOf: FailedSeed };

test.serial(
  "QUORATE_SEED, the seeds option and the error's faults each replay a failure",
  async (t) => {
    const program = knownBugs["a retried ADD"](false);
    const { seed, faults, message } = await t.throwsAsync(
      everySeedPasses(program, quietly),
      isFailedSeed,
    );
    t.is(faults.length, 1);
    t.true(message.includes(`QUORATE_SEED=${seed} `));
    await t.throwsAsync(everySeedPasses(program, { ...quietly, seeds: [seed] }), { message });
    await t.throwsAsync(everySeedPasses(program, { ...quietly, seeds: [seed], faults }), {
      message,
    });
    t.teardown(() => void Reflect.deleteProperty(process.env, "QUORATE_SEED"));
    process.env.QUORATE_SEED = `${seed}`;
    await t.throwsAsync(everySeedPasses(program, { ...quietly, seeds: [1_000] }), { message });
    process.env.QUORATE_SEED = "last";
    await t.throwsAsync(everySeedPasses(program, quietly), { message: /invalid QUORATE_SEED/ });
  },
);

test.serial(
  "a failure that does not repeat blames no fault, and names the call that differs",
  async (t) => {
    let runs = 0;
    const program: Program = async (world) => {
      runs += 1;
      await connect(world).put({ TableName: "things", Item: { id: "a", runs } });
      if (runs === 2) throw new Error("only once");
    };
    const { message, repeats } = await t.throwsAsync(
      everySeedPasses(program, quietly),
      isFailedSeed,
    );
    t.false(repeats);
    t.regex(message, /did not repeat: the replay passed\.\nThe first call that differs .* in Item/);
    t.notRegex(message, /with these faults/);
  },
);

test.serial("replicas stay behind for as long as lag says, and no longer [slow]", async (t) => {
  const staleAt = new Set<number>();
  const program: Program = async (world) => {
    const db = connect(world);
    const start = Date.now();
    await db.put({ TableName: "things", Item: { id: "a" } });
    for (const time of [4_500, 5_500]) {
      await sleep(start + time - Date.now());
      for (let count = 0; count < 10; count += 1) {
        // Each write carries the commit position to the followers.
        await db.put({ TableName: "things", Item: { id: "a", count } });
        const { Item } = await db.get({ TableName: "things", Key: { id: "a" } });
        if (Item === undefined) staleAt.add(time);
      }
    }
  };
  await everySeedPasses(program, { ...quietly, seeds: 1, faults: "none", lag: "5s" });
  t.deepEqual([...staleAt], [4_500]);
});

test.serial("only strict faults cut a small result into pages [slow]", async (t) => {
  const program: Program = async (world) => {
    const db = connect(world);
    for (const id of "abc") await db.put({ TableName: "things", Item: { id } });
    const { Count } = await db.scan({ TableName: "things", ConsistentRead: true });
    if (Count !== 3) throw new Error("items are missing");
  };
  await everySeedPasses(program, { ...quietly, seeds: 30 });
  const strict = everySeedPasses(program, { ...quietly, seeds: 30, faults: "strict" });
  await t.throwsAsync(strict, { message: /\(Scan\): the page ended after/ });
});

test.serial("hard faults include timed faults in the Region", async (t) => {
  const program: Program = (world) =>
    connect(world)
      .get({ TableName: "things", Key: { id: "a" } })
      .catch(() => {});
  const { faults } = await everySeedPasses(program, { ...quietly, seeds: 20, faults: "hard" });
  t.true(faults.crash! > 0);
});

async function listWarnings(program: Program, faults: SeedsOptions["faults"] = "none") {
  const { write } = process.stderr;
  let output = "";
  process.stderr.write = (text) => {
    output += text;
    return true;
  };
  try {
    await everySeedPasses(program, { tables: [things], seeds: 1, faults, quiet: true });
  } finally {
    process.stderr.write = write;
  }
  return output.match(/warning: .*/g)?.join("\n") ?? "";
}
const putThing: Program = (world) => connect(world).put({ TableName: "things", Item: { id: "a" } });

test.serial("a quiet test still warns if the program made no calls", async (t) => {
  t.regex(await listWarnings(async () => {}), /made no DynamoDB calls/);
});

test.serial("a passing test warns about work that the program did not await", async (t) => {
  t.is(await listWarnings((world) => world.process("worker", putThing)), "");
  t.regex(
    await listWarnings(async (world) => void world.process("worker", putThing)),
    /^warning: the program returned before the process "worker" finished.*$/,
  );
  t.regex(
    await listWarnings(async (world) => void [putThing(world), putThing(world)]),
    /^warning: the program returned before the PutItem call.* and 1 other call finished.*$/,
  );
});

test.serial("a passing test warns about listed faults that were never injected", async (t) => {
  const warnings = await listWarnings(putThing, [
    { kind: "lose-response", process: "program", call: 1 },
    { kind: "unprocessed", process: "program", call: 2, items: [0] },
    { kind: "throttle", process: "program", call: 9 },
  ]);
  t.deepEqual(warnings.match(/fault \d(?=.*was not injected)/g), ["fault 2", "fault 3"]);
});

test.serial("only strict seeds give each Region its own tables", async (t) => {
  const program: Program = async ({ client, clock }) => {
    const [east, west] = ["us-east-1", "eu-west-1"].map(
      (region) => new DynamoDB({ ...client, region }),
    );
    await east!.createTable({ ...orders, TableName: "people" } as never);
    await clock.sleep(5_000);
    await west!.putItem({ TableName: "people", Item: { id: { S: "ann" } } });
  };
  await everySeedPasses(program, { ...quietly, seeds: 1 });
  await t.throwsAsync(everySeedPasses(program, { ...quietly, seeds: 1, faults: "strict" }), {
    message: /seed 0.*table people was created in us-east-1/s,
  });
});
