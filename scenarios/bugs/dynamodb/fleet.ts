/**
 * Injectable bugs that need a storage fleet, with the reproductions for admission control. In a
 * reproduction, `lasts` is the duration and `quiet` the initial idle time, both in seconds.
 */

import { logArchiveIsComplete } from "../../../properties/systems/dynamodb/finals/log-archive-is-complete.ts";
import { replicasConverge } from "../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { hotSpot, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import type { AdmissionBug } from "../../../sim/systems/dynamodb/admission/bugs.ts";
import { type FleetBug, fleetBugs } from "../../../sim/systems/dynamodb/bugs.ts";
import type { healingBugs } from "../../../sim/systems/dynamodb/control-plane/healing-bugs.ts";
import type { Capacity } from "../../../sim/systems/dynamodb/tables.ts";
import type { InjectedBug } from "../../engine/bug-search/injected-bug.ts";
import {
  holds,
  type Scenario,
  scenario,
  type Tenant,
  type Topology,
} from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { delegationReproductions } from "./delegated-leases.ts";
import { globalTableAndTtlReproductions } from "./global-tables.ts";
import { indexReproductions } from "./indexes.ts";
import { datagrams, findCheckByName, type Reproduction } from "./reproduction.ts";
import { pathReproductions } from "./request-path.ts";
import { splitReproductions } from "./splits.ts";
import { streamReproductions } from "./streams.ts";
import { transactionReproductions } from "./transactions.ts";

// Reproductions of bugs in replica healing, archiving and scrubbing. In each, a storage node is
// down for several seconds.

const outage = { machine: "storage-a-1", from: seconds(3), until: seconds(10) };

/** The group's log replica has to copy 50 MB. */
const crashedNode: Reproduction = {
  capacity: { mode: "on-demand" },
  machines: 3,
  system: { logReplicaCopyBytes: 50_000_000, logArchiveInterval: ms(1_700) },
  perSecond: 100,
  load: { writes: 0.7, keys: uniformKeys({ keys: 2_000 }) },
  faults: [crash(outage)],
  judged: [replicasConverge, logArchiveIsComplete],
};

/** The node returns with all of its in-memory state. */
const pausedNode: Reproduction = { ...crashedNode, faults: [pause(outage)] };

const healingReproductions: Readonly<Record<keyof typeof healingBugs, Reproduction>> = {
  "log-replica-counts-before-it-has-the-log": crashedNode,
  "removed-replica-still-counts": pausedNode,
  "half-of-an-even-group-is-a-majority": crashedNode,
  "two-changes-at-once": crashedNode,
  // Many writes arrive while the replica is being copied.
  "copy-without-the-tail": { ...crashedNode, table: { bytes: 100_000_000 } },
  "follower-applies-wrong-value": crashedNode,
  "archive-without-checking": crashedNode,
};

const provisioned = (rate: number): Capacity => ({ mode: "provisioned", read: rate, write: rate });
const onDemand: Capacity = { mode: "on-demand" };

/** Traffic is five times the table's capacity, with almost no burst allowance. */
const overloadedTable: Reproduction = {
  capacity: provisioned(60),
  system: { burstSeconds: 0, admissionCreditUnits: 2 },
  perSecond: 300,
};

/** Sends the table's full capacity to one of its two partitions. */
const createSinglePartitionTenant = (name: string, key: string, from: number): Tenant => ({
  name,
  workload: openLoop({
    arrivals: poisson({ perSecond: 100 }),
    writes: 0,
    reads: "strong",
    keys: hotSpot({ share: 1, of: [key], others: uniformKeys({ keys: 1 }) }),
    table: "orders",
    retries: false,
  }),
  zones: { a: 1, b: 1, c: 1 },
  from: seconds(from),
});

