import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, seconds } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { type Config, configure } from "../config.ts";
import { createRoleHarness, marks, sent } from "../request-path/role-harness.test-helper.ts";
import type { IteratorType, StreamAppend, StreamRecord } from "./messages.ts";
import type { StreamServerState } from "./server-state.ts";
import { streamServer } from "./stream-server.ts";

const server = (changes: Partial<Config> = {}) =>
  createRoleHarness(streamServer as never, { config: configure(changes) });
type Server = ReturnType<typeof server>;

const record = (sequence: number): StreamRecord => ({
  sequence: sequence as Lsn,
  event: "INSERT",
  key: "k",
  bytes: 100,
});

const append = (after: number, upTo: number, child?: string): StreamAppend => ({
  kind: "stream-append",
  table: "t",
  partition: "p",
  after: after as Lsn,
  upTo: upTo as Lsn,
  records: Array.from({ length: upTo - after }, (_, index) => record(after + index + 1)),
  splits: child === undefined ? [] : [{ at: upTo as Lsn, child }],
});

/** Makes records up to this position visible to readers. */
const show = (self: Server, upTo: number) => self.fire(`show ${upTo} p`, 0);

const begin = (self: Server, type: IteratorType, shard = "p:0") =>
  sent(self.deliver("reader", { kind: "get-iterator", shard, type }), "iterator-given")[0]?.message
    .iterator;

const read = (self: Server, after: number, at: number = 0, limit = 100) =>
  self.deliver(
    "reader",
    {
      kind: "get-records",
      iterator: { shard: "p:0", after: after as Lsn, issued: 0 as LocalTime },
      limit,
    },
    at,
  );

const sequences = (asked: ReturnType<typeof read>) =>
  sent(asked, "stream-records")[0]?.message.records.map(({ sequence }) => sequence as number);

test("a batch that would leave a gap is not appended, and the leader is told the current position", (t) => {
  const self = server();
  self.deliver("leader", append(0, 2));
  const asked = self.deliver("leader", append(4, 6));
  t.false(asked.some(({ kind }) => kind === "persist"));
  show(self, 6);
  t.deepEqual(sequences(read(self, 0)), [1, 2]);
});

test("readers see records only once they are visible, and then in order", (t) => {
  const self = server();
  self.deliver("leader", append(0, 3));
  t.deepEqual(sequences(read(self, 0)), []);
  show(self, 2);
  t.deepEqual(sequences(read(self, 0)), [1, 2]);
  show(self, 3);
  t.deepEqual(sequences(read(self, 1)), [2, 3]);
  t.deepEqual(sequences(read(self, 0, 0, 1)), [1]);
});

test("iterators start at the trim horizon, at the latest record, or at or after a sequence number", (t) => {
  const self = server();
  self.deliver("leader", append(0, 9));
  show(self, 6);
  t.is(begin(self, { kind: "trim-horizon" })?.after, 0 as Lsn);
  t.is(begin(self, { kind: "latest" })?.after, 6 as Lsn);
  t.is(begin(self, { kind: "at-sequence", sequence: 4 as Lsn })?.after, 3 as Lsn);
  t.is(begin(self, { kind: "after-sequence", sequence: 4 as Lsn })?.after, 4 as Lsn);
  t.is(begin(self, { kind: "latest" }, "q:0"), undefined);
});

test("a closed shard has no next iterator once it is fully read", (t) => {
  const self = server();
  self.deliver("leader", append(0, 2, "q"));
  show(self, 1);
  const next = (asked: ReturnType<typeof read>) => sent(asked, "stream-records")[0]?.message.next;
  t.not(next(read(self, 0)), undefined);
  show(self, 2);
  t.is(next(read(self, 1)), undefined);
});

test("an iterator is valid for fifteen minutes", (t) => {
  const self = server();
  self.deliver("leader", append(0, 2));
  const late = read(self, 0, seconds(901));
  t.deepEqual(marks(late), ["reader-refused-expired-iterator"]);
  t.is(sent(late, "stream-refused")[0]?.to, "reader" as Address);
});

test("an old shard is closed and replaced by a child shard", (t) => {
  const self = server({ streamShardLifetime: seconds(10) });
  self.deliver("leader", append(0, 2), 0);
  self.deliver("leader", append(2, 4), 9_000_000);
  t.deepEqual(marks(self.deliver("leader", append(4, 6), 10_000_000)), ["shard-rolled-over"]);
  const [list] = sent(self.deliver("reader", { kind: "list-shards", table: "t" }), "shards");
  t.deepEqual(list?.message.shards, [
    { id: "p:0", partition: "p" },
    { id: "p:4", partition: "p", parent: "p:0" },
  ]);
  show(self, 6);
  t.deepEqual(sequences(read(self, 0)), [1, 2, 3, 4]);
  t.truthy(sent(read(self, 4), "stream-records")[0]?.message.next, "a crash can undo the rollover");
  (self.state as StreamServerState).shardsByPartition.get("p")!.kept = 6 as Lsn;
  const [end] = sent(read(self, 4), "stream-records");
  t.is(end?.message.next, undefined, "read to its end");
});

test("shards and their IDs survive a restart", (t) => {
  const disk: StreamAppend[] = [];
  const self = server({ streamShardLifetime: seconds(10) });
  for (const [after, at] of [
    [0, 0],
    [2, 12_000_000],
  ] as const) {
    for (const effect of self.deliver("leader", append(after, after + 2), at)) {
      if (effect.kind === "persist") disk.push(effect.record);
    }
  }
  const survived = { records: disk, torn: undefined, restarted: true };
  const effects = { setTimer() {} } as never;
  const setup = { config: configure() };
  const again = streamServer.start("s" as Address, setup, survived, 0 as LocalTime, effects);
  t.deepEqual(
    again.shardsByPartition.get("p")?.shards.map(({ id }) => id),
    ["p:0", "p:2"],
  );
});
