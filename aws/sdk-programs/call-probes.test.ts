import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { paginateScan } from "@aws-sdk/lib-dynamodb";
import test from "ava";
import { apiBugs, books } from "./api-bugs.test-helper.ts";
import { everySeedPasses, FailedSeed } from "./every-seed-passes.ts";
import { connect } from "./known-bugs.test-helper.ts";
import type { Program, World } from "./run-program.ts";
import type { SeedsOptions } from "./seeds-options.ts";

const TableName = "books";
const Key = { shelf: "a", slot: 1 };
const read = { TableName, ConsistentRead: true };
const defaults = { tables: [books], seeds: 1, page: false } as const;

/** `notices` is the output after the summary line. */
async function pass(program: Program, options: SeedsOptions = {}, script = "app.test.js") {
  const { argv } = process;
  process.argv = [process.execPath, script];
  const { write } = process.stderr;
  let output = "";
  let runs = 0;
  process.stderr.write = (text) => {
    output += text;
    return true;
  };
  const countRun: Program = (world) => {
    runs += 1;
    return program(world);
  };
  try {
    const summary = await everySeedPasses(countRun, { ...defaults, ...options });
    return { summary, runs, notices: output.replace(/^.*? passed with [^\n]*\n/s, "") };
  } finally {
    process.argv = argv;
    process.stderr.write = write;
  }
}

async function fill(world: World) {
  const db = connect(world);
  for (const slot of [1, 2, 3]) await db.put({ TableName, Item: { ...Key, slot } });
  return db;
}

const list =
  (readsAllPages: boolean): Program =>
  async (world) => {
    const db = await fill(world);
    const query = {
      KeyConditionExpression: "shelf = :a",
      ExpressionAttributeValues: { ":a": "a" },
    };
    let ExclusiveStartKey: object | undefined;
    let count = 0;
    do {
      const page = await db.query({ ...read, ...query, ExclusiveStartKey });
      count += page.Count!;
      ExclusiveStartKey = page.LastEvaluatedKey;
    } while (readsAllPages && ExclusiveStartKey);
    assert.equal(count, 3);
  };

const claim =
  (onError: (error: Error, world: World) => unknown): Program =>
  async (world) => {
    const db = connect(world);
    const Put = { TableName, Item: Key, ConditionExpression: "attribute_not_exists(shelf)" };
    try {
      await db.transactWrite({ TransactItems: [{ Put }] });
    } catch (error) {
      await onError(error as Error, world);
    }
    assert.ok((await db.get({ ...read, Key })).Item, "the item is missing");
  };

const faulty: Record<string, readonly [Program, string]> = {
  "an unread page": [list(false), "Query"],
  "a swallowed cancellation": [claim(() => {}), "TransactWriteItems"],
  "an unread page in a process": [(world) => world.process("worker", list(false)), "Query"],
};
for (const [name, [program, operation]] of Object.entries(faulty)) {
  test.serial(`${name} gets a notice whose options replay it [check]`, async (t) => {
    const { notices, summary } = await pass(program);
    t.regex(
      notices,
      RegExp(`^quorate: notice: ${operation} books at \\S*call-probes.test.ts:\\d+ mis`),
    );
    t.deepEqual(summary, (await pass(program, { quiet: true })).summary);
    const faults = JSON.parse(/seeds: \[0\], faults: (.*) \}\n$/.exec(notices)![1]!);
    const replay = everySeedPasses(program, { ...defaults, seeds: [0], faults });
    t.deepEqual((await t.throwsAsync(replay, { instanceOf: FailedSeed })).faults, faults);
  });
}

const correct: Record<string, Program> = {
  "a paging loop": list(true),
  "the SDK's paginator": async (world) => {
    let count = 0;
    for await (const page of paginateScan({ client: await fill(world) }, { ...read }))
      count += page.Count!;
    assert.equal(count, 3);
  },
  "a retry": apiBugs["every cancellation taken for a failed condition"]!.create(true),
  "a rethrown cancellation": claim((error) => Promise.reject(error)),
  "a wrapped cancellation": claim((cause) => Promise.reject(new Error("busy", { cause }))),
  "a quoted cancellation": claim(({ message }) => Promise.reject(new Error(`busy: ${message}`))),
  "a cancellation in a library's own field": claim((err) =>
    Promise.reject(Object.assign(new Error("canceled"), { context: { err } })),
  ),
  "an aggregated cancellation": claim((error) => Promise.reject(new AggregateError([error]))),
};
for (const [name, program] of Object.entries(correct)) {
  test.serial(`${name} is probed once and gets no notice`, async (t) => {
    t.like(await pass(program), { notices: "", runs: 3 });
  });
}

test.serial("the manual shows the actual notice", async (t) => {
  const manual = readFileSync(
    new URL("../../docs/testing-applications.md", import.meta.url),
    "utf8",
  );
  const { notices } = await pass(list(false));
  t.is(
    notices.replace(/books at \S+/, "messages at app.js:24"),
    /quorate: notice:[^`]*/.exec(manual)![0],
  );
});

test.serial(
  "repeated calls share a probe, and calls beyond the budget are listed [slow]",
  async (t) => {
    const { notices, runs } = await pass(async (world) => {
      const db = await fill(world);
      for (const name of "aaabcdefg")
        await db.scan({ ...read, FilterExpression: `attribute_exists(${name})` });
    });
    t.is(runs, 2 + 5);
    t.regex(notices, /^(quorate: not tested: paging of Scan books at .*only 5 calls.*\n){2}$/);
  },
);

test.serial("quiet tests and tests with exact faults get no extra runs", async (t) => {
  t.like(await pass(list(false), { quiet: true }), { notices: "", runs: 2 });
  for (const faults of ["none", []] as const) {
    const { notices, runs } = await pass(list(false), { faults });
    t.is(runs, 2);
    t.like(await pass(correct["a retry"]!, { faults }), { notices: "", runs: 2 });
    t.regex(notices, /^quorate: not tested: paging of Query books at .*\n$/);
  }
});

test.serial("state that outlives a run is not blamed on a call", async (t) => {
  let runs = 0;
  const counting = await pass((world) => list(true)(world).then(() => assert.ok(++runs <= 2)));
  t.regex(counting.notices, /^quorate: not tested: .*also failed without the fault\)\n$/);
  runs = 0;
  const caching = await pass(async (world) => ++runs <= 2 && list(true)(world));
  t.regex(caching.notices, /^quorate: not tested: .*made different calls.*\n$/);
});

test.serial("a probe that does not finish is stopped and listed", async (t) => {
  const { notices } = await pass(claim((_, { clock }) => clock.sleep(1_800_000)));
  t.regex(notices, /^quorate: not tested: cancellation of .*did not finish in time; replay.*\n$/);
});

test.serial("a probe finds its call in the process that wins a race", async (t) => {
  const compete: Program = async (world) => {
    const db = connect(world);
    const put = db.put({
      TableName,
      Item: Key,
      ConditionExpression: "attribute_not_exists(shelf)",
    });
    if (await put.catch(() => false)) await db.scan(read);
  };
  const race: Program = (world) =>
    Promise.all([..."abcde"].map((name) => world.process(name, compete)));
  t.like(await pass(race), { notices: "", runs: 4 });
});

test.serial(
  "a test with AVA's assertions keeps passing, because probes are off by default",
  async (t) => {
    const program: Program = async (world) => {
      t.is((await (await fill(world)).scan(read)).Count, 3);
    };
    t.regex((await pass(program, {}, process.argv[1])).notices, /not tested: paging.*probes: true/);
    t.like(await pass(program, { probes: false }), { runs: 2 });
  },
);
