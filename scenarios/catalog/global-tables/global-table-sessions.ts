import {
  keepTheirReads,
  keepTheirWrites,
} from "../../../properties/dynamodb/histories/sessions-across-regions.ts";
import { within } from "../../../properties/figures/figures.ts";
import { linearizable } from "../../../properties/histories/linearizable.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { clockOffset } from "../../../sim/faults/clock-offset.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { patientOverRegions } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import { overRegions } from "../../../sim/systems/dynamodb/hardware.ts";
import { breaks, holds, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const regions = {
  us: ["us-a", "us-b", "us-c"],
  eu: ["eu-a", "eu-b", "eu-c"],
  ap: ["ap-a", "ap-b", "ap-c"],
} as const;

const staying = { name: "staying", tenants: ["staying"] } as const;
const roaming = { name: "roaming", tenants: ["roaming-us", "roaming-eu"] } as const;

/** Eight who are always served in one Region; eight whose requests reach one Region or another. */
const customers = (tableOf: (region: string) => string): readonly Tenant[] =>
  [
    { name: "staying", region: "us" },
    { name: "roaming-us", region: "us" },
    { name: "roaming-eu", region: "eu" },
  ].map(({ name, region }) => ({
    name,
    workload: closedLoop({
      think: constant(ms(40)),
      mix: { put: 0.4, get: 0.6 },
      keys: uniformKeys({ keys: 60 }),
      table: tableOf(region),
    }),
    zones: { [`${region}-a`]: 8 },
  }));

const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions: 1 } as const;

const ofEachRegion = {
  system: fleet({
    tables: [{ ...orders, stream: { view: "new-and-old-images" }, regions: Object.keys(regions) }],
  }),
  tenants: customers((region) => `${region}:orders`),
};

/** The clocks of one Region's storage nodes are behind. */
const late = regions.eu.map((zone) =>
  clockOffset({
    machine: `storage-${zone}-1`,
    by: ms(-500) as Duration,
    from: seconds(0.1),
    until: seconds(20),
  }),
);

export default scenario({
  name: "global-table-sessions",
  topic: "regions",
  question: "A customer is served now in one Region, now in another: do they see what they wrote?",
  answer: ({ figure }) => [
    `Not always in an eventually consistent table, where a write takes ${figure("eu.replicationLagP50")} to the other Region; in a strongly consistent one they do, and a read takes ${figure("roaming-eu.readLatencyP50", "strongly consistent")}.`,
    "Each Region of an eventually consistent table answers from what it has heard so far.",
  ],
  source: "developer guide, global tables; Terry et al., PDIS 1994 (session guarantees)",
  claims: [],
  figures: {
    "–": [
      "eu.replicationLagP50",
      "eu.replicationLagP99",
      "staying.readLatencyP50",
      "roaming-eu.readLatencyP50",
    ],
  },

  topology: overRegions(regions),
  client: { timeout: seconds(3) },
  faults: [],
  duration: seconds(6),
  settle: seconds(4),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "eventually consistent",
      ...ofEachRegion,
      expect: [
        holds(keepTheirReads(staying)),
        holds(keepTheirWrites(staying)),
        breaks(
          keepTheirReads(roaming),
          "what one Region was told takes a while to reach the other",
        ),
        holds(keepTheirWrites(roaming)),
      ],
    },
    {
      name: "eventually consistent, clocks apart",
      ...ofEachRegion,
      faults: late,
      expect: [
        holds(keepTheirReads(staying)),
        breaks(
          keepTheirWrites(roaming),
          "the last writer wins, and a late clock makes it the first",
        ),
      ],
    },
    {
      name: "strongly consistent",
      system: fleet({ tables: [{ ...orders, strong: {} }], ...patientOverRegions }),
      tenants: customers(() => "orders"),
      expect: [
        holds(keepTheirReads(staying)),
        holds(keepTheirWrites(staying)),
        holds(keepTheirReads(roaming)),
        holds(keepTheirWrites(roaming)),
        holds(linearizable),
        holds(
          within(
            "roaming-eu.readLatencyP50",
            { atLeast: 60 },
            "That costs a read the way to another Region.",
            "assumption: no figures are published",
          ),
        ),
      ],
    },
  ],
});
