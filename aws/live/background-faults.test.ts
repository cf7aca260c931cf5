import assert from "node:assert/strict";
import { DynamoDB } from "@aws-sdk/client-dynamodb";
import { DynamoDBStreams, type Shard } from "@aws-sdk/client-dynamodb-streams";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import test from "ava";
import { everySeedPasses, FailedSeed, type SeedsOptions, type World } from "../../api/aws.ts";
import { crash } from "../../sim/faults/crash.ts";
import { networkPartition } from "../../sim/faults/cut.ts";
import { pause } from "../../sim/faults/pause.ts";
import { wipe } from "../../sim/faults/wipe.ts";
import { seconds } from "../../sim/kernel/time.ts";
import { runProgram } from "../sdk-programs/run-program.ts";

const TableName = "books";
const books = {
  TableName,
  AttributeDefinitions: [
    { AttributeName: "shelf", AttributeType: "S" },
    { AttributeName: "slot", AttributeType: "N" },
  ],
  KeySchema: [
    { AttributeName: "shelf", KeyType: "HASH" },
    { AttributeName: "slot", KeyType: "RANGE" },
  ],
  StreamSpecification: { StreamViewType: "NEW_IMAGE" },
  TimeToLiveSpecification: { AttributeName: "due" },
};
const keys = [1, 2, 3, 4].map((slot) => ({ shelf: "a", slot }));
/** These keys are in different partitions. */
const shelves = ["r1", "r2", "r3"];

function connect(world: World) {
  const db = DynamoDBDocument.from(new DynamoDB(world.client));
  const streams = new DynamoDBStreams(world.client);
  const findStream = async () => (await streams.listStreams({ TableName })).Streams![0]!.StreamArn;
  return {
    ...world,
    db,
    streams,
    findStream,
    put: (Item: object) => db.put({ TableName, Item }),
    read: async (Key: object) => (await db.get({ TableName, Key, ConsistentRead: true })).Item,
    async putAtomically(): Promise<void> {
      const TransactItems = keys.map((Item) => ({ Put: { TableName, Item } }));
      await db.transactWrite({ TransactItems }).catch((error: Error) => {
        if (error.name !== "TransactionCanceledException") throw error;
        return this.putAtomically();
      });
    },
    inSeconds: (length: number) => Math.ceil(world.clock.now() / 1000) + length,
    async listShards(followsPages = true) {
      const StreamArn = await findStream();
      const shards: Shard[] = [];
      let ExclusiveStartShardId: string | undefined;
      do {
        const page = await streams.describeStream({ StreamArn, ExclusiveStartShardId });
        shards.push(...page.StreamDescription!.Shards!);
        ExclusiveStartShardId = page.StreamDescription!.LastEvaluatedShardId;
      } while (followsPages && ExclusiveStartShardId !== undefined);
      return shards;
    },
    /** Reads up to `maxPages` pages of each shard in turn, and returns the slots. */
    async readSlots(shards: readonly Shard[], maxPages = 5, restarts = true): Promise<number[]> {
      const StreamArn = await findStream();
      const slots = new Set<number>();
      for (const { ShardId } of shards) {
        const start = { StreamArn, ShardId, ShardIteratorType: "TRIM_HORIZON" } as const;
        let { ShardIterator } = await streams.getShardIterator(start);
        for (let count = 0; count < maxPages && ShardIterator !== undefined; count += 1) {
          const page = await streams.getRecords({ ShardIterator }).catch((error: Error) => {
            if (error.name !== "ExpiredIteratorException") throw error;
            assert.ok(restarts, "the bug");
          });
          if (page === undefined) return this.readSlots(shards, maxPages);
          for (const { dynamodb } of page.Records!) slots.add(Number(dynamodb!.Keys!.slot!.N));
          ShardIterator = page.NextShardIterator;
        }
      }
      return [...slots];
    },
  };
}
type Tools = ReturnType<typeof connect>;

const check = (program: (tools: Tools) => Promise<void>, options: SeedsOptions) =>
  everySeedPasses((world) => program(connect(world)), {
    tables: [books],
    page: false,
    quiet: true,
    ...options,
  });

async function putSlowly({ put, clock }: Tools): Promise<void> {
  for (const key of keys) await put(key).then(() => clock.sleep(2_000));
}

/** Collects the slots that a handler receives, one list for each event. */
function collectEvents({ streamHandler }: Tools) {
  const events: number[][] = [];
  const stream = streamHandler(TableName, async ({ Records }) => {
    events.push(Records.map(({ dynamodb }) => Number((dynamodb.Keys.slot as { N: string }).N)));
  });
  return () => stream.drained().then(() => events);
}

const expectSlots = (slots: readonly number[], ignoresOrder: boolean): void =>
  assert.deepEqual([...new Set(ignoresOrder ? slots.toSorted() : slots)], [1, 2, 3, 4], "the bug");

