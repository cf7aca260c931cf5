import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/checks/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { regionsConverge } from "../../../properties/systems/dynamodb/finals/regions-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import {
  betweenRegions,
  createMultiRegionTopology,
} from "../../../sim/parts/replication/region.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import type { StrongSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const regions = {
  us: ["us-a", "us-b", "us-c"],
  eu: ["eu-a", "eu-b", "eu-c"],
  ap: ["ap-a", "ap-b", "ap-c"],
} as const;

const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions: 3 } as const;

/**
 * Creates one tenant per Region. Each uses either its Region's replica table or one shared table.
 */
const createCustomers = (
  getTableName: (region: string) => string,
  regionNames: readonly (keyof typeof regions)[] = ["us", "eu", "ap"],
  perSecond = 40,
): readonly Tenant[] =>
  regionNames.map((name) => ({
    name,
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix: { put: 0.4, get: 0.6 },
      reads: "strong",
      keys: uniformKeys({ keys: 600 }),
      table: getTableName(name),
    }),
    zones: Object.fromEntries(regions[name].map((zone) => [zone, 1])),
  }));

/**
 * One table whose partitions have a replica in each Region. A witness Region stores only the log.
 * Leaders are spread over the eligible Regions.
 */
const createStrongTable = (strong: StrongSpec) =>
  fleet({ tables: [{ ...orders, strong }], ...crossRegionTimeouts });

const eventuallyConsistent = fleet({
  tables: [{ ...orders, stream: { view: "new-and-old-images" }, regions: Object.keys(regions) }],
});

/** An entire Region fails and stays down until the workload ends. */
const regionOutage = regions.us.map((zone) =>
  zoneOutage({ zone, from: seconds(6), until: seconds(14) }),
);

const unpublished = "assumption: AWS publishes no numbers";

export default scenario({
  name: "global-table-strong",
  topic: "regions",
  question:
    "How much latency does multi-Region strong consistency add, and what does it save in a Region outage?",
  answer: {
    outcome: [
      about(
        "strongly consistent",
        ({ figure, loss }) =>
          `strong consistency: median write ${figure("us.writeLatencyP50")}, ${loss()}`,
      ),
      about(
        "eventually consistent",
        ({ figure, counted }) =>
          `eventual consistency: ${figure("us.writeLatencyP50")}, ${counted("eu.writesNotReplicated", "write")} missing in a surviving Region during the outage`,
      ),
    ],
    result: [
      about(
        "strongly consistent",
        "The strongly consistent table stayed linearizable through the Region outage.",
      ),
      about(
        "eventually consistent",
        "The eventually consistent table converged only after the failed Region returned.",
      ),
    ],
    cause: [
      about(
        "strongly consistent",
        "A strongly consistent write waits until a second Region has stored it.",
      ),
      about(
        "eventually consistent",
        "An eventually consistent write is acknowledged before it leaves its Region.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["strongly consistent", "eventually consistent"],
    metrics: ["us.writeLatencyP50", "us.readLatencyP50", "lost", "eu.writesNotReplicated"],
    labels: {
      "us.writeLatencyP50": "median write in us",
      "us.readLatencyP50": "median read in us",
      "eu.writesNotReplicated": "writes not yet replicated to eu",
    },
  },
  source: "developer guide, global tables (multi-Region strong and eventual consistency)",
  claims: [],
  figures: {
    "–": [
      "us.writeLatencyP50",
      "us.readLatencyP50",
      "us.readLatencyP95",
      "eu.readLatencyP95",
      "eu.writesNotReplicated",
      "lost",
    ],
  },

  topology: {
    ...createMultiRegionTopology(regions, (one, other) =>
      one === "ap" || other === "ap" ? betweenRegions.far : betweenRegions.near,
    ),
    timerPhases: "random",
  },
  client: { timeout: seconds(3) },
  faults: regionOutage,
  duration: seconds(12),
  settle: seconds(8),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "strongly consistent",
      system: createStrongTable({}),
      tenants: createCustomers(() => "orders"),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        reached("election-won"),
        reached("read-by-quorum", 100),
        holds(
          within(
            "us.readLatencyP95",
            { atMost: 100 },
            "A strong read takes at most one round trip to the nearest other Region, wherever the leader is.",
            unpublished,
          ),
        ),
        holds(
          within(
            "eu.readLatencyP95",
            { atMost: 260 },
            "After a Region fails, a strong read takes one round trip to the other surviving Region, even without a leader.",
            unpublished,
          ),
        ),
      ],
    },
    {
      name: "strongly consistent, reads at the leader",
      system: createStrongTable({ reads: "leader" }),
      tenants: createCustomers(() => "orders"),
      expect: [
        holds(linearizable),
        holds(
          timesThatOf(
            "strongly consistent",
            "us.readLatencyP95",
            { atLeast: 2 },
            "Reading from the leader takes a round trip to the most distant leader.",
            unpublished,
          ),
        ),
        holds(
          within(
            "eu.readLatencyP99",
            { atLeast: 1_000 },
            "Reading from the leader also waits for failover when the leader is lost.",
            unpublished,
          ),
        ),
      ],
    },
    {
      name: "strongly consistent, with a witness Region",
      system: createStrongTable({ witness: "ap" }),
      tenants: createCustomers(() => "orders", ["us", "eu"]),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        reached("election-won"),
        holds(
          within(
            "us.writeLatencyP50",
            { atLeast: 70, atMost: 90 },
            "With a local leader, a write takes one round trip to the nearest other Region.",
            unpublished,
          ),
        ),
      ],
    },
    {
      name: "eventually consistent",
      system: eventuallyConsistent,
      // The rate is high enough that a Region always has unreplicated writes.
      tenants: createCustomers((name) => `${name}:orders`, ["us", "eu", "ap"], 120),
      expect: [
        holds(regionsConverge),
        holds(
          timesThatOf(
            "strongly consistent",
            "us.writeLatencyP50",
            { atMost: 0.05 },
            "A write does not wait for another Region, so it is as fast as in a single-Region table.",
            "developer guide, global tables (asynchronous)",
          ),
        ),
        holds(
          within(
            "eu.writesNotReplicated",
            { atLeast: 1 },
            "Writes that the failed Region had not yet replicated are missing in the other Regions.",
            "developer guide, global tables (the recovery point is the replication delay)",
          ),
        ),
      ],
    },
  ],
});
