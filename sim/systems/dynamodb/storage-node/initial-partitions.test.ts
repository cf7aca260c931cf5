import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import type { LocalTime } from "../../../kernel/time.ts";
import { configure } from "../config.ts";
import { layOut } from "../layout.ts";
import { dropGrantsFromNode, reportLeaderNodeSilent } from "./delegated-leases.ts";
import { listHostedPartitions } from "./hosted-replicas.ts";
import { createNodeState, type NodeEffects } from "./node-state.ts";

const now = 0 as LocalTime;

/** Creates one of three nodes in its zone, for a table of 18 partitions. */
function createNode() {
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: 3 }));
  const capacity = { mode: "provisioned", read: 1, write: 1 } as const;
  const layout = layOut(zones, [{ name: "t", capacity, partitions: 18 }]);
  const routes = new Map(layout.routes.map((route) => [route.id, route]));
  const setup = {
    config: configure(),
    peers: [],
    sharedGroups: new Map(),
    metadata: [],
    control: undefined,
    routes,
  };
  return createNodeState("storage-a-1" as Address, { ...setup, tables: new Map() }, false, now);
}

test("lists hosted partitions in layout order, and new partitions last", (t) => {
  const state = createNode();
  const all = [...state.setup.routes.keys()];
  const [discarded, ...kept] = listHostedPartitions(state);
  const received = all.find((id) => id > discarded! && !kept.includes(id))!;
  t.is(kept.length, 5);
  state.hostingChanges.set("child-2", true).set(received, true).set("child-1", true);
  state.hostingChanges.set(discarded!, false);
  t.deepEqual(listHostedPartitions(state), [...[...kept, received].sort(), "child-2", "child-1"]);
});

test("a node visits only its own partitions when a peer fails", (t) => {
  const state = createNode();
  const own = listHostedPartitions(state);
  const { routes } = state.setup;
  const scan = () => t.fail("the node scanned all routes");
  Object.assign(routes, { keys: scan, values: scan, [Symbol.iterator]: scan });
  const recipients: string[] = [];
  const effects = { send: (to: Address) => void recipients.push(to) } as unknown as NodeEffects;
  for (const peer of ["storage-b-1", "storage-b-2", "storage-b-3"] as Address[]) {
    dropGrantsFromNode(state, peer, effects);
    reportLeaderNodeSilent(state, peer, { heard: now, until: now }, effects);
  }
  t.true(recipients.length > 0);
  t.true(recipients.every((address) => own.includes(address.split("@")[0]!)));
});
