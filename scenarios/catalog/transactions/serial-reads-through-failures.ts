import { serialReadsSettle } from "../../../properties/cassandra/histories/serial-reads-settle.ts";
import { timedOutWritesDoNothing } from "../../../properties/cassandra/histories/timed-out-writes-do-nothing.ts";
import { randomFaultKinds } from "../../../properties/generators/fault-parameters.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { packetLoss } from "../../../sim/faults/packet-loss.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/region.ts";
import type { Config } from "../../../sim/systems/cassandra/settings.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { cassandra, judgedAsLinearizable } from "../../systems/cassandra.ts";

/** Writes with a condition, and reads at this level. */
const asking = (reads: "SERIAL" | "LOCAL_SERIAL", zones: Tenant["zones"]): readonly Tenant[] => [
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

const everywhere = asking("SERIAL", { a: 2, b: 2, c: 2 });

const nodes = ["a", "b", "c"].flatMap((zone) =>
  [1, 2, 3].map((machine) => `storage-${zone}-${machine}`),
);

/** Whoever is down is known to be so within seconds, as the run is short. */
const system = (changes: Partial<Config> = {}) =>
  cassandra({ gossipEvery: ms(200), clockError: ms(50), ...changes });

/** Each zone is a data centre with copies of its own, and agrees by itself. */
const apart = judgedAsLinearizable(
  system({ zonesAre: "data-centres", serialWrites: "LOCAL_SERIAL", writes: "LOCAL_QUORUM" }),
  "LOCAL_SERIAL",
);

/**
 * Every fault is drawn except disk loss, which Cassandra's Paxos does not tolerate: an operator must replace a
 * replica that has lost its promises.
 */
export default scenario({
  name: "serial-reads-through-failures",
  topic: "transactions",
  question:
    "Machines crash, the network fails, and a node joins: do reads at SERIAL always see Cassandra's lightweight transactions?",
  answer: ({ figure }) => [
    `Yes, all ${figure("acknowledged", "SERIAL")} that were acknowledged; at LOCAL_SERIAL in three data centres they do not.`,
    "Two majorities of all replicas share one, and majorities of two data centres do not.",
  ],
  source: "Cassandra's manual, lightweight transactions; Paxos.md; CASSANDRA-12126",
  claims: [],
  figures: { "–": ["acknowledged", "longestOutage"] },

  topology: {
    zones: ["a", "b", "c"].map((name) => ({ name, machines: 3, clients: 0 })),
    ...region,
  },
  // Longer than coordinators try, so that clients are told.
  client: { timeout: seconds(3) },
  // Enough for some coordinators to hear of no majority in time.
  faults: [
    packetLoss({ share: 0.25, between: [nodes, nodes], from: seconds(2), until: seconds(12) }),
  ],
  swarm: {
    intensity: 3,
    kinds: randomFaultKinds.filter((kind) => kind !== "wipe"),
  },
  duration: seconds(15),
  seeds: { first: 1, count: 200 },

  cases: [
    {
      name: "SERIAL",
      system: system(),
      tenants: everywhere,
      expect: [
        holds(linearizable),
        holds(serialReadsSettle),
        breaks(
          timedOutWritesDoNothing,
          "replicas may have agreed though their coordinator timed out",
        ),
        reached("paxos-agreed", 20),
      ],
    },
    {
      name: "SERIAL, v2",
      system: system({ paxosVariant: "v2" }),
      tenants: everywhere,
      expect: [holds(linearizable), holds(serialReadsSettle), reached("paxos-agreed", 20)],
    },
    {
      name: "SERIAL, nodes join and leave",
      system: system({
        joining: 2,
        joinAfter: seconds(1),
        ringDelay: seconds(2),
        leaveAfter: seconds(10),
      }),
      tenants: everywhere,
      expect: [holds(linearizable), reached("node-joining")],
    },
    {
      name: "LOCAL_SERIAL in one data centre",
      system: apart,
      tenants: asking("LOCAL_SERIAL", { a: 6 }),
      expect: [holds(linearizable), reached("paxos-agreed", 20)],
    },
    {
      name: "LOCAL_SERIAL in three data centres",
      system: apart,
      tenants: asking("LOCAL_SERIAL", { a: 2, b: 2, c: 2 }),
      expect: [breaks(linearizable, "each data centre agrees by itself")],
      breaksInvariants: {
        "cassandra-agreed-writes-are-seen": "majorities of two data centres do not overlap",
      },
    },
  ],
});
