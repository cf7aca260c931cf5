import { within } from "../../../properties/checks/figures/figures.ts";
import { regionsConverge } from "../../../properties/systems/dynamodb/finals/regions-converge.ts";
import { streamHasEachChangeOnce } from "../../../properties/systems/dynamodb/invariants/stream-has-each-change-once.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../sim/parts/replication/region.ts";
import type { FleetBug } from "../../../sim/systems/dynamodb/bugs.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] } as const;

const createSystem = (bugs: readonly FleetBug[] = []) =>
  fleet({
    tables: [
      {
        name: "orders",
        capacity: { mode: "on-demand" },
        partitions: 2,
        stream: { view: "new-and-old-images" },
        regions: Object.keys(regions),
      },
    ],
    bugs,
  });

/**
 * Each Region's clients use their local replica table, and both Regions write the same items. About
 * 20 increments are overwritten, enough that every seed has some.
 */
const tenants = Object.entries(regions).map(
  ([name, zones]): Tenant => ({
    name,
    workload: openLoop({
      arrivals: poisson({ perSecond: 60 }),
      mix: { put: 0.3, update: 0.4, delete: 0.15, get: 0.15 },
      keys: uniformKeys({ keys: 200 }),
      table: `${name}:orders`,
    }),
    zones: Object.fromEntries(zones.map((zone) => [zone, 1])),
  }),
);

const replicatesWithinOneSecond = (destination: string) =>
  within(
    `${destination}.replicationLagP50`,
    { atMost: 1_000 },
    "The median write reaches the other Region within one second.",
    "developer guide, global tables (typically within a second)",
  );

/** Two Regions go through a temporary network partition, a replicator crash and a leader crash. */
export default scenario({
  name: "global-table",
  topic: "regions",
  question: "Does a global table converge when two Regions write the same items concurrently?",
  answer: {
    outcome: [
      about(
        "the later timestamp wins (DynamoDB)",
        ({ finding, loss }) =>
          `${finding("regions-converge", "Regions converged")}, with ${loss()}`,
      ),
    ],
    result: [
      about(
        "the later timestamp wins (DynamoDB)",
        "Both Regions ended with the same data, but conflict resolution overwrote acknowledged updates.",
      ),
    ],
    cause: [
      about(
        "the later timestamp wins (DynamoDB)",
        "Each Region keeps the write with the later timestamp and silently discards the other.",
      ),
    ],
  },
  lead: {
    picture: "versions",
    cases: ["the later timestamp wins (DynamoDB)", "bug: the last arrival wins"],
    metrics: ["regions-converge", "overwrittenUpdates", "eu.replicationLagP50"],
    labels: {
      "regions-converge": "Regions end with the same data",
      "eu.replicationLagP50": "median lag between Regions",
    },
  },
  source: "developer guide, global tables (asynchronous, the last writer wins)",
  claims: [],
  figures: {
    "–": [
      "us.replicationLagP50",
      "eu.replicationLagP50",
      "eu.replicationLagP99",
      "overwrittenUpdates",
    ],
  },

  topology: { ...createMultiRegionTopology(regions), timerPhases: "random" },
  tenants,
  faults: [
    networkPartition({ groups: [regions.us, regions.eu], from: seconds(3), until: seconds(5.5) }),
    crash({ machine: "replicator-orders-us-eu", from: seconds(6), until: ms(6_500) }),
    crash({ machine: "storage-eu-a-1", from: seconds(7), until: seconds(9) }),
  ],
  duration: seconds(12),
  settle: seconds(8),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "the later timestamp wins (DynamoDB)",
      system: createSystem(),
      expect: [
        holds(regionsConverge),
        holds(streamHasEachChangeOnce),
        holds(replicatesWithinOneSecond("eu")),
        holds(replicatesWithinOneSecond("us")),
        holds(
          within(
            "overwrittenUpdates",
            { atLeast: 1 },
            "One Region silently overwrites an update made in the other.",
            "AWS Prescriptive Guidance, global tables (conflicts are not logged)",
          ),
        ),
        reached("consumer-resumed"),
        reached("other-region-silent"),
      ],
    },
    {
      name: "bug: the last arrival wins",
      system: createSystem(["last-arrival-wins"]),
      expect: [
        breaks(
          regionsConverge,
          "each Region applies a write that the other Region has already overwritten",
        ),
      ],
    },
  ],
});
