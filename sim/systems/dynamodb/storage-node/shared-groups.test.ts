import test from "ava";
import { acknowledgedWritesSurvive } from "../../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { replicationGroupsCoverAllKeys } from "../../../../properties/systems/dynamodb/finals/replication-groups-cover-all-keys.ts";
import { crash } from "../../../faults/crash.ts";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, seconds } from "../../../kernel/time.ts";
import { createBallot } from "../../../parts/replication/ballot.ts";
import { configure } from "../config.ts";
import { fleet } from "../fleet.ts";
import { createRoleHarness, routeTo, sent } from "../request-path/role-harness.test-helper.ts";
import { runTrial } from "../small-fleet.test-helper.ts";
import type { NodeSetup } from "./node-setup.ts";
import { countSharedGroups } from "./shared-groups.ts";
import { storageNode } from "./storage-node.ts";

const [self, b, c, d] = ["self", "storage-b", "storage-c", "storage-d"] as [
  Address,
  Address,
  Address,
  Address,
];
const { failureDetectionTimeout } = configure();

const createRoute = (partition: string, on: Address[], version = 0) => ({
  ...routeTo(partition, [0, 1], { leader: b, on }),
  version,
});

/** The node follows storage-b in each partition. Storage-d initially hosts nothing. */
function createNode(...partitions: readonly string[]) {
  const routes = partitions.map((partition) => createRoute(partition, [self, b, c]));
  const sharedGroups = countSharedGroups(routes).get(self) ?? new Map();
  sharedGroups.delete(self);
  const setup: NodeSetup = {
    config: configure(),
    peers: [b, c, d],
    sharedGroups,
    metadata: [],
    control: undefined,
    routes: new Map(routes.map((route) => [route.id, route])),
    tables: new Map(),
  };
  return createRoleHarness(storageNode as never, setup);
}
type Node = ReturnType<typeof createNode>;

const listRecipients = (node: Node, at = 0) =>
  sent(node.fire("beat", at), "beat").map(({ to }) => to);
const setsTimer = (effects: ReturnType<Node["fire"]>) =>
  effects.some((effect) => effect.kind === "set-timer" && effect.timer === "beat");
const changeMembers = (node: Node, partition: string, on: Address[], at = 0) =>
  node.deliver(
    `${partition}@self`,
    { kind: "route-changed", route: createRoute(partition, on, 1) },
    at,
  );

test("only the three nodes of a partition exchange heartbeats", (t) => {
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: 4 }));
  const tables = [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 1 }] as const;
  const heartbeats = fleet({ tables })
    .deploy({ zones, clients: 1 })
    .placements.filter(({ role }) => role === storageNode)
    .flatMap(({ setup }) =>
      listRecipients(createRoleHarness(storageNode as never, setup as NodeSetup)),
    );
  t.is(heartbeats.length, 3 * 2);
});

test("heartbeats follow a moved replica, and stop when the last shared group has moved", (t) => {
  const node = createNode("p", "q");
  t.deepEqual(listRecipients(node), [b, c]);
  changeMembers(node, "p", [self, b, d]);
  t.deepEqual(listRecipients(node), [b, c, d]);
  changeMembers(node, "q", [self, b, d]);
  t.deepEqual(listRecipients(node), [b, d]);
});

test("an empty node has no heartbeat timer until it joins a group", (t) => {
  const node = createNode();
  t.false(setsTimer(node.fire("beat", 0)));
  const joinedAt = 10 * failureDetectionTimeout;
  t.true(setsTimer(changeMembers(node, "p", [self, b, c], joinedAt)));
  node.deliver("p@self", { kind: "follow", partition: "p", leader: b }, joinedAt);
  t.deepEqual(listRecipients(node, joinedAt), [b, c]);
  t.is(sent(node.fire("beat", joinedAt + failureDetectionTimeout), "leader-node-silent").length, 0);
  t.is(
    sent(node.fire("beat", joinedAt + failureDetectionTimeout + 1), "leader-node-silent").length,
    1,
  );
});

test("a node that discards its last replica stops sending heartbeats, but still replies", (t) => {
  const node = createNode("p");
  node.deliver("p@self", { kind: "give-up", partition: "p" }, 0);
  t.deepEqual(listRecipients(node), []);
  const heartbeat = { kind: "beat", asked: 0 as LocalTime, life: 0, heard: 0 } as const;
  t.deepEqual(sent(node.deliver(b, heartbeat, 1), "beat-reply")[0]?.message.takenBack, ["p"]);
});

test("a delegation gets heartbeats even if the node's route is out of date", (t) => {
  const follower = createNode("p");
  follower.deliver("p@self", { kind: "follow", partition: "p", leader: d }, 0);
  t.deepEqual(listRecipients(follower), [b, c, d]);
  const leader = createNode("p");
  const ballot = createBallot(2, 0);
  leader.deliver("p@self", { kind: "covered", partition: "p", ballot, by: d, peers: [b, d] }, 0);
  t.deepEqual(listRecipients(leader), [b, c, d]);
});

test("a leader's node that fails before its first heartbeat is reported", (t) => {
  const node = createNode("p");
  node.fire("beat", 2 * failureDetectionTimeout);
  node.deliver(
    "p@self",
    { kind: "follow", partition: "p", leader: c },
    3 * failureDetectionTimeout,
  );
  t.is(sent(node.fire("beat", 4 * failureDetectionTimeout), "leader-node-silent").length, 0);
  t.is(sent(node.fire("beat", 4 * failureDetectionTimeout + 1), "leader-node-silent").length, 1);
});

test("a group that was rebuilt on empty nodes still detects a failed leader and heals [slow]", (t) => {
  const machines = ["storage-a-1", "storage-b-1", "storage-c-1", "leader"];
  for (const seed of [1, 2, 3]) {
    const { broken, measures } = runTrial({
      seed,
      machinesPerZone: 3,
      duration: seconds(120),
      table: { partitions: 1 },
      system: { transactions: false },
      perSecond: 2,
      load: { writes: 1 },
      faults: machines.map((machine, index) =>
        crash({ machine, from: seconds(5 + 25 * index), until: seconds(1_000) }),
      ),
      judged: [replicationGroupsCoverAllKeys, acknowledgedWritesSurvive],
      reaches: ["node-dead", "replica-healed"],
    });
    t.deepEqual(broken, []);
    t.true(measures.failovers!.value >= 2, "the first and the last crash each end a leadership");
    t.true(measures.longestOutage!.value < 5_000);
  }
});