const admissionReproductions: Readonly<Record<AdmissionBug, Reproduction>> = {
  "spent-tokens-given-back": overloadedTable,
  "gac-ignores-other-routers": overloadedTable,
  "bucket-full-after-restart": {
    ...overloadedTable,
    // The restart creates 30 seconds of burst capacity that was never accumulated.
    system: { burstSeconds: 30, admissionCreditUnits: 2 },
    faults: ["a", "b", "c"].map((zone) =>
      crash({ machine: `admission-${zone}`, from: seconds(4), until: ms(4_200) }),
    ),
  },
  "debt-forgotten": {
    // Reads that cost ten units are admitted at the cost of one.
    capacity: onDemand,
    system: { partitionReadLimit: 300 },
    perSecond: 150,
    load: { writes: 0.1, valueBytes: 40_000 },
  },
  "burst-without-node-check": {
    // The accumulated burst capacity would admit more traffic than the node can serve.
    capacity: provisioned(60),
    system: { admission: "static", nodeTokenBuckets: true, nodeReadCapacity: 100 },
    perSecond: 300,
    quiet: 6,
  },
  "rates-of-the-beginning-after-a-restart": {
    // The table's capacity is lowered to a third, and then its admission server restarts long
    // before the control plane repeats the update.
    capacity: provisioned(180),
    system: {
      burstSeconds: 0,
      admissionCreditUnits: 2,
      capacityUpdateDelay: seconds(2),
      healthReportInterval: seconds(60),
      nodeFailureTimeout: seconds(300),
      changes: [{ table: "orders", at: seconds(1), read: 60, write: 60 }],
    },
    perSecond: 300,
    lasts: 30,
    faults: ["a", "b", "c"].map((zone) =>
      crash({ machine: `admission-${zone}`, from: seconds(8), until: ms(8_200) }),
    ),
  },
  "split-keeps-the-whole-share": {
    // Raising the capacity by half splits the partition. Two full shares are a third more than the
    // provisioned capacity.
    capacity: provisioned(80),
    system: {
      admission: "static",
      burstSeconds: 0,
      partitionReadLimit: 100,
      capacityUpdateDelay: seconds(4),
      splitCheckInterval: seconds(1),
      minSplitDuration: seconds(1),
      maxSplitDuration: seconds(2),
      changes: [{ table: "orders", at: seconds(1), read: 120, write: 80 }],
    },
    perSecond: 400,
    lasts: 30,
  },
  "boost-never-lowered": {
    // One partition is boosted with the other's unused capacity, and then the other gets traffic
    // too.
    capacity: provisioned(100),
    table: { partitions: 2 },
    system: {
      admission: "adaptive",
      burstSeconds: 0,
      consumptionWindow: 2,
      adaptiveCapacityInterval: seconds(2),
    },
    perSecond: 100,
    tenants: [
      createSinglePartitionTenant("first", "key-0", 0),
      createSinglePartitionTenant("other", "key-1", 16),
    ],
    lasts: 40,
  },
  "reads-charged-to-writes": {
    capacity: onDemand,
    system: { partitionWriteLimit: 50 },
    perSecond: 300,
  },
};

const fleetReproductions: Readonly<Partial<Record<FleetBug, Reproduction>>> = {
  ...admissionReproductions,
  ...splitReproductions,
  ...healingReproductions,
  ...delegationReproductions,
  ...pathReproductions,
  ...indexReproductions,
  ...streamReproductions,
  ...transactionReproductions,
  ...globalTableAndTtlReproductions,
};

/** The bugs that need a fleet, in the order of `golden/fleet-hunts.tsv`. */
export const fleetBugCatalog: readonly InjectedBug[] = Object.entries(fleetReproductions).map(
  ([name, reproduction]) => ({
    name,
    part: "fleet",
    statement: fleetBugs[name as FleetBug].mistake,
    caughtBy: findCheckByName(fleetBugs[name as FleetBug].caughtBy, reproduction.judged),
    reproduction: () => buildScenario(name, reproduction),
  }),
);

function buildScenario(bug: string, reproduction: Reproduction): Scenario {
  const { capacity, table, system, faults = [], judged: extraChecks = [], tenants } = reproduction;
  const tables = [{ name: "orders", capacity, partitions: 1, ...table }];
  return scenario({
    client: { timeout: seconds(1), maxConnections: 0 },
    name: `shows-${bug}`,
    question: `Is the injected bug "${bug}" caught?`,
    source: "bugs.ts",
    topology: {
      ...(reproduction.topology ?? buildTopology(reproduction)),
      ...datagrams,
    },
    ...(tenants === undefined ? { workload: buildWorkload(reproduction) } : { tenants }),
    faults,
    duration: seconds(reproduction.lasts ?? 12),
    seeds: { first: 1, count: 20 },
    cases: [{ system: fleet({ tables, ...system }), expect: extraChecks.map(holds) }],
  });
}

const buildTopology = ({ machines = 1, tenants }: Reproduction): Topology => ({
  zones: ["a", "b", "c"].map((name) => ({
    name,
    machines,
    clients: tenants === undefined ? 2 : 0,
  })),
  ...region,
});

function buildWorkload({ perSecond, load = {}, quiet: idleSeconds = 0 }: Reproduction) {
  const rates = [
    { from: seconds(0), perSecond: 0 },
    { from: seconds(idleSeconds), perSecond },
  ];
  return openLoop({
    arrivals: poisson({ perSecond, ...(idleSeconds > 0 ? { rates } : {}) }),
    ...(load.mix === undefined ? { writes: 0 } : {}),
    reads: "strong",
    keys: uniformKeys({ keys: 50 }),
    table: "orders",
    retries: false,
    ...load,
  });
}
