import { regionsConverge } from "../../../properties/dynamodb/finals/regions-converge.ts";
import { timesThatOf, within } from "../../../properties/figures/figures.ts";
import { acknowledgedWritesSurvive } from "../../../properties/histories/acknowledged-writes-survive.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { patientOverRegions } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import { betweenRegions, overRegions } from "../../../sim/systems/dynamodb/hardware.ts";
import type { StrongSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const regions = {
  us: ["us-a", "us-b", "us-c"],
  eu: ["eu-a", "eu-b", "eu-c"],
  ap: ["ap-a", "ap-b", "ap-c"],
} as const;

const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions: 3 } as const;

/** Customers of Regions; each asks for `table` of its own, or all for one. */
const customers = (
  tableOf: (region: string) => string,
  of: readonly (keyof typeof regions)[] = ["us", "eu", "ap"],
  perSecond = 40,
): readonly Tenant[] =>
  of.map((name) => ({
    name,
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix: { put: 0.4, get: 0.6 },
      keys: uniformKeys({ keys: 600 }),
      table: tableOf(name),
    }),
    zones: Object.fromEntries(regions[name].map((zone) => [zone, 1])),
  }));

/**
 * One table, whose partitions have a replica in each Region, or keep only the log in that of a
 * witness. Each Region leads some of them, as far as it may.
 */
const overThreeRegions = (strong: StrongSpec) =>
  fleet({ tables: [{ ...orders, strong }], ...patientOverRegions });

const ofEachRegion = fleet({
  tables: [{ ...orders, stream: { view: "new-and-old-images" }, regions: Object.keys(regions) }],
});

/** All of a Region goes dark, and stays so until after the load. */
const lost = regions.us.map((zone) => zoneOutage({ zone, from: seconds(6), until: seconds(14) }));

const unpublished = "assumption: no figures are published";

export default scenario({
  name: "global-table-strong",
  topic: "regions",
  question: "What does it cost that a Region may be lost without losing a write?",
  answer: ({ figure, counted }) => [
    `A write takes ${figure("us.writeLatencyP50")} in place of ${figure("us.writeLatencyP50", "eventually consistent")}; an eventually consistent table would lack ${counted("eu.writesMissing", "write", "eventually consistent")} of the lost Region.`,
    "Each write waits until a second Region has it.",
  ],
  source: "developer guide, global tables (multi-Region strong and eventual consistency)",
  claims: [],
  figures: {
    "–": [
      "us.writeLatencyP50",
      "us.readLatencyP50",
      "us.readLatencyP95",
      "eu.readLatencyP95",
      "eu.writesMissing",
      "lost",
    ],
  },

  topology: overRegions(regions, (one, other) =>
    one === "ap" || other === "ap" ? betweenRegions.far : betweenRegions.near,
  ),
  client: { timeout: seconds(3) },
  faults: lost,
  duration: seconds(12),
  settle: seconds(8),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "strongly consistent",
      system: overThreeRegions({}),
      tenants: customers(() => "orders"),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        reached("election-won"),
        reached("read-by-quorum", 100),
        holds(
          within(
            "us.readLatencyP95",
            { atMost: 100 },
            "A strong read takes a round trip to the nearest other Region at most, whoever leads.",
            unpublished,
          ),
        ),
        holds(
          within(
            "eu.readLatencyP95",
            { atMost: 260 },
            "Once a Region is lost it takes one to the other that is left, also while nobody leads.",
            unpublished,
          ),
        ),
      ],
    },
    {
      name: "strong reads at the leader",
      system: overThreeRegions({ reads: "leader" }),
      tenants: customers(() => "orders"),
      expect: [
        holds(linearizable),
        holds(
          timesThatOf(
            "strongly consistent",
            "us.readLatencyP95",
            { atLeast: 2 },
            "Were leaders asked, a read would take the way to the farthest of them.",
            unpublished,
          ),
        ),
        holds(
          within(
            "eu.readLatencyP99",
            { atLeast: 1_000 },
            "It would also wait until a lost leader's successor serves.",
            unpublished,
          ),
        ),
      ],
    },
    {
      name: "with a witness",
      system: overThreeRegions({ witness: "ap" }),
      tenants: customers(() => "orders", ["us", "eu"]),
      expect: [
        holds(acknowledgedWritesSurvive),
        holds(linearizable),
        reached("election-won"),
        holds(
          within(
            "us.writeLatencyP50",
            { atLeast: 70, atMost: 90 },
            "With the leader near, a write takes one round trip to the nearest other Region.",
            unpublished,
          ),
        ),
      ],
    },
    {
      name: "eventually consistent",
      system: ofEachRegion,
      // So many that a Region always has something that it had not yet passed on.
      tenants: customers((name) => `${name}:orders`, ["us", "eu", "ap"], 120),
      expect: [
        holds(regionsConverge),
        holds(
          timesThatOf(
            "strongly consistent",
            "us.writeLatencyP50",
            { atMost: 0.05 },
            "A write waits for no other Region, and is as fast as in a table of one.",
            "developer guide, global tables (asynchronous)",
          ),
        ),
        holds(
          within(
            "eu.writesMissing",
            { atLeast: 1 },
            "What a lost Region had not yet passed on is missing in the others.",
            "developer guide, global tables (the recovery point is the replication delay)",
          ),
        ),
      ],
    },
  ],
});
