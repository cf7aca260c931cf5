import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { logArchiveIsComplete } from "../../../properties/systems/dynamodb/finals/log-archive-is-complete.ts";
import { replicasConverge } from "../../../properties/systems/dynamodb/finals/replicas-converge.ts";
import { replicationGroupsCoverAllKeys } from "../../../properties/systems/dynamodb/finals/replication-groups-cover-all-keys.ts";
import { routesConverge } from "../../../properties/systems/dynamodb/finals/routes-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { zipf } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { restart } from "../../../sim/faults/restart.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { holds, reached, scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

/**
 * Partitions are small enough to copy, and close enough to the size limit to split, within seconds.
 * A node that leads two of the four partitions, which happens when another node fails, is
 * overloaded.
 */
const acceleratedSettings = {
  splitSizeThreshold: 120_100_000,
  splitCheckInterval: seconds(1),
  minSplitDuration: seconds(2),
  maxSplitDuration: seconds(5),
  logReplicaCopyBytes: 30_000_000,
  logArchiveInterval: seconds(3),
  scrubInterval: seconds(10),
  nodeUpdateGracePeriod: seconds(10),
  nodeWriteCapacity: 150,
  rebalanceDelay: seconds(2),
};

const faults = [
  crash({ machine: "storage-a-1", from: seconds(4), until: seconds(24) }),
  restart({ machine: "storage-b-2", from: seconds(8), until: seconds(10) }),
];

const update = { node: "storage-b-2", at: seconds(7.5) };

const createFleet = (changes: Partial<FleetOptions> = {}) =>
  fleet({
    tables: [
      { name: "orders", capacity: { mode: "on-demand" }, partitions: 4, bytes: 480_000_000 },
    ],
    updates: [update],
    ...acceleratedSettings,
    ...changes,
  });

const expectations = [
  holds(acknowledgedWritesSurvive),
  holds(linearizable),
  holds(replicationGroupsCoverAllKeys),
  holds(routesConverge),
  holds(replicasConverge),
  holds(logArchiveIsComplete),
  reached("split-applied", 3),
  reached("log-replica-joined"),
  reached("replica-healed"),
];

/**
 * Combines a split, a node failure, replica rebuilds and a node update with random faults chosen by
 * the seed.
 */
export default scenario({
  name: "all-at-once",
  topic: "any",
  question:
    "Are writes lost or strong reads wrong when partition splits, node failures, replica moves and deployments overlap?",
  answer: {
    outcome: [
      about(["dynamodb", "overloaded nodes"], (...runs) => {
        const [spare, overloaded] = runs.map(
          ({ loss, finding }) =>
            `${loss()}, and reads were ${finding("linearizable", "linearizable")}`,
        );
        return spare === overloaded ? spare! : `${spare}; with overloaded nodes, ${overloaded}`;
      }),
    ],
    result: [
      about(
        "dynamodb",
        "The table kept its writes through partition splits, replica rebuilds and failovers.",
      ),
      about(
        "overloaded nodes",
        "With overloaded nodes, it also moved replicas and drained a node for an update.",
      ),
    ],
    cause: [
      about(
        "dynamodb",
        "Every acknowledged write is on two of three replicas, and failovers, splits and moves all preserve the replicated log.",
      ),
    ],
  },
  lead: {
    picture: "availability",
    metrics: ["requestsServed", "failovers", "acknowledged", "lost", "linearizable"],
    labels: { dynamodb: "nodes with spare capacity" },
  },
  source: "DynamoDB's paper (ATC '22), §4.3, §4.4, §5, §6.4; swarm testing (Groce et al. 2012)",
  claims: ["F5", "W5", "O1"],
  figures: {
    F5: ["groupsRepaired", "fullyReplicatedAfter"],
    W5: ["acknowledged", "lost"],
    O1: ["failovers", "longestOutage"],
  },

  topology: threeZones({ machines: 3, clients: 2 }),
  workload: openLoop({
    arrivals: poisson({ perSecond: 150 }),
    mix: { get: 0.4, put: 0.4, conditionalPut: 0.1, update: 0.05, delete: 0.05 },
    reads: { strong: 0.8 },
    keys: zipf({ keys: 400, exponent: 0.5 }),
    valueBytes: 4_000,
    table: "orders",
  }),
  faults,
  randomFaults: { intensity: 1 },
  duration: seconds(30),
  seeds: { first: 1, count: 20 },

  cases: [
    // This case does not require a replica move or a node drain to complete, because that depends
    // on the random faults.
    { system: createFleet(), expect: expectations },
    {
      name: "overloaded nodes",
      system: createFleet({
        // A partition receives 90 WCU. After a split its node is still overloaded, and one half
        // fits on another node.
        nodeWriteCapacity: 100,
        // Random faults end at 25 s, so none interrupts the second update.
        updates: [update, { node: "storage-c-3", at: seconds(27) }],
      }),
      faults: [
        ...faults,
        restart({ machine: "storage-c-3", from: seconds(27.5), until: seconds(29.5) }),
      ],
      expect: [...expectations, reached("node-drained"), reached("move-done")],
    },
  ],
});
