/**
 * Reproductions of bugs in global tables and TTL. `perSecond` is unused if there are `tenants`.
 * `lasts` is the duration in seconds, and `judged` lists the checks that run at the end.
 */

import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { regionsConverge } from "../../../properties/systems/dynamodb/finals/regions-converge.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import type { AttributeChoice } from "../../../sim/client/workload/attributes.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { clockOffset } from "../../../sim/faults/clock-offset.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import { createMultiRegionTopology } from "../../../sim/parts/replication/region.ts";
import type { globalTableBugs } from "../../../sim/systems/dynamodb/global-tables/bugs.ts";
import { crossRegionTimeouts } from "../../../sim/systems/dynamodb/global-tables/strong-tables.ts";
import type { expiryBugs } from "../../../sim/systems/dynamodb/time-to-live/bugs.ts";
import type { Tenant } from "../../engine/scenario.ts";
import type { Reproduction } from "./reproduction.ts";

const regions = { us: ["us-a", "us-b", "us-c"], eu: ["eu-a", "eu-b", "eu-c"] } as const;

/** Creates the same workload in both Regions, each using its local replica. */
const createTenantsInBothRegions = (
  perSecond: number,
  load: Pick<Load, "mix" | "keys">,
): readonly Tenant[] =>
  Object.entries(regions).map(([name, zones]) => ({
    name,
    workload: openLoop({
      reads: "strong",
      ...load,
      arrivals: poisson({ perSecond }),
      table: `${name}:orders`,
      retries: false,
    }),
    zones: Object.fromEntries(zones.map((zone) => [zone, 1])),
  }));

const twoRegions: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { stream: { view: "new-and-old-images" }, regions: ["us", "eu"] },
  topology: createMultiRegionTopology(regions),
  tenants: createTenantsInBothRegions(50, {
    mix: { put: 0.6, delete: 0.4 },
    keys: uniformKeys({ keys: 40 }),
  }),
  perSecond: 0,
  lasts: 6,
  judged: [regionsConverge],
};

const replicationReproductions = {
  "last-arrival-wins": twoRegions,
  "deleted-item-forgets-its-stamp": twoRegions,
  "stamped-without-a-change": twoRegions,
  "stamp-by-the-clock-alone": {
    ...twoRegions,
    // One Region's clocks are a second behind, so its overwrites look older than the other Region's
    // writes.
    faults: regions.eu.map((zone) =>
      clockOffset({
        machine: `storage-${zone}-1`,
        by: ms(-1_000) as Duration,
        from: seconds(0.1),
        until: seconds(30),
      }),
    ),
  },
  "replication-noted-when-sent": {
    ...twoRegions,
    // There are many items, so lost writes are not overwritten. The Regions are partitioned when
    // both replicators crash.
    tenants: createTenantsInBothRegions(80, {
      mix: { put: 1 },
      keys: uniformKeys({ keys: 2_000 }),
    }),
    faults: [
      networkPartition({ groups: [regions.us, regions.eu], from: seconds(2), until: seconds(4) }),
      ...["us-eu", "eu-us"].map((link) =>
        crash({
          machine: `replicator-orders-${link}`,
          from: seconds(3),
          until: ms(3_200),
        }),
      ),
    ],
  },
} satisfies Partial<Record<keyof typeof globalTableBugs, Reproduction>>;

/** All Regions read a few items, and only the leader's Region writes. */
const threeRegions: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { strong: {} },
  topology: createMultiRegionTopology({ us: ["us-a"], eu: ["eu-a"], ap: ["ap-a"] }),
  tenants: ["us", "eu", "ap"].map((name) => ({
    name,
    workload: openLoop({
      arrivals: poisson({ perSecond: 120 }),
      writes: name === "us" ? 0.5 : 0,
      reads: "strong",
      keys: uniformKeys({ keys: 10 }),
      table: "orders",
      retries: false,
    }),
    zones: { [`${name}-a`]: 1 },
  })),
  system: crossRegionTimeouts,
  perSecond: 0,
  lasts: 6,
  judged: [linearizable],
};

const strongReadReproductions = {
  "strong-read-of-one-log": threeRegions,
  "read-ahead-of-the-old-lease": {
    ...threeRegions,
    // The lease is long enough for a new leader to be elected and to commit while the old one still
    // serves.
    system: { ...crossRegionTimeouts, leaderLease: seconds(4) },
    faults: [
      networkPartition({
        groups: [["us-a"], ["eu-a", "ap-a"]],
        from: seconds(2),
        until: seconds(7),
      }),
    ],
  },
  "witness-reports-stale-position": {
    ...threeRegions,
    table: { strong: { witness: "ap" } },
    tenants: threeRegions
      .tenants!.slice(0, 2)
      .map((tenant) => ({ ...tenant, workload: { ...tenant.workload, finds: true } })),
    // The follower can learn of the leader's writes only from the witness.
    faults: [
      networkPartition({ groups: [["us-a"], ["eu-a"]], from: seconds(1), until: seconds(2) }),
    ],
    lasts: 3,
  },
} satisfies Partial<Record<keyof typeof globalTableBugs, Reproduction>>;

/** Gives each item a TTL attribute, with a number of seconds drawn from [`from`, `below`). */
const expiryAttribute = (from: number, below: number): readonly AttributeChoice[] => [
  { name: "until", values: { kind: "instants", from, below } },
];

/** A few items that expire soon and are rewritten constantly. */
const expiring: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { expiry: { attribute: "until" } },
  system: { maxTtlDeletionDelay: ms(20), ttlScanInterval: ms(20) },
  perSecond: 600,
  load: { mix: { put: 1 }, keys: uniformKeys({ keys: 8 }), attributes: expiryAttribute(0, 4) },
  lasts: 6,
};

const expiryReproductions: Readonly<Record<keyof typeof expiryBugs, Reproduction>> = {
  "renewed-item-removed": expiring,
  "expired-item-removed-twice": {
    ...expiring,
    // A TTL delete takes longer to commit than the interval between TTL scans.
    system: { maxTtlDeletionDelay: ms(20), ttlScanInterval: ms(2) },
    perSecond: 40,
    faults: ["a", "b", "c"].map((zone) =>
      slowDisk({
        machine: `storage-${zone}-1`,
        factor: 50,
        from: seconds(1),
        until: seconds(6),
      }),
    ),
  },
  "long-past-taken-for-expired": {
    ...expiring,
    // These times are more than six years in the past, beyond the five-year limit of TTL.
    load: { ...expiring.load, attributes: expiryAttribute(-200_000_000, -199_999_990) },
  },
};

export const globalTableAndTtlReproductions: Readonly<
  Record<keyof typeof globalTableBugs | keyof typeof expiryBugs, Reproduction>
> = { ...replicationReproductions, ...strongReadReproductions, ...expiryReproductions };
