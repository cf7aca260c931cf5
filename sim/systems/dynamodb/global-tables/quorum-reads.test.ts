import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { Ballot } from "../../../parts/replication/ballot.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import type { RequestId } from "../../../parts/requests/operation.ts";
import type { LogRecord } from "../messages/records.ts";
import { createLeaderHarness, responses } from "../replication-group/leader-harness.test-helper.ts";
import { crossRegionTimeouts } from "./strong-tables.ts";

const [self, leader, third] = [
  "orders@storage-a-1",
  "orders@storage-us-a-1",
  "orders@storage-ap-a-1",
] as Address[] as [Address, Address, Address];

const record = (lsn: number, key: string, value: string, ballot = 1): LogRecord => ({
  lsn: lsn as Lsn,
  ballot: ballot as Ballot,
  key,
  value,
  bytes: 10,
  request: lsn as RequestId,
});

/** Creates a follower of the leader of ballot 1 that has applied record 1, a write to "k". */
function createFollower() {
  const members = [self, leader, third];
  const placed = { node: "storage-a-1" as Address, partition: "orders" };
  const one = createLeaderHarness(crossRegionTimeouts, { members, ...placed });
  Object.assign(one.state, { role: "follower", leader, delegated: 1, members });
  const append = (records: readonly LogRecord[], committed: number, ballot = 1) => {
    const previous = ((records[0]?.lsn ?? one.state.log.last + 1) - 1) as Lsn;
    const previousBallot = (previous === 0 ? 0 : 1) as Ballot;
    const upTo = committed as Lsn;
    const from = ballot === 1 ? leader : third;
    const behind = { ballot: ballot as Ballot, previous, previousBallot };
    return one.deliver(from, { kind: "append", ...behind, records, committed: upTo });
  };
  append([record(1, "k", "old")], 1);
  one.settle();
  const read = () => {
    const get = { kind: "get", request: 9 as RequestId, key: "k", consistency: "strong" } as const;
    const asked = one.ask(get, 0, { name: "eu", readsHere: true });
    return [...asked, ...one.fetched()];
  };
  const hear = (from: Address, upTo: number, members = one.state.members) =>
    one.deliver(from, {
      kind: "log-position",
      request: 9 as RequestId,
      upTo: upTo as Lsn,
      members,
    });
  return { ...one, append, read, hear };
}

test("a follower serves a strongly consistent read after one other replica reports its log position", (t) => {
  const { read, hear } = createFollower();
  const asked = read().flatMap((effect) =>
    effect.kind === "send" ? [[effect.to, effect.message.kind]] : [],
  );
  t.deepEqual(asked, [
    [leader, "ask-log-position"],
    [third, "ask-log-position"],
  ]);
  t.like(responses(hear(third, 1))[0], { kind: "done", value: "old", version: 1 });
  t.deepEqual(responses(hear(leader, 1)), []);
});

test("a quorum read waits for a write to its item in another log, but not for writes to other items", (t) => {
  const { append, read, hear } = createFollower();
  append([record(2, "other", "new"), record(3, "k", "new"), record(4, "other", "newer")], 1);
  read();
  t.deepEqual(responses(hear(third, 1)), [], "its own log has record 3");
  t.deepEqual(responses(append([], 2)), []);
  t.like(responses(append([], 3))[0], { kind: "done", value: "new" });
});

test("a replica reports the position of its last write to the item, committed or not", (t) => {
  const { append, deliver } = createFollower();
  const positionOf = (key: string) =>
    deliver(third, { kind: "ask-log-position", request: 5 as RequestId, key }).flatMap((effect) =>
      effect.kind === "send" && effect.message.kind === "log-position" ? [effect.message.upTo] : [],
    );
  append([record(2, "other", "new")], 1);
  t.deepEqual(positionOf("k"), [1 as Lsn]);
  t.deepEqual(positionOf("other"), [2 as Lsn]);
  append([], 2);
  t.deepEqual(positionOf("never written"), [2 as Lsn], "it may have been deleted up to there");
});

test("writes committed by a new leader are not returned until it serves, because the old leader may still serve reads", (t) => {
  const { append, read, hear, deliver, settle } = createFollower();
  const ballot = 2 as Ballot;
  append([record(2, "k", "inherited", ballot)], 2, ballot);
  settle();
  read();
  t.deepEqual(responses(hear(third, 2)), []);
  // Only a serving leader delegates its lease to the storage nodes.
  const last = 2 as Lsn;
  const beat = { kind: "heartbeat", ballot, committed: last, last, renew: undefined } as const;
  t.deepEqual(responses(deliver(third, beat)), []);
  t.like(responses(deliver(third, { delegate: true, ...beat }))[0], { value: "inherited" });
});

test("before the new leader serves, items that it did not inherit can still be read", (t) => {
  const { append, read, hear } = createFollower();
  read();
  hear(third, 1);
  append([record(2, "other", "inherited", 2)], 2, 2);
  read();
  t.like(responses(hear(third, 1))[0], { kind: "done", value: "old" });
});

test("a replica that missed a membership change also needs a majority of the new membership", (t) => {
  const { read, hear } = createFollower();
  read();
  const members = [leader, third, "orders@storage-ap-b-1" as Address];
  t.deepEqual(responses(hear(third, 1, members)), []);
  t.like(responses(hear(leader, 1))[0], { kind: "done", value: "old" });
});

test("a replica that gets no response from the others redirects the reader", (t) => {
  const { read, fire } = createFollower();
  read();
  const given = fire("reads-here", crossRegionTimeouts.routerDeadline ?? 0);
  t.true(given.some((effect) => effect.kind === "send" && effect.message.kind === "not-leader"));
});
