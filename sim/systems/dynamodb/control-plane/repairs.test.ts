import test from "ava";
import type { Address } from "../../../kernel/role.ts";
import { type LocalTime, ms, seconds } from "../../../kernel/time.ts";
import { wholeRange } from "../../../parts/items/key-range.ts";
import { configure } from "../config.ts";
import type { ReplicaRequest } from "../messages/healing.ts";
import type { DynamoMessage } from "../messages.ts";
import { type ControlEffects, createControlState, type FleetSetup } from "./control-state.ts";
import { onHealthTimer, onNodeHealth } from "./health.ts";
import { onAskReplica } from "./repairs.ts";
import { drainAt } from "./updates.ts";

const now = seconds(100) as number as LocalTime;

const fleet = (perZone: number): FleetSetup => ({
  config: configure(),
  nodes: ["a", "b", "c"].flatMap((zone) =>
    Array.from({ length: perZone }, (_, index) => ({
      address: `storage-${zone}-${index + 1}` as Address,
      zone,
    })),
  ),
  routes: new Map(),
  tables: new Map(),
});

const ask = (
  wanted: "log" | "storage",
  zones: readonly string[],
  lost: string,
): ReplicaRequest => ({
  kind: "ask-replica",
  partition: "p",
  table: "orders",
  range: wholeRange,
  wanted,
  inPlaceOf: `p@${lost}` as Address,
  members: zones.map((zone) => `p@storage-${zone}` as Address),
});

/** Records the host requests that are sent and the coverage marks that are reached. */
function buffer() {
  const hosts: Address[] = [];
  const marks: string[] = [];
  const effects = {
    send: (to: Address, message: DynamoMessage) => {
      if (message.kind === "host-replica") hosts.push(to);
    },
    mark: (name: string) => marks.push(name),
    setTimer: () => undefined,
    pick: () => 0,
  } as unknown as ControlEffects;
  return { effects, hosts, marks };
}

function controlOf(setup: FleetSetup, silent: readonly string[] = []) {
  const drains = [{ replica: "storage-a-1" as Address, at: seconds(1) }];
  const state = createControlState("control-plane" as Address, { drains, fleet: setup }, now);
  const long = (now - seconds(11)) as LocalTime;
  for (const node of silent) state.reports.set(node as Address, long);
  return state;
}

test("a log replica is built in the lost replica's zone if another node there stays free", (t) => {
  const { effects, hosts } = buffer();
  const state = controlOf(fleet(3), ["storage-a-1"]);
  const lost = ask("log", ["a-1", "b-1", "c-1"], "storage-a-1");
  onAskReplica(state, fleet(3), lost, now, effects);
  t.deepEqual(hosts, ["storage-a-2"]);
});

test("the last free node in the zone gets a storage replica instead of a log replica", (t) => {
  const { effects, hosts, marks } = buffer();
  const state = controlOf(fleet(2), ["storage-a-1"]);
  onAskReplica(state, fleet(2), ask("log", ["a-1", "b-1", "c-1"], "storage-a-1"), now, effects);
  t.deepEqual([hosts, marks], [["storage-a-2"], ["storage-replica-placed"]]);
});

for (const wanted of ["log", "storage"] as const) {
  test(`no ${wanted} replica is built while the lost replica's zone is down`, (t) => {
    const { effects, hosts } = buffer();
    const state = controlOf(fleet(2), ["storage-a-1", "storage-a-2"]);
    const request = ask(wanted, ["a-1", "b-1", "c-1"], "storage-a-1");
    onAskReplica(state, fleet(2), request, now, effects);
    t.is(hosts.length, 0);
    onNodeHealth(state, "storage-a-2" as Address, now, effects);
    onAskReplica(state, fleet(2), request, now, effects);
    t.deepEqual(hosts, ["storage-a-2"]);
  });
}

test("a replica with multi-Region strong consistency is replaced in its own Region", (t) => {
  const { effects, hosts } = buffer();
  const zones = ["eu-a", "eu-b", "us-a", "us-b", "us-c", "ap-a", "ap-b"];
  const setup: FleetSetup = {
    ...fleet(0),
    nodes: zones.map((zone) => ({ address: `storage-${zone}-1` as Address, zone })),
    tables: new Map([["orders", { name: "orders", capacity: { mode: "on-demand" }, strong: {} }]]),
  };
  const request = ask("storage", ["eu-a-1", "ap-a-1", "us-b-1"], "storage-us-b-1");
  onAskReplica(controlOf(setup, ["storage-us-a-1"]), setup, request, now, effects);
  t.deepEqual(hosts, ["storage-us-c-1"]);
});

test("a repeated request goes to the same node", (t) => {
  const { effects, hosts } = buffer();
  const state = controlOf(fleet(3), ["storage-a-1"]);
  const lost = ask("log", ["a-1", "b-1", "c-1"], "storage-a-1");
  onAskReplica(state, fleet(3), lost, now, effects);
  onAskReplica(state, fleet(3), lost, (now + ms(500)) as LocalTime, { ...effects, pick: () => 1 });
  t.is(hosts[1], hosts[0]);
});

test("a replica is not replaced while its node is being updated", (t) => {
  const { effects, hosts, marks } = buffer();
  const state = controlOf(fleet(3), ["storage-a-1"]);
  drainAt(state, "drain-0", now, effects);
  const lost = ask("log", ["a-1", "b-1", "c-1"], "storage-a-1");
  onAskReplica(state, fleet(3), lost, now, effects);
  t.deepEqual([hosts, marks], [[], ["update-awaited"]]);
});

test("a node that is silent for longer than nodeFailureTimeout is dead until it reports again", (t) => {
  const { effects, marks } = buffer();
  const state = controlOf(fleet(1), ["storage-b-1"]);
  onHealthTimer(state, fleet(1), now, effects);
  t.deepEqual([...state.dead], ["storage-b-1" as Address]);
  onNodeHealth(state, "storage-b-1" as Address, now, effects);
  t.is(state.dead.size, 0);
  t.deepEqual(marks, ["node-dead", "node-back"]);
});
