import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { randomFaultKinds } from "../../../properties/generators/fault-parameters.ts";
import { serialReadsResolveTimedOutWrites } from "../../../properties/systems/cassandra/histories/serial-reads-resolve-timed-out-writes.ts";
import { timedOutWritesDoNothing } from "../../../properties/systems/cassandra/histories/timed-out-writes-do-nothing.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { cassandra, judgedAsLinearizable } from "../../systems/cassandra.ts";

/** Creates a tenant that sends conditional writes, and reads at the given consistency level. */
const createTenants = (
  reads: "SERIAL" | "LOCAL_SERIAL",
  zones: Tenant["zones"],
): readonly Tenant[] => [
  {
    name: "app",
    workload: openLoop({
      arrivals: poisson({ perSecond: 60 }),
      mix: { get: 0.5, conditionalPut: 0.5 },
      reads,
      keys: uniformKeys({ keys: 8 }),
    }),
    zones,
  },
];

const tenantsInAllZones = createTenants("SERIAL", { a: 2, b: 2, c: 2 });

const nodes = ["a", "b", "c"].flatMap((zone) =>
  [1, 2, 3].map((machine) => `storage-${zone}-${machine}`),
);

/**
 * Gossip is frequent, so that failures are detected within seconds in this short run. The commit log
 * is synced before each response, because Paxos does not tolerate the loss of a promise.
 */
const system = (changes: Partial<Config> = {}) =>
  cassandra({
    writeConsistency: "QUORUM",
    gossipInterval: ms(200),
    clockError: ms(50),
    commitlogSync: "batch",
    ...changes,
  });

/** Each zone is a data center with its own replicas and runs Paxos independently. */
const localSerialSystem = judgedAsLinearizable(
  system({
    zoneMapping: "data-centers",
    serialConsistency: "LOCAL_SERIAL",
    writeConsistency: "LOCAL_QUORUM",
  }),
  "LOCAL_SERIAL",
);

/**
 * The random faults include every kind except disk loss, which Cassandra's Paxos does not tolerate:
 * an operator must replace a replica that has lost its promises.
 */
export default scenario({
  name: "serial-reads-through-failures",
  topic: "transactions",
  question:
    "Do SERIAL reads in Cassandra always see lightweight transactions during crashes, network failures and node joins?",
  answer: {
    outcome: [
      about(
        "SERIAL",
        ({ finding }) => `SERIAL reads were ${finding("linearizable", "linearizable")}`,
      ),
      about(
        "LOCAL_SERIAL in three data centers",
        ({ finding }) =>
          `LOCAL_SERIAL reads in three data centers were ${finding("linearizable", "linearizable")}`,
      ),
    ],
    result: [
      about(
        "SERIAL",
        "With commitlog_sync batch, SERIAL reads saw every acknowledged write, but a write that times out can still take effect.",
      ),
    ],
    cause: [
      about("SERIAL", "SERIAL uses a majority of all replicas, and any two majorities overlap."),
      about(
        "LOCAL_SERIAL in three data centers",
        "LOCAL_SERIAL uses a majority of one data center, which does not overlap with another.",
      ),
    ],
  },
  source: "Cassandra manual, lightweight transactions; Paxos.md; CASSANDRA-12126",
  claims: [],
  figures: { "–": ["acknowledged", "longestOutage"] },
  lead: {
    picture: "metrics",
    cases: ["SERIAL", "LOCAL_SERIAL in three data centers"],
    metrics: ["linearizable", "acknowledged"],
    labels: {
      linearizable: "linearizable",
    },
  },

  topology: {
    timerPhases: "random",
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 3, clients: 0 })),
    ...region,
  },
  // Longer than the coordinator timeout, so that clients receive the coordinator's error.
  client: { timeout: seconds(3) },
  // Enough packet loss for some coordinators to time out before a majority responds.
  faults: [
    packetLoss({ share: 0.25, between: [nodes, nodes], from: seconds(2), until: seconds(12) }),
  ],
  randomFaults: {
    intensity: 3,
    kinds: randomFaultKinds.filter((kind) => kind !== "wipe"),
  },
  duration: seconds(15),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "SERIAL",
      system: system(),
      tenants: tenantsInAllZones,
      expect: [
        holds(linearizable),
        holds(serialReadsResolveTimedOutWrites),
        breaks(
          timedOutWritesDoNothing,
          "replicas may have agreed on a write even though its coordinator timed out",
        ),
        reached("paxos-agreed", 20),
      ],
    },
    {
      name: "SERIAL, Paxos v2",
      system: system({ paxosVariant: "v2" }),
      tenants: tenantsInAllZones,
      expect: [
        holds(linearizable),
        holds(serialReadsResolveTimedOutWrites),
        reached("paxos-agreed", 20),
      ],
    },
    {
      name: "SERIAL, nodes join and leave",
      system: system({
        joiningNodes: 2,
        joinAfter: seconds(1),
        ringDelay: seconds(2),
        leaveAfter: seconds(10),
      }),
      tenants: tenantsInAllZones,
      expect: [holds(linearizable), reached("node-joining")],
    },
    {
      name: "LOCAL_SERIAL in one data center",
      system: localSerialSystem,
      tenants: createTenants("LOCAL_SERIAL", { a: 6 }),
      expect: [holds(linearizable), reached("paxos-agreed", 20)],
    },
    {
      name: "LOCAL_SERIAL in three data centers",
      system: localSerialSystem,
      tenants: createTenants("LOCAL_SERIAL", { a: 2, b: 2, c: 2 }),
      expect: [breaks(linearizable, "each data center runs Paxos independently")],
      breaksInvariants: {
        "cassandra-lwts-see-earlier-commits": "majorities in different data centers do not overlap",
      },
    },
  ],
});
