import { DynamoDBClient } from "@aws-sdk/client-dynamodb";
import { DynamoDBDocument } from "@aws-sdk/lib-dynamodb";
import test from "ava";
import { everySeedPasses } from "../../api/aws.ts";
import type { Address } from "../../sim/kernel/role.ts";
import { itemKey } from "../../sim/parts/items/primary-key.ts";
import { configure } from "../../sim/systems/dynamodb/config.ts";
import { createRoleHarness } from "../../sim/systems/dynamodb/request-path/role-harness.test-helper.ts";
import { streamConsumer } from "../../sim/systems/dynamodb/streams/consumer/consumer.ts";
import type { ConsumerState } from "../../sim/systems/dynamodb/streams/consumer/state.ts";

const keys = [..."abcdxefgxh"];

interface Options {
  readonly batch: number;
  readonly retries: number;
  readonly bisect?: boolean;
  readonly partial?: boolean;
  readonly parallel?: number;
  readonly window?: number;
}

/** Lists each call as its records and the whole seconds since the records were read. */
function listFileCalls({ window, ...options }: Options) {
  const spec = { name: "c", table: "t", zone: "a", kind: "archive", poison: "x", ...options };
  const consumer = createRoleHarness(streamConsumer as never, {
    config: configure(),
    spec: { ...spec, ...(window && { window: 1e6 * window }) },
    servers: ["s" as Address],
  });
  const iterator = { shard: "p:0", after: 0, issued: 0 };
  consumer.deliver("s", { kind: "shards", shards: [{ id: "p:0", partition: "p" }] });
  consumer.deliver("s", { kind: "iterator-given", shard: "p:0", iterator } as never);
  const records = keys.map((key, at) => ({ sequence: at + 1, key: itemKey(key), bytes: 1 }));
  const page = { kind: "stream-records", shard: "p:0", asked: 0, records, next: iterator };
  let [effects, now] = [consumer.deliver("s", page as never), 0];
  const { lanes } = (consumer.state as ConsumerState).readers.get("p:0")!.delivery!;
  const timers = new Map<string, number>();
  const calls: string[] = [];
  for (;;) {
    for (const effect of effects) {
      if (effect.kind === "cancel-timer") timers.delete(effect.timer);
      if (effect.kind !== "set-timer") continue;
      timers.set(effect.timer, now + effect.min);
      if (effect.timer.startsWith("wait")) continue;
      const { queue, sizes } = lanes[Number(/lane-(\d+)/.exec(effect.timer)?.[1] ?? 0)]!;
      const batch = queue.slice(0, sizes[0]).map(({ record }) => record.sequence);
      calls.push(`${batch} at ${Math.round(now / 1e6)}`);
    }
    const [next] = [...timers].sort((one, other) => one[1] - other[1]);
    if (next === undefined) return calls.sort();
    timers.delete(next[0]);
    now = next[1];
    effects = consumer.fire(next[0], now);
  }
}

async function listHandlerCalls({ batch, retries, bisect, partial, parallel, window }: Options) {
  const calls: string[] = [];
  const table = {
    TableName: "sales",
    AttributeDefinitions: [{ AttributeName: "id", AttributeType: "S" }],
    KeySchema: [{ AttributeName: "id", KeyType: "HASH" }],
    ProvisionedThroughput: { ReadCapacityUnits: 100, WriteCapacityUnits: 100 },
    StreamSpecification: { StreamViewType: "NEW_IMAGE" },
  };
  await everySeedPasses(
    async ({ client, clock, streamHandler }) => {
      const db = DynamoDBDocument.from(new DynamoDBClient(client));
      for (const [at, id] of keys.entries())
        await db.put({ TableName: "sales", Item: { id, number: at + 1 } });
      await clock.sleep(2_000);
      const start = clock.now();
      calls.length = 0;
      const stream = streamHandler(
        "sales",
        ({ Records }) => {
          const read = (name: string) =>
            Records.map(({ dynamodb }) => Object.values(dynamodb.NewImage![name]!)[0]);
          calls.push(`${read("number")} at ${Math.round((clock.now() - start) / 1e3)}`);
          const failing = Records[read("id").indexOf("x")];
          if (failing && !partial) throw new Error("poison");
          const itemIdentifier = failing?.dynamodb.SequenceNumber;
          return { batchItemFailures: failing ? [{ itemIdentifier }] : [] };
        },
        {
          batchSize: batch,
          maximumRetryAttempts: retries,
          bisectBatchOnFunctionError: bisect ?? false,
          reportBatchItemFailures: partial ?? false,
          parallelizationFactor: parallel ?? 1,
          maximumBatchingWindowInSeconds: window ?? 0,
        },
      );
      await stream.drained();
    },
    { tables: [table], page: false, quiet: true, seeds: 1, faults: "none" },
  );
  return calls.sort();
}

for (const options of [
  { batch: 4, retries: 3 },
  { batch: 10, retries: 1, bisect: true },
  { batch: 6, retries: 2, partial: true },
  { batch: 10, retries: 1, partial: true, bisect: true },
  { batch: 2, retries: 2, parallel: 3 },
  { batch: 4, retries: 0, window: 5 },
])
  test(`a file and streamHandler make the same calls: ${JSON.stringify(options)} [check]`, async (t) => {
    const calls = listFileCalls(options);
    t.true(calls.length > 2);
    t.deepEqual(await listHandlerCalls(options), calls);
  });
