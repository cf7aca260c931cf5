/**
 * Reproductions of bugs in the request path: frequently changing routes, pages that span
 * partitions, and lasting faults.
 */

import { progressDuringFaults } from "../../../properties/checks/histories/progress-during-faults.ts";
import { queriesAreCorrect } from "../../../properties/checks/histories/queries-are-correct.ts";
import { scansAreComplete } from "../../../properties/checks/histories/scans-are-complete.ts";
import { unitsAgree } from "../../../properties/checks/histories/units-agree.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { oneWayPartition } from "../../../sim/faults/one-way-cut.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { type Duration, ms, seconds } from "../../../sim/kernel/time.ts";
import type { FleetBug } from "../../../sim/systems/dynamodb/bugs.ts";
import type { Reproduction } from "./reproduction.ts";

type PathBug = Extract<
  FleetBug,
  | "router-keeps-stale-route"
  | "metadata-takes-older-version"
  | "page-without-what-lies-behind"
  | "backwards-read-forwards"
  | "write-units-rounded-down"
  | "balancer-stays-in-zone"
  | "lookups-stay-in-zone"
  | "followers-ignore-expired-lease"
>;

/** Crashes each storage node in turn, so that leaders change about every two seconds. */
const rollingCrashes: readonly FaultSpec[] = Array.from({ length: 6 }, (_, index) => {
  const machine = `storage-${["a", "b", "c"][index % 3]}-1`;
  const from = ms(1_000 + 1_800 * index);
  return crash({ machine, from, until: (from + ms(1_500)) as Duration });
});

const changingRoutes: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 3 },
  system: {
    leaderLease: ms(400),
    leaseRenewalInterval: ms(100),
    leaderHeartbeatInterval: ms(50),
    failureDetectionTimeout: ms(200),
    failureDetectionJitter: ms(100),
    // A route change takes longer to propagate than the time until the next one.
    metadataPropagationDelay: seconds(2),
    metadataPropagationDelayP99: seconds(4),
  },
  perSecond: 60,
  load: { writes: 0.3 },
  faults: rollingCrashes,
};

const lasting = { from: seconds(1), until: seconds(17) };

const writeDuring = (...faults: FaultSpec[]): Reproduction => ({
  capacity: { mode: "on-demand" },
  table: { partitions: 3 },
  perSecond: 20,
  load: { writes: 1 },
  faults,
  lasts: 18,
  judged: [progressDuringFaults],
});

export const pathReproductions: Readonly<Record<PathBug, Reproduction>> = {
  "router-keeps-stale-route": changingRoutes,
  "metadata-takes-older-version": changingRoutes,
  "page-without-what-lies-behind": {
    capacity: { mode: "on-demand" },
    table: { partitions: 4 },
    perSecond: 60,
    load: { mix: { put: 0.8, scan: 0.2 } },
    lasts: 4,
    judged: [scansAreComplete],
  },
  "backwards-read-forwards": {
    capacity: { mode: "on-demand" },
    table: { partitions: 2, sorted: true },
    perSecond: 60,
    load: {
      mix: { put: 0.5, query: 0.5 },
      keys: uniformKeys({ keys: 3 }),
      sort: drawnSorts({ of: 30 }),
      queries: { wants: { kind: "newest", count: 5 } },
    },
    lasts: 4,
    judged: [queriesAreCorrect],
  },
  "write-units-rounded-down": {
    capacity: { mode: "on-demand" },
    perSecond: 60,
    load: { writes: 0.8, valueBytes: 1_500 },
    lasts: 2,
    judged: [unitsAgree],
  },
  "balancer-stays-in-zone": writeDuring(crash({ machine: "router-a-1", ...lasting })),
  "lookups-stay-in-zone": {
    ...writeDuring(crash({ machine: "metadata-a", ...lasting })),
    system: { coldRouters: true },
    quiet: 2,
  },
  "followers-ignore-expired-lease": writeDuring(
    oneWayPartition({ senders: ["b", "c"], receivers: ["a"], ...lasting }),
  ),
};