interface Bug {
  readonly mode: "random" | "strict";
  readonly kind: string;
  readonly note: RegExp;
  program(tools: Tools, isFixed: boolean): Promise<void>;
}

const bugs: Readonly<Record<string, Bug>> = {
  "a handler that expects the order of a transaction": {
    mode: "random",
    kind: "reorder-records",
    note: /!! the stream records of the transaction were written in reverse order/,
    async program(tools, isFixed) {
      const drain = collectEvents(tools);
      await tools.putAtomically();
      expectSlots((await drain()).flat(), isFixed);
    },
  },
  "a handler that expects a transaction in one event": {
    mode: "random",
    kind: "short-event",
    note: /!! the event ended after \d of 4 waiting records/,
    async program(tools, isFixed) {
      await tools.putAtomically();
      await tools.clock.sleep(2_000);
      const events = await collectEvents(tools)();
      expectSlots(isFixed ? events.flat() : events[0]!, true);
    },
  },
  "a handler that reads only the last record of an event": {
    mode: "random",
    kind: "share-partition",
    note: /all keys were in one partition/,
    async program(tools, isFixed) {
      const drain = collectEvents(tools);
      await Promise.all(shelves.map((shelf, slot) => tools.put({ shelf, slot })));
      const events = await drain();
      const slots = new Set(isFixed ? events.flat() : events.map((each) => each.at(-1)));
      assert.equal(slots.size, shelves.length, "the bug");
    },
  },
  "a handler that expects the order of different items": {
    mode: "strict",
    kind: "split-partition",
    note: /!! a partition of books split before the call/,
    async program(tools, isFixed) {
      const drain = collectEvents(tools);
      for (const key of keys) await tools.put(key);
      expectSlots((await drain()).flat(), isFixed);
    },
  },
  "a consumer that lists the shards only once": {
    mode: "random",
    kind: "close-shards",
    note: /!! the stream's open shards closed/,
    async program(tools, isFixed) {
      const shards = await tools.listShards();
      await putSlowly(tools);
      expectSlots(await tools.readSlots(isFixed ? await tools.listShards() : shards), true);
    },
  },
  "a consumer that takes the first page for the whole shard": {
    mode: "random",
    kind: "empty-pages",
    note: /!! the page was empty, although the shard had more records/,
    async program(tools, isFixed) {
      await putSlowly(tools);
      expectSlots(await tools.readSlots(await tools.listShards(), isFixed ? 5 : 1), true);
    },
  },
  "a consumer that does not renew an expired iterator": {
    mode: "random",
    kind: "expire-iterator",
    note: /!! the shard iterator had expired/,
    async program(tools, isFixed) {
      await putSlowly(tools);
      const read = async () => tools.readSlots(await tools.listShards(), 5, isFixed);
      expectSlots(await tools.process("consumer", read), true);
    },
  },
  "a consumer that ignores LastEvaluatedShardId": {
    mode: "strict",
    kind: "short-listings",
    note: /!! the page was limited to one entry/,
    async program(tools, isFixed) {
      await putSlowly(tools);
      expectSlots(await tools.readSlots(await tools.listShards(isFixed)), true);
    },
  },
  "a consumer that expects parents to be listed first": {
    mode: "strict",
    kind: "reorder-shards",
    note: /!! the shards were in reverse order/,
    async program(tools, isFixed) {
      await putSlowly(tools);
      const ids: unknown[] = [undefined];
      const shards = await tools.listShards();
      if (isFixed) ids.push(...shards.map(({ ShardId }) => ShardId));
      for (const { ShardId, ParentShardId } of shards) {
        assert.ok(ids.includes(ParentShardId), "the bug");
        ids.push(ShardId);
      }
    },
  },
  "a program that expects an expired item to exist": {
    mode: "random",
    kind: "delete-expired",
    note: /!! before the call, TTL deleted \d expired items? of books/,
    async program({ put, read, clock, inSeconds }, isFixed) {
      await put({ ...keys[0], due: inSeconds(isFixed ? 3_000 : 5) });
      await put({ ...keys[1], due: inSeconds(5) });
      await clock.sleep(120_000);
      assert.ok(await read(keys[0]!), "the bug");
    },
  },
};

for (const [name, { mode, kind, note, program }] of Object.entries(bugs)) {
  test.serial(`seeds find ${name}, and its fix passes in both modes [slow]`, async (t) => {
    const buggy = (tools: Tools) => program(tools, false);
    for (const faults of new Set([mode, "strict"] as const)) {
      const failure = await t.throwsAsync(check(buggy, { faults }), { instanceOf: FailedSeed });
      t.regex(failure.message, /^the bug/);
      t.true(failure.repeats);
      if (faults !== mode) continue;
      t.true(
        failure.faults.some((fault) => fault.kind === kind),
        failure.message,
      );
      t.regex(failure.message, note);
      const listed = { seeds: [failure.seed], faults: failure.faults };
      await t.throwsAsync(check(buggy, listed), { message: /^the bug/ });
    }
    for (const faults of ["random", "strict"] as const) {
      const summary = await check((tools) => program(tools, true), { faults });
      t.is(summary.seeds, 100);
      t.is(kind in summary.faults, faults === "strict" || mode === "random");
    }
  });
}

