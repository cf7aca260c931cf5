import { regionsConverge } from "../../../properties/dynamodb/finals/regions-converge.ts";
import { streamIsExact } from "../../../properties/dynamodb/invariants/stream-is-exact.ts";
import { within } from "../../../properties/figures/figures.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { cut } from "../../../sim/faults/cut.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { FleetBug } from "../../../sim/systems/dynamodb/bugs.ts";
import { overRegions } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, reached, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] } as const;

const system = (bugs: readonly FleetBug[] = []) =>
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
 * Customers of a Region ask for the table there; both Regions' write the same items. Some twenty additions
 * are overwritten: so many that no seed is without.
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

const soon = (destination: string) =>
  within(
    `${destination}.replicationLagP50`,
    { atMost: 1_000 },
    "Half of all writes are in the other Region within a second.",
    "developer guide, global tables (typically within a second)",
  );

/** Two Regions that are cut apart for a while, a replicator that dies and a leader that dies. */
export default scenario({
  name: "global-table",
  topic: "regions",
  question: "Two Regions write the same items at once: do they come to hold the same ones?",
  answer: ({ counted }) => [
    `Yes, and to do so they overwrite ${counted("overwrittenUpdates", "update")} of one another.`,
    "Each Region keeps the write with the later time, and nobody is told of the other one.",
  ],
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

  topology: overRegions(regions),
  tenants,
  faults: [
    cut({ groups: [regions.us, regions.eu], from: seconds(3), until: seconds(5.5) }),
    crash({ machine: "replicator-orders-us-eu", from: seconds(6), until: ms(6_500) }),
    crash({ machine: "storage-eu-a-1", from: seconds(7), until: seconds(9) }),
  ],
  duration: seconds(12),
  settle: seconds(8),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "the last writer wins",
      system: system(),
      expect: [
        holds(regionsConverge),
        holds(streamIsExact),
        holds(soon("eu")),
        holds(soon("us")),
        holds(
          within(
            "overwrittenUpdates",
            { atLeast: 1 },
            "One Region writes over what was added in the other, and nobody is told.",
            "AWS Prescriptive Guidance, global tables (conflicts are not logged)",
          ),
        ),
        reached("consumer-resumed"),
        reached("other-region-silent"),
      ],
    },
    {
      name: "the last arrival wins",
      system: system(["last-arrival-wins"]),
      expect: [breaks(regionsConverge, "each Region takes what the other overwrote meanwhile")],
    },
  ],
});
