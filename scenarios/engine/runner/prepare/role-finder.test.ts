import test from "ava";
import { listFleetGroups } from "../../../../properties/systems/dynamodb/groups/fleet-groups.ts";
import { owns } from "../../../../properties/systems/dynamodb/rules/key-range.ts";
import { poisson } from "../../../../sim/client/workload/arrivals.ts";
import { hotSpot, uniformKeys } from "../../../../sim/client/workload/keys.ts";
import { createMix } from "../../../../sim/client/workload/mix.ts";
import { createSimulation } from "../../../../sim/kernel/simulation.ts";
import { at, type Duration, seconds } from "../../../../sim/kernel/time.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import { getHostAddress } from "../../../../sim/systems/dynamodb/tables.ts";
import { cassandra } from "../../../systems/cassandra.ts";
import { dynamodb } from "../../../systems/dynamodb.ts";
import { mongodb } from "../../../systems/mongodb.ts";
import type { Scenario } from "../../scenario.ts";
import {
  assembleFirst,
  listSummaries,
  listTargets,
  onSystem,
  onTable,
  runFirst,
} from "../fault-timeline.test-helper.ts";
import { toSimulationOptions } from "./simulation-options.ts";

const indexes = [
  { name: "by-state", kind: "global", partitionKey: "state", projection: "all" },
] as const;

const hotKey = (key: string) => ({
  keys: hotSpot({ share: 0.9, of: [key], others: uniformKeys({ keys: 20 }) }),
});

/** Runs until just before the last fault, and returns its machine and the fleet's partitions. */
function inspectLastFault(source: Scenario) {
  const assembled = assembleFirst(source);
  const { from, machine } = assembled.schedule.at(-1) as { from: number; machine: string };
  const simulation = createSimulation({ ...toSimulationOptions(assembled), seed: 1, mode: "fast" });
  simulation.runUntil(at((from - 1) as Duration));
  const groups = listFleetGroups(simulation.world);
  const findOwner = (key: string) =>
    groups.find(({ table, range }) => table.endsWith("my-table") && owns(range, itemKey(key)))!;
  return { machine, groups, findOwner };
}

test("leader is the leader of the base table's busiest partition", (t) => {
  const machines = ["key-0", "key-1", "key-2", "key-3"].map((key) => {
    const source = onTable(
      [{ at: "500ms", crash: "leader" }],
      { indexes, transactions: true },
      hotKey(key),
    );
    const { machine, findOwner } = inspectLastFault(source);
    t.is(machine, findOwner(key).leader!.machine);
    return machine;
  });
  t.true(new Set(machines).size > 1);
});

test("leader:KEY follows a failover", (t) => {
  const timeline = [
    { at: "500ms", crash: "leader:key-7" },
    { at: "4s", crash: "leader:key-7" },
  ];
  const { machine, findOwner } = inspectLastFault(onTable(timeline));
  t.is(machine, findOwner("key-7").leader!.machine);
  const [first, second] = listSummaries(onTable(timeline));
  t.not(first, second);
  t.is(second, `the leader of key-7 (${machine}) crashed`);
});

test("leader:KEY follows a split [slow]", (t) => {
  const load = { arrivals: poisson({ perSecond: 200 }), mix: createMix({ put: 1 }) };
  for (const key of ["key-0", "key-1", "key-2"]) {
    const source = onTable([{ at: "14s", crash: `leader:${key}` }], { partitions: 1 }, load);
    const [only] = source.cases;
    const system = only!.system.with({
      consumptionWindow: "2",
      splitUtilizationThreshold: "0.1",
      splitTriggerDelay: "2s",
      splitCheckInterval: "1s",
      minSplitDuration: "1s",
      maxSplitDuration: "2s",
    });
    const { machine, groups, findOwner } = inspectLastFault({
      ...source,
      duration: seconds(15),
      cases: [{ ...only!, system: system as NonNullable<typeof only>["system"] }],
    });
    t.true(groups.length > 1);
    t.is(machine, findOwner(key).leader!.machine);
  }
});

test("a replica that has been replaced is not a follower [slow]", (t) => {
  const timeline = [
    { at: "1s", crash: "follower" },
    { at: "100s", pause: "followers", for: "1ms" },
  ];
  const load = { arrivals: poisson({ perSecond: 5 }) };
  const source = { ...onTable(timeline, { partitions: 1 }, load), duration: seconds(101) };
  const [crashed, ...followers] = listTargets(source);
  const { members, leader } = inspectLastFault(source).findOwner("key-0");
  t.false(followers.includes(crashed!));
  t.deepEqual([...followers, leader!.machine].sort(), members.map(getHostAddress).sort());
});

