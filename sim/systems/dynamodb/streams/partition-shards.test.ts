import test from "ava";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { ShardSplit, StreamAppend, StreamRecord } from "./messages.ts";
import {
  appendStreamBatch,
  createPartitionShards,
  listPartitionShards,
  trimShards,
} from "./partition-shards.ts";

const at = (time: number): LocalTime => time as LocalTime;
const record = (sequence: number): StreamRecord => ({
  sequence: sequence as Lsn,
  event: "MODIFY",
  key: "k",
  bytes: 100,
});

/** Creates a batch with changes at these positions, covering the log after `after` up to `upTo`. */
const batch = (
  after: number,
  upTo: number,
  sequences: readonly number[],
  splits: readonly ShardSplit[] = [],
): StreamAppend => ({
  kind: "stream-append",
  table: "t",
  partition: "p",
  after: after as Lsn,
  upTo: upTo as Lsn,
  records: sequences.map((sequence) => record(sequence)),
  splits,
});

const held = (shelf: ReturnType<typeof createPartitionShards>) =>
  shelf.shards.map(({ id, records }) => [id, records.map(({ sequence }) => sequence as number)]);

test("a fully or partly duplicated batch changes nothing", (t) => {
  const shelf = createPartitionShards(batch(0, 0, []));
  appendStreamBatch(shelf, batch(0, 3, [1, 3]), at(0));
  appendStreamBatch(shelf, batch(0, 3, [1, 3]), at(1));
  appendStreamBatch(shelf, batch(1, 5, [3, 4]), at(2));
  t.deepEqual(held(shelf), [["p:0", [1, 3, 4]]]);
  t.is(shelf.upTo, 5 as Lsn);
});

test("a split in the middle of a batch closes the shard there and opens two", (t) => {
  const shelf = createPartitionShards(batch(0, 0, []));
  appendStreamBatch(shelf, batch(0, 6, [2, 5], [{ at: 3 as Lsn, child: "q" }]), at(0));
  t.deepEqual(held(shelf), [
    ["p:0", [2]],
    ["p:3", [5]],
  ]);
  t.deepEqual(listPartitionShards(shelf), [
    { id: "p:0", partition: "p" },
    { id: "p:3", partition: "p", parent: "p:0" },
    { id: "q:3", partition: "q", parent: "p:0" },
  ]);
  appendStreamBatch(shelf, batch(0, 6, [2, 5], [{ at: 3 as Lsn, child: "q" }]), at(1));
  t.is(shelf.shards.length, 2);
});

test("a child partition's shards start at the split position", (t) => {
  const shelf = createPartitionShards(batch(7, 9, [8]));
  appendStreamBatch(shelf, batch(7, 9, [8]), at(0));
  t.deepEqual(held(shelf), [["p:7", [8]]]);
});

test("a stream enabled on an existing table starts with a shard that has no parent", (t) => {
  const since = (position: number, append: StreamAppend) => ({ ...append, since: position as Lsn });
  const shelf = createPartitionShards(since(4, batch(4, 6, [5])));
  t.deepEqual(listPartitionShards(shelf), [{ id: "p:4", partition: "p", isFirst: true }]);
  appendStreamBatch(shelf, since(4, batch(4, 6, [5])), at(0));
  // The stream is disabled and enabled again.
  appendStreamBatch(shelf, since(9, batch(9, 10, [10])), at(1));
  t.deepEqual(listPartitionShards(shelf)[1], { id: "p:9", partition: "p", isFirst: true });
  // The child of a split, whose parent shard may be on another server.
  const child = createPartitionShards(since(4, batch(7, 9, [8])));
  t.deepEqual(listPartitionShards(child), [{ id: "p:7", partition: "p" }]);
});

test("records older than the horizon are discarded, and the shard records the trim position", (t) => {
  const shelf = createPartitionShards(batch(0, 0, []));
  appendStreamBatch(shelf, batch(0, 2, [1, 2]), at(100));
  appendStreamBatch(shelf, batch(2, 4, [4]), at(200));
  trimShards(shelf, at(150));
  t.deepEqual(held(shelf), [["p:0", [4]]]);
  t.is(shelf.shards[0]?.trimmed, 2 as Lsn);
});
