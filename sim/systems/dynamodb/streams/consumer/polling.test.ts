import test from "ava";
import type { LocalTime } from "../../../../kernel/time.ts";
import type { Lsn } from "../../../../parts/replication/replicated-log.ts";
import type { ShardIterator } from "../messages.ts";
import { onIterator, onReadRejected } from "./polling.ts";
import type { ConsumerEffects, ConsumerState, ShardReader } from "./state.ts";

const shard = "p:0";
const iteratorAfter = (after: number): ShardIterator => ({
  shard,
  after: after as Lsn,
  issued: 0 as LocalTime,
});

function createConsumer(checkpoint: number, iterator?: ShardIterator) {
  const reading = { checkpoint, iterator } as ShardReader;
  return { reading, state: { readers: new Map([[shard, reading]]) } as ConsumerState };
}

test("a late iterator neither rewinds nor advances a consumer", (t) => {
  const { reading, state } = createConsumer(5);
  const positions = [0, 5, 0, 9].map((after) => {
    onIterator(state, { kind: "iterator-given", shard, iterator: iteratorAfter(after) });
    return reading.iterator?.after as number | undefined;
  });
  t.deepEqual(positions, [undefined, 5, 5, 5]);
});

test("a consumer returns to the trim horizon only if its current position was trimmed", (t) => {
  const { reading, state } = createConsumer(5, iteratorAfter(5));
  const effects = { note: () => undefined } as unknown as ConsumerEffects;
  const progress = [0, 5].map((asked) => {
    onReadRejected(
      state,
      { kind: "stream-refused", shard, reason: "trimmed", asked: asked as Lsn },
      effects,
    );
    return reading.checkpoint as number | undefined;
  });
  t.deepEqual(progress, [5, undefined]);
});
