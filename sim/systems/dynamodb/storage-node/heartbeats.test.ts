import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { createBallot } from "../../../parts/replication/ballot.ts";
import { configure } from "../config.ts";
import type { Route } from "../messages/routing.ts";
import type { DynamoMessage } from "../messages.ts";
import { createRoleHarness, routeTo, sent } from "../request-path/role-harness.test-helper.ts";
import type { NodeSetup } from "./node-setup.ts";
import { storageNode } from "./storage-node.ts";

const [b, c] = ["storage-b", "storage-c"] as Address[];
const lease = configure().leaderLease - configure().leaseSafetyMargin;
const detection = configure().failureDetectionTimeout;

/**
 * Node "self" is in its own zone. It hosts the leader of p, and storage-b hosts the leader of q.
 */
function createSetup(): NodeSetup {
  const self = "self" as Address;
  const on = [self, b!, c!];
  const routes: readonly Route[] = [
    routeTo("p", [0, 0.5], { leader: "self", on }),
    routeTo("q", [0.5, 1], { leader: "storage-b", on }),
  ];
  return {
    config: configure(),
    peers: [b!, c!],
    sharedGroups: new Map([b!, c!].map((peer) => [peer, routes.length])),
    metadata: [],
    control: undefined,
    routes: new Map(routes.map((route) => [route.id, route])),
    tables: new Map(),
  };
}

const node = (restarted = false) =>
  createRoleHarness(storageNode as never, createSetup(), { restarted });
type Node = ReturnType<typeof node>;

const request = 7 as never;
const ask = (turn: number): DynamoMessage => ({
  kind: "forward",
  turn,
  request: { kind: "get", request, key: "", consistency: "strong" },
  partition: "p",
  version: 1,
});

const reply = (asked: number, number: number, takenBack: string[] = [], life = 0) =>
  ({ kind: "beat-reply", asked: asked as LocalTime, life, number, takenBack }) as const;

/** Returns the lease that the node attaches to a request at this time. */
function leaseAt(of: Node, turn: number, at: number) {
  const [forward] = sent(of.deliver("router-a", ask(turn), at), "forward");
  return forward?.message.lease;
}

test("one heartbeat reply renews a local leader's lease, counted from when the heartbeat was sent", (t) => {
  const self = node();
  t.is(leaseAt(self, 1, 0), undefined);
  self.deliver("storage-b", reply(250_000, 1), 251_000);
  t.deepEqual(leaseAt(self, 2, 252_000), {
    ballot: createBallot(1, 0),
    end: (250_000 + lease) as LocalTime,
  });
});

test("a delayed older grant does not shorten the lease", (t) => {
  const self = node();
  self.deliver("storage-b", reply(500_000, 2), 501_000);
  self.deliver("storage-b", reply(250_000, 1), 502_000);
  t.is(leaseAt(self, 1, 503_000)?.end, (500_000 + lease) as LocalTime);
});

test("a reply that revokes a group does not renew its lease, and the leader is notified", (t) => {
  const self = node();
  const asked = self.deliver("storage-b", reply(250_000, 1, ["p"]), 251_000);
  t.deepEqual(
    sent(asked, "uncovered").map(({ to, message }) => [to, message.by]),
    [["p@self", b]],
  );
  t.is(leaseAt(self, 1, 252_000), undefined);
  // The other follower's node and the leader still form a majority.
  self.deliver("storage-c", reply(250_000, 1), 253_000);
  t.is(leaseAt(self, 2, 254_000)?.end, (250_000 + lease) as LocalTime);
});

test("grants requested before a follower delegated do not count for its group", (t) => {
  const self = node();
  self.deliver("storage-b", reply(250_000, 1, ["p"]), 251_000);
  self.deliver("storage-b", reply(500_000, 2), 501_000);
  const ballot = createBallot(1, 0);
  const peers = [b!, c!];
  self.deliver("p@self", { kind: "covered", partition: "p", ballot, by: b!, peers }, 502_000);
  t.is(leaseAt(self, 1, 503_000), undefined);
  self.deliver("storage-b", reply(750_000, 3), 751_000);
  t.is(leaseAt(self, 2, 752_000)?.end, (750_000 + lease) as LocalTime);
});