test("index-leader is a leader of the GSI, and index-leaders are all of them", (t) => {
  const timeline = [{ at: "1s", crash: "index-leaders:by-state" }];
  const source = onTable([{ at: "1s", crash: "index-leader" }], { indexes });
  const { machine, groups } = inspectLastFault(source);
  const ofIndex = groups.filter(({ table }) => table === "my-table/by-state");
  t.true(ofIndex.some(({ leader }) => leader?.machine === machine));
  t.deepEqual(listSummaries(source), [`the leader of GSI by-state (${machine}) crashed`]);
  const leaders = listTargets(onTable(timeline, { indexes }));
  t.is(leaders.length, ofIndex.length);
  t.true(ofIndex.every(({ leader }) => leader === undefined || leaders.includes(leader.machine)));
  t.deepEqual(listSummaries(onTable(timeline, { indexes })), [
    "every leader of GSI by-state crashed",
  ]);
});

test("isolating every leader of a GSI delays it for a failover", (t) => {
  const measureLag = (timeline: unknown[]) =>
    runFirst(onTable(timeline, { indexes })).measures.indexLagMax!.value;
  const [healthy, isolated] = [
    measureLag([]),
    measureLag([{ at: "1s", isolate: "index-leaders" }]),
  ];
  t.true(isolated > 2 * healthy, `${healthy} and ${isolated}`);
});

test("a role after a group with several machines is resolved in the real run", (t) => {
  const timeline = [
    { at: "200ms", pause: "index-leaders", for: "2s" },
    { at: "200ms", "packet-loss": "30%", for: "3s" },
    { at: "4.5s", crash: "leader:key-3" },
  ];
  const { machine, findOwner } = inspectLastFault(onTable(timeline, { indexes }));
  t.is(machine, findOwner("key-3").leader!.machine);
});

test("the leader of a global table is in its first Region", (t) => {
  const table = { regions: ["us-east-1", "eu-west-1"], everywhere: true, indexes } as const;
  const timeline = [{ at: "300ms", crash: ["leader", "index-leader", "leader:key-1"] }];
  for (const machine of listTargets(onTable(timeline, table))) t.regex(machine, /us_east_1/);
});

test("an index that does not exist is rejected", (t) => {
  const crash = (target: string) => [{ at: "10ms", crash: target }];
  t.throws(() => listTargets(onTable(crash("index-leader:by-stat"), { indexes })), {
    message: /has no GSI "by-stat"; the nearest is "by-state"/,
  });
  for (const source of [
    onTable(crash("index-leader")),
    onSystem(crash("index-leader"), dynamodb()),
  ])
    t.throws(() => listTargets(source), { message: /has no GSI at 10ms; expected leader, or/ });
});

test("index-leader is the primary if the index is stored with the data", (t) => {
  t.deepEqual(listSummaries(onSystem([{ at: "1s", crash: "index-leader" }], mongodb())), [
    "the primary that also stores the index (storage-a-1) crashed",
  ]);
});

const withNodes = (source: Scenario, machines: number): Scenario => ({
  ...source,
  topology: {
    ...source.topology,
    zones: source.topology.zones.map((zone) => ({ ...zone, machines })),
  },
});

const crashKeyLeaders = [
  { at: "1s", crash: ["leader:key-0", "leader:key-1", "leader:key-2", "leader:key-3"] },
];

test("leader:KEY is the key's first replica in a leaderless system", (t) => {
  const source = withNodes(onSystem(crashKeyLeaders, cassandra({ writeConsistency: "QUORUM" })), 3);
  t.true(new Set(listTargets(source)).size > 1);
  t.regex(listSummaries(source)[0]!, /^the first replica of key-0 \(storage-.-\d\) crashed$/);
});

test("in a sharded cluster, the roles belong to one shard", (t) => {
  const listSharded = (timeline: unknown[]) =>
    listTargets(withNodes(onSystem(timeline, mongodb({ shards: 2 })), 2));
  t.is(new Set(listSharded(crashKeyLeaders)).size, 2);
  t.deepEqual(listSharded([{ at: "1s", crash: ["leader", "followers"] }]).sort(), [
    "storage-a-1",
    "storage-b-1",
    "storage-c-1",
  ]);
});