const at = (call: number) => ({ process: "program", call });

/** Writes `count` records to one shard, and returns the shard's first iterator. */
async function fillShard({ put, clock, streams, findStream, listShards }: Tools, count: number) {
  for (let slot = 0; slot < count; slot += 1) await put({ shelf: "a", slot });
  await clock.sleep(5_000);
  const [{ ShardId }] = (await listShards()) as [Shard];
  const start = {
    StreamArn: await findStream(),
    ShardId,
    ShardIteratorType: "TRIM_HORIZON",
  } as const;
  return (await streams.getShardIterator(start)).ShardIterator;
}
const oneShard = { kind: "share-partition", ...at(1) } as const;

test.serial("only NextShardIterator gets past empty pages", async (t) => {
  let sizes: number[] = [];
  await check(
    async (tools) => {
      let ShardIterator = await fillShard(tools, 2);
      sizes = [];
      for (const advances of [false, false, false, true, false, true, true]) {
        const page = await tools.streams.getRecords({ ShardIterator });
        sizes.push(page.Records!.length);
        if (advances) ShardIterator = page.NextShardIterator;
      }
    },
    { seeds: 1, faults: [oneShard, { kind: "empty-pages", count: 2, ...at(1) }] },
  );
  t.deepEqual(sizes, [0, 0, 0, 0, 0, 0, 2]);
});

test.serial("an expired iterator stays expired", async (t) => {
  const faults = [oneShard, { kind: "expire-iterator", ...at(1) }] as const;
  const retry = async (tools: Tools) => {
    const ShardIterator = await fillShard(tools, 1);
    const read = () => tools.streams.getRecords({ ShardIterator });
    await read().catch(read);
  };
  await t.throwsAsync(check(retry, { seeds: 1, faults }), { message: /^Iterator expired/ });
});

test.serial(
  "a shard throttles only a third simultaneous reader, at any call rate [slow]",
  async (t) => {
    const readIn = (isConcurrent: boolean) => async (tools: Tools) => {
      const ShardIterator = await fillShard(tools, 1);
      const streams = new DynamoDBStreams({ ...tools.client, maxAttempts: 1 });
      const read = async () => {
        for (let count = 0; count < 30; count += 1) {
          await streams.getRecords({ ShardIterator });
          await tools.clock.sleep(isConcurrent ? 100 : 0);
        }
      };
      const readers: Promise<void>[] = [];
      for (const name of ["one", "two", "three"]) {
        readers.push(tools.process(name, read));
        if (!isConcurrent) await readers.at(-1);
      }
      await Promise.all(readers);
    };
    const options = { seeds: 1, faults: [oneShard] };
    await check(readIn(false), options);
    await t.throwsAsync(check(readIn(true), options), { message: /^Rate exceeded for shard/ });
  },
);

test.serial("TTL deletes an item only after it expires, and writes a stream record", async (t) => {
  const faults = [{ kind: "delete-expired", afterMs: 0, ...at(1) }] as const;
  let outcome: readonly string[] = [];
  const summary = await check(
    async ({ put, read, clock, inSeconds, streamHandler }) => {
      const events: string[] = [];
      const stream = streamHandler(TableName, async ({ Records }) => {
        events.push(...Records.map((each) => `${each.eventName} ${each.userIdentity?.type}`));
      });
      const due = inSeconds(5);
      await put({ ...keys[0], due });
      await clock.sleep(due * 1000 - clock.now() - 100);
      t.truthy(await read(keys[0]!));
      await clock.sleep(2_000);
      await stream.drained();
      outcome = events;
    },
    { seeds: 1, faults },
  );
  t.deepEqual(outcome, ["INSERT undefined", "REMOVE Service"]);
  t.deepEqual(summary.faults, { "delete-expired": 1 });
});

test.serial("a reordered transaction keeps its token and the order of its reasons", async (t) => {
  const faults = [
    { kind: "reorder-records", ...at(1) },
    { kind: "lose-response", ...at(1) },
  ] as const;
  const summary = await check(
    async ({ db, putAtomically }) => {
      await putAtomically();
      const TransactItems = [1, 9].map((slot) => ({
        Put: {
          TableName,
          Item: { shelf: "a", slot },
          ConditionExpression: "attribute_not_exists(slot)",
        },
      }));
      await t.throwsAsync(db.transactWrite({ TransactItems }), {
        message: /\[ConditionalCheckFailed, None\]/,
      });
    },
    { seeds: 1, faults },
  );
  t.deepEqual(summary.faults, { "reorder-records": 1, "lose-response": 1 });
});

