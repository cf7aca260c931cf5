import { atMost } from "../../../properties/checks/finals/at-most.ts";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { answeredWithin } from "../../../properties/checks/histories/answered-within.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { replicationGroupsCoverAllKeys } from "../../../properties/systems/dynamodb/finals/replication-groups-cover-all-keys.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { restart } from "../../../sim/faults/restart.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

/** The restart schedule: each of six nodes in turn goes down for 2 s. */
const restarts = ["a-1", "b-1", "c-1", "a-2", "b-2", "c-2"].map((name, index) => ({
  node: `storage-${name}`,
  at: seconds(4 + 5 * index),
}));
/** Each node is drained half a second before it goes down, so its leaders hand over. */
const updates = restarts.map(({ node, at }) => ({ node, at: (at - ms(500)) as Duration }));

const createSystem = (changes: Partial<FleetOptions> = {}) =>
  fleet({
    tables: [{ name: "orders", capacity: { mode: "on-demand" }, partitions: 6 }],
    ...changes,
  });

/**
 * The bound allows for one retry: a router that still sends to the stopped node tries another one
 * after 300 ms.
 */
const noOutage = answeredWithin(ms(450));
const notReplaced = atMost(
  "join-begun",
  0,
  "A node update does not trigger the replacement of its replicas.",
);
const safetyExpectations = [
  holds(linearizable),
  holds(acknowledgedWritesSurvive),
  holds(replicationGroupsCoverAllKeys),
];

/** Every node leads some partitions, so every restart takes a leader away from some keys. */
export default scenario({
  name: "updating-a-fleet",
  topic: "operations",
  question: "How does a rolling update of a storage fleet affect write latency?",
  answer: {
    outcome: [
      about(
        "leaders hand over",
        ({ figure }) =>
          `the slowest write took ${figure("writeLatencyMax")} when leaders handed over`,
      ),
      about(
        "leaders are killed",
        ({ figure }) => `it took ${figure("writeLatencyMax")} when they were killed`,
      ),
    ],
    result: [],
    cause: [
      about("leaders hand over", "A leader that hands over gives up its lease first."),
      about(
        "leaders are killed",
        "The successor of a killed leader must detect the failure and wait for the old lease to expire.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    cases: ["leaders hand over", "leaders are killed"],
    metrics: ["writeLatencyP50", "writeLatencyP99", "writeLatencyMax", "requestsServed"],
    labels: {
      writeLatencyMax: "slowest write",
    },
  },
  source:
    "DynamoDB's paper (ATC '22), §6.4 (leader replicas relinquish leadership before an update)",
  claims: ["O1"],
  figures: { O1: ["writeLatencyMax", "requestsServed", "failovers"] },

  topology: threeZones({ machines: 2, clients: 4 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 150 }),
    writes: 0.5,
    reads: "strong",
    keys: uniformKeys({ keys: 120 }),
    table: "orders",
  }),
  faults: restarts.map(({ node, at }) =>
    restart({ machine: node, from: at, until: (at + seconds(2)) as Duration }),
  ),
  duration: seconds(34),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "leaders hand over",
      system: createSystem({ updates }),
      expect: [
        holds(noOutage),
        reached("handed-over", 6),
        holds(notReplaced),
        ...safetyExpectations,
      ],
    },
    {
      name: "leaders are killed",
      system: createSystem({ leadershipTransfer: false }),
      expect: [
        breaks(noOutage, "the new leader waits for the old lease to expire"),
        ...safetyExpectations,
      ],
    },
  ],
});
