import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import { configure } from "../config.ts";
import { createRoleHarness, marks, sent } from "../request-path/role-harness.test-helper.ts";
import { streamConsumer } from "../streams/consumer/consumer.ts";
import type { StreamRecord } from "../streams/messages.ts";

/** Creates a replicator from us to eu that reads shard "p:0". */
function createReplicator() {
  const self = createRoleHarness(streamConsumer as never, {
    config: configure(),
    spec: { name: "self", table: "us:orders", zone: "us-a", kind: "broadcast" },
    servers: ["streams-us-a" as Address],
    replication: {
      from: "us",
      to: "eu",
      table: "eu:orders",
      routers: ["router-1", "router-2"] as Address[],
    },
  });
  self.deliver("streams-us-a", { kind: "shards", shards: [{ id: "p:0", partition: "p" }] });
  const iterator = { shard: "p:0", after: 0 as Lsn, issued: 0 as LocalTime };
  self.deliver("streams-us-a", { kind: "iterator-given", shard: "p:0", iterator });
  return self;
}

const record = (sequence: number, key: string, region: string): StreamRecord => ({
  sequence: sequence as Lsn,
  event: "MODIFY",
  key,
  after: { value: sequence, bytes: 100 },
  bytes: 200,
  version: { stamp: 10 * sequence, region },
});

/** Delivers a batch of records to the replicator and starts processing it. */
function processBatch(self: ReturnType<typeof createReplicator>, records: readonly StreamRecord[]) {
  const next = { shard: "p:0", after: 9 as Lsn, issued: 0 as LocalTime };
  const batch = { kind: "stream-records", shard: "p:0", asked: 0 as Lsn, records, next } as const;
  self.deliver("streams-us-a", batch);
  return self.fire("work p:0", 10);
}

const done = (request: RequestId) =>
  ({ kind: "done", request, value: 1, version: 1, units: 1 }) as const;

const isNoted = (asked: ReturnType<typeof processBatch>): boolean =>
  asked.some(({ kind }) => kind === "checkpoint");

test("only the last change to an item is replicated, and changes from other Regions are skipped", (t) => {
  const asked = processBatch(createReplicator(), [
    record(1, "a", "us"),
    record(2, "b", "eu"),
    record(3, "a", "us"),
    record(4, "c", "us"),
    record(5, "c", "eu"),
  ]);
  const requests = sent(asked, "replicate").map(({ message }) => message);
  t.deepEqual(
    requests.map(({ key, value, version, table }) => [key, value, version.stamp, table]),
    [["a", 3, 30, "eu:orders"]],
  );
  t.deepEqual(marks(asked), ["change-merged", "change-merged"]);
});

test("a batch with nothing to replicate completes immediately", (t) => {
  t.true(isNoted(processBatch(createReplicator(), [record(1, "a", "eu")])));
});

test("progress is checkpointed only after the whole batch is acknowledged", (t) => {
  const self = createReplicator();
  const asked = processBatch(self, [record(1, "a", "us"), record(2, "b", "us")]);
  t.false(isNoted(asked));
  const [first, second] = sent(asked, "replicate").map(({ message }) => message.request);
  t.false(isNoted(self.deliver("router-1", done(first!))));
  t.false(isNoted(self.deliver("router-1", done(first!))), "the same again");
  t.true(isNoted(self.deliver("router-1", done(second!))));
});

test("a rejected write is retried after a backoff, and a timed-out write goes to the next router", (t) => {
  const self = createReplicator();
  const [asked] = sent(processBatch(self, [record(1, "a", "us")]), "replicate");
  const { request } = asked!.message;
  const refused = self.deliver("router-1", { kind: "rejected", request, reason: "throttled" });
  const timer = refused.find(({ kind }) => kind === "set-timer");
  t.truthy(timer);
  t.false(isNoted(refused));
  const name = timer?.kind === "set-timer" ? timer.timer : "";
  t.deepEqual(
    sent(self.fire(name, 100), "replicate").map(({ to }) => to as string),
    ["router-1"],
  );
  const again = self.fire(name, 2_000_000);
  t.deepEqual(
    sent(again, "replicate").map(({ to }) => to as string),
    ["router-2"],
  );
  t.deepEqual(marks(again), ["other-region-silent"]);
});