const shardFaults = [
  { kind: "split-partition", ...at(3) },
  { kind: "close-shards", ...at(6) },
  { kind: "split-partition", ...at(9) },
  { kind: "close-shards", ...at(11) },
] as const;

async function expectItemOrder({ put, clock, streamHandler }: Tools): Promise<void> {
  const versions: number[][] = keys.map(() => []);
  const stream = streamHandler(
    TableName,
    async ({ Records }) => {
      await clock.sleep(Math.random() * 500);
      for (const { dynamodb } of Records) {
        const { slot, version } = dynamodb.NewImage as Record<string, { N: string }>;
        versions[Number(slot!.N) - 1]!.push(Number(version!.N));
      }
    },
    { batchSize: 1 },
  );
  for (const version of [1, 2, 3])
    for (const key of keys)
      await put({ ...key, version }).then(() => clock.sleep(Math.random() * 60));
  await stream.drained();
  assert.deepEqual(
    versions,
    keys.map(() => [1, 2, 3]),
  );
}

for (const seeds of [1, 100]) {
  test.serial(
    `the records of an item stay in order across shards${seeds > 1 ? ", on many seeds [slow]" : ""}`,
    async (t) => {
      const { faults } = await check(expectItemOrder, { seeds, faults: shardFaults });
      t.is(faults["split-partition"], 2 * seeds);
      t.true(faults["close-shards"]! >= seeds);
    },
  );
}

test.serial("iterators expire and records are trimmed once their time has passed", async (t) => {
  const program = async (world: World) => {
    const { put, clock, streams, listShards, findStream } = connect(world);
    await put(keys[0]!);
    await clock.sleep(1_000);
    const [shard] = await listShards();
    const start = {
      StreamArn: await findStream(),
      ShardId: shard!.ShardId,
      ShardIteratorType: "AT_SEQUENCE_NUMBER",
      SequenceNumber: shard!.SequenceNumberRange!.StartingSequenceNumber,
    } as const;
    const { ShardIterator } = await streams.getShardIterator(start);
    await clock.sleep(2_000);
    t.is((await streams.getRecords({ ShardIterator })).Records!.length, 1);
    await clock.sleep(2_000);
    await t.throwsAsync(streams.getRecords({ ShardIterator }), {
      name: "ExpiredIteratorException",
    });
    await clock.sleep(8_000);
    await t.throwsAsync(streams.getShardIterator(start), { name: "TrimmedDataAccessException" });
  };
  const { failure } = await runProgram(program, {
    seed: 1,
    tables: [{ ...books, ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 5 } }],
    settings: { shardIteratorTtl: seconds(3), streamRetention: seconds(10) },
    faults: [],
    processes: [],
    atMost: 60_000,
  });
  t.is(failure, undefined);
});

test("GetRecords returns each record once and in order while a stream server is lost [slow]", async (t) => {
  const interval = { from: seconds(2), until: seconds(9) };
  const servers = ["streams-a", "streams-b", "streams-c"];
  const storage = ["storage-a-1", "storage-b-1", "storage-c-1"];
  const faults = servers.flatMap((machine) => [
    ...[crash, pause, wipe].map((create) => create({ machine, ...interval })),
    // The server still responds to the program, but receives no records.
    networkPartition({
      groups: [[machine], [...storage, ...servers.filter((each) => each !== machine)]],
      ...interval,
    }),
  ]);
  const program = async (world: World): Promise<void> => {
    const { streams, put, clock, listShards, findStream } = connect(world);
    const ShardId = (await listShards())[0]!.ShardId;
    const start = {
      StreamArn: await findStream(),
      ShardId,
      ShardIteratorType: "TRIM_HORIZON",
    } as const;
    let { ShardIterator } = await streams.getShardIterator(start);
    for (let slot = 0; slot < 8; slot += 1) {
      await put({ shelf: "a", slot });
      await clock.sleep(1_500);
      const page = await streams.getRecords({ ShardIterator });
      assert.deepEqual(
        page.Records!.map(({ dynamodb }) => dynamodb!.Keys!.slot!.N),
        [`${slot}`],
      );
      assert.equal((await listShards()).length, 1);
      ShardIterator = page.NextShardIterator;
    }
  };
  const tables = [
    { ...books, ProvisionedThroughput: { ReadCapacityUnits: 5, WriteCapacityUnits: 5 } },
  ];
  for (const fault of faults) {
    const options = {
      seed: 1,
      tables,
      settings: {},
      faults: [fault],
      processes: [],
      atMost: 20_000,
    };
    t.is((await runProgram(program, options)).failure, undefined, JSON.stringify(fault));
  }
});