test("a restart of a follower's node cancels its grants", (t) => {
  const self = node();
  self.deliver("storage-b", reply(250_000, 1), 251_000);
  const asked = self.deliver("storage-b", reply(500_000, 1, [], 400_000), 501_000);
  t.deepEqual(
    sent(asked, "uncovered").map(({ to }) => to),
    ["p@self" as Address],
  );
  t.is(leaseAt(self, 1, 502_000), undefined);
});

test("a restarted node holds no leases and hosts no leaders", (t) => {
  const self = node(true);
  self.deliver("storage-b", reply(250_000, 1), 251_000);
  t.is(leaseAt(self, 1, 252_000), undefined);
});

test("an unresponsive node is reported once, with the time until which its leaders may still serve", (t) => {
  const self = node();
  self.deliver("storage-b", { kind: "beat", asked: 0 as LocalTime, life: 0, heard: 0 }, 100_000);
  t.deepEqual(sent(self.fire("beat", 100_000 + detection), "leader-node-silent"), []);
  const found = sent(self.fire("beat", 100_001 + detection), "leader-node-silent");
  t.deepEqual(
    found.map(({ to, message }) => [to, message.heard, message.until]),
    [["q@self", 100_000, 100_000 + configure().leaderLease]],
  );
  t.deepEqual(sent(self.fire("beat", 200_000 + detection), "leader-node-silent"), []);
});

test("a revocation is repeated in every reply until the peer acknowledges it", (t) => {
  const self = node();
  const beat = (heard: number) =>
    ({ kind: "beat", asked: 0 as LocalTime, life: 0, heard }) as const;
  const taken = (heard: number): readonly string[] =>
    sent(self.deliver("storage-b", beat(heard), 1_000), "beat-reply")[0]?.message.takenBack ?? [];
  t.deepEqual(taken(0), []);
  self.deliver("q@self", { kind: "unfollow", partition: "q" }, 2_000);
  t.deepEqual(taken(0), ["q"]);
  t.deepEqual(taken(1), ["q"]);
  t.deepEqual(taken(3), []);
});

test("an agreement that arrives after its withdrawal or a restart does not renew the lease", (t) => {
  for (const withdrawal of [reply(250_000, 1, ["p"]), reply(250_000, 1, [], 240_000)]) {
    const self = node();
    self.deliver("storage-b", withdrawal, 251_000);
    self.deliver(
      "p@self",
      {
        kind: "covered",
        partition: "p",
        ballot: createBallot(1, 0),
        by: b!,
        peers: [b!, c!],
        sent: 200_000 as LocalTime,
      },
      502_000,
    );
    self.deliver("storage-b", reply(750_000, 2, [], withdrawal.life), 751_000);
    t.is(leaseAt(self, 1, 752_000), undefined);
  }
});

test("a reply number from another incarnation of the node does not confirm a withdrawal", (t) => {
  const self = node();
  self.deliver("q@self", { kind: "unfollow", partition: "q" }, 1_000);
  const heartbeat = {
    kind: "beat",
    asked: 0 as LocalTime,
    life: 0,
    heard: 9,
    heardLife: -1,
  } as const;
  t.deepEqual(
    sent(self.deliver("storage-b", heartbeat, 2_000), "beat-reply")[0]?.message.takenBack,
    ["q"],
  );
});

test("a node withdraws its grant for a replica that it has discarded", (t) => {
  const self = node();
  self.deliver("q@self", { kind: "give-up", partition: "q" }, 1_000);
  const heartbeat = { kind: "beat", asked: 0 as LocalTime, life: 0, heard: 0 } as const;
  t.deepEqual(
    sent(self.deliver("storage-b", heartbeat, 2_000), "beat-reply")[0]?.message.takenBack,
    ["q"],
  );
});
