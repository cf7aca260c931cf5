/**
 * Checks session guarantees on a global table. `keepTheirReads` checks read-your-writes and
 * monotonic reads, and `keepTheirWrites` checks monotonic writes and writes-follow-reads.
 */

import { within } from "../../../properties/checks/figures/figures.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import {
  keepTheirReads,
  keepTheirWrites,
} from "../../../properties/systems/dynamodb/histories/sessions-across-regions.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { closedLoop } from "../../../sim/client/workload/workload.ts";
import { clockOffset } from "../../../sim/faults/clock-offset.ts";
import { constant } from "../../../sim/kernel/random/distribution.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../sim/parts/replication/region.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario, type Tenant } from "../../engine/scenario.ts";
import { fleet } from "../../systems/dynamodb.ts";

const regions = {
  us: ["us-a", "us-b", "us-c"],
  eu: ["eu-a", "eu-b", "eu-c"],
  ap: ["ap-a", "ap-b", "ap-c"],
} as const;

/** The customers that always use one Region. */
const staying = { name: "staying", tenants: ["staying"] } as const;
/** The customers that switch between two Regions. */
const roaming = { name: "roaming", tenants: ["roaming-us", "roaming-eu"] } as const;

/**
 * Eight customers always use one Region, and eight others send requests to either of two Regions.
 */
const createCustomers = (getTableName: (region: string) => string): readonly Tenant[] =>
  [
    { name: "staying", region: "us" },
    { name: "roaming-us", region: "us" },
    { name: "roaming-eu", region: "eu" },
  ].map(({ name, region }) => ({
    name,
    workload: closedLoop({
      think: constant(ms(40)),
      mix: { put: 0.4, get: 0.6 },
      reads: "strong",
      keys: uniformKeys({ keys: 60 }),
      table: getTableName(region),
    }),
    zones: { [`${region}-a`]: 8 },
  }));

const orders = { name: "orders", capacity: { mode: "on-demand" }, partitions: 1 } as const;

const eventuallyConsistent = {
  system: fleet({
    tables: [{ ...orders, stream: { view: "new-and-old-images" }, regions: Object.keys(regions) }],
  }),
  tenants: createCustomers((region) => `${region}:orders`),
};

/** The clocks of one Region's storage nodes run behind. */
const laggingClocks = regions.eu.map((zone) =>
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
  question:
    "Does a global table guarantee read-your-writes and monotonic reads when a client switches between Regions?",
  answer: {
    outcome: [
      about(
        "eventually consistent",
        ({ finding }) =>
          `${finding("roaming-customers-reads-are-monotonic", "both guarantees held")} with eventual consistency`,
      ),
      about(
        "strongly consistent",
        ({ finding }) =>
          `${finding("roaming-customers-reads-are-monotonic", "both guarantees held")} with strong consistency`,
      ),
    ],
    result: [
      about(
        "eventually consistent",
        "With eventual consistency, the guarantees held only for clients that stayed in one Region.",
      ),
      about(
        ["strongly consistent", "eventually consistent"],
        "Strong consistency made reads in the second Region slower.",
      ),
    ],
    cause: [
      about(
        "eventually consistent",
        "An eventually consistent table serves older values there until a write has been replicated.",
      ),
    ],
  },
  lead: {
    picture: "lag",
    cases: ["eventually consistent"],
    metrics: [
      "staying-customers-reads-are-monotonic",
      "roaming-customers-reads-are-monotonic",
      "eu.replicationLagP50",
      "roaming-eu.readLatencyP50",
    ],
    labels: {
      "staying-customers-reads-are-monotonic": "guarantees hold in one Region",
      "roaming-customers-reads-are-monotonic": "guarantees hold across Regions",
      "eu.replicationLagP50": "median lag between Regions",
      "roaming-eu.readLatencyP50": "median read, second Region",
    },
  },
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

  topology: { ...createMultiRegionTopology(regions), warmStart: true, timerPhases: "random" },
  client: { timeout: seconds(3) },
  faults: [],
  duration: seconds(6),
  settle: seconds(4),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "eventually consistent",
      ...eventuallyConsistent,
      expect: [
        holds(keepTheirReads(staying)),
        holds(keepTheirWrites(staying)),
        breaks(keepTheirReads(roaming), "a write takes time to replicate to the other Region"),
        holds(keepTheirWrites(roaming)),
      ],
    },
    {
      name: "eventually consistent, clock skew",
      ...eventuallyConsistent,
      faults: laggingClocks,
      expect: [
        holds(keepTheirReads(staying)),
        breaks(
          keepTheirWrites(roaming),
          "the last writer wins, and a lagging clock makes a later write look older",
        ),
      ],
    },
    {
      name: "strongly consistent",
      system: fleet({ tables: [{ ...orders, strong: {} }], ...crossRegionTimeouts }),
      tenants: createCustomers(() => "orders"),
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
            "A strong read pays for a round trip to another Region.",
            "assumption: AWS publishes no numbers",
          ),
        ),
      ],
    },
  ],
});
