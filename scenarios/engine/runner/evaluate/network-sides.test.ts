import test from "ava";
import { bridge } from "../../../../sim/faults/bridge.ts";
import { networkPartition } from "../../../../sim/faults/cut.ts";
import { oneWayPartition } from "../../../../sim/faults/one-way-cut.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import { seconds } from "../../../../sim/kernel/time.ts";
import { findNetworkSides } from "./network-sides.ts";

const machines = ["a", "b", "c"].flatMap((zone) =>
  ["storage", "router", "clients"].map((kind) => ({ name: `${kind}-${zone}`, zone })),
);
const clients = ["a", "b"].map((zone) => ({
  zone,
  machine: `clients-${zone}`,
  address: `client-${zone}-1`,
}));
const during = { from: seconds(1), until: seconds(3) };

/** Describes each side as "places: positions: clients". */
const describe = (...schedule: readonly FaultSpec[]): readonly string[] =>
  findNetworkSides(schedule, machines, clients, seconds(10)).map(
    (side) =>
      `${[...side.zones, ...side.otherNodes]}: ${side.partitions.map(({ position }) => position)}: ${side.clients}`,
  );

test("a partition between zones has a minority and a majority", (t) => {
  t.deepEqual(describe(networkPartition({ groups: [["a"], ["b", "c"]], ...during })), [
    "a: minority: client-a-1",
    "b,c: majority: client-b-1",
  ]);
});

test("clients reach both sides of a partition between machines", (t) => {
  t.deepEqual(
    describe(networkPartition({ groups: [["storage-c"], ["storage-a", "storage-b"]], ...during })),
    ["storage-a,storage-b: majority: ", "c: minority: ", ": outside: client-a-1,client-b-1"],
  );
});

test("overlapping partitions divide the sides further", (t) => {
  const second = networkPartition({
    groups: [["b"], ["a", "c"]],
    from: seconds(2),
    until: seconds(4),
  });
  t.deepEqual(describe(networkPartition({ groups: [["a"], ["b", "c"]], ...during }), second), [
    "a: minority,majority: client-a-1",
    "b: majority,minority: client-b-1",
    "c: majority,majority: ",
  ]);
});

test("asymmetric and partial partitions have sides too", (t) => {
  t.deepEqual(describe(oneWayPartition({ senders: ["a"], receivers: ["b"], ...during })), [
    "a: sender: client-a-1",
    "b: receiver: client-b-1",
    "c: outside: ",
  ]);
  // Each side reaches two of three nodes through the bridge.
  t.deepEqual(describe(bridge({ sides: [["a"], ["b"]], bridge: "c", ...during })), [
    "a: bridged: client-a-1",
    "b: bridged: client-b-1",
    "c: outside: ",
  ]);
});

test("a partition that starts after the workload has no sides", (t) => {
  t.deepEqual(
    describe(networkPartition({ groups: [["a"], ["b"]], from: seconds(10), until: seconds(11) })),
    [],
  );
});
