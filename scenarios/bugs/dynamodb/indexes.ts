/**
 * Reproductions of bugs in secondary indexes. Items change their index keys while leaders change.
 * `lasts` is the duration in seconds, and `judged` lists the checks that run at the end.
 */

import { progressDuringFaults } from "../../../properties/checks/histories/progress-during-faults.ts";
import { indexesConverge } from "../../../properties/systems/dynamodb/finals/indexes-converge.ts";
import { itemCollectionsWithinSizeLimit } from "../../../properties/systems/dynamodb/finals/item-collections-within-size-limit.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { pause } from "../../../sim/faults/pause.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { indexBugs } from "../../../sim/systems/dynamodb/index-propagation/bugs.ts";
import type { IndexSpec } from "../../../sim/systems/dynamodb/tables.ts";
import type { Tenant } from "../../engine/scenario.ts";
import { fastSplits, type Reproduction } from "./reproduction.ts";

/** The writers stop early enough for the index queues to drain. */
const createWriters = (load: Partial<Load> = {}, perSecond = 60): readonly Tenant[] => [
  {
    name: "writers",
    workload: openLoop({
      arrivals: poisson({ perSecond }),
      mix: { put: 0.85, delete: 0.15 },
      keys: uniformKeys({ keys: 40 }),
      table: "orders",
      attributes: [
        {
          name: "customer",
          values: prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 8 }) }),
          absent: 0.15,
        },
      ],
      retries: false,
      reads: "strong",
      ...load,
    }),
    zones: { a: 1, b: 1, c: 1 },
    until: seconds(6),
  },
];

const byCustomer: IndexSpec = { name: "by-customer", key: "customer", partitions: 1 };

const tableWithGsi: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 2, indexes: [byCustomer] },
  machines: 2,
  tenants: createWriters(),
  perSecond: 0,
  lasts: 10,
  judged: [indexesConverge],
};

/** Many index updates are in flight when the leaders crash. */
const leaderCrashes: Reproduction = {
  ...tableWithGsi,
  system: { gsiDelay: ms(200), gsiDelayP99: ms(400), logConsumerCheckpointInterval: ms(100) },
  faults: [
    crash({ machine: "storage-a-1", from: seconds(2), until: seconds(4) }),
    crash({ machine: "storage-b-1", from: seconds(5), until: seconds(7) }),
  ],
};

const withLastingCrash = (machine: string): Reproduction => ({
  ...tableWithGsi,
  machines: 1,
  tenants: createWriters({}, 20).map((each) => ({ ...each, until: seconds(17) })),
  faults: [crash({ machine, from: seconds(1), until: seconds(17) })],
  lasts: 18,
  judged: [progressDuringFaults],
});

const tableWithLsi: Reproduction = {
  ...tableWithGsi,
  table: { sorted: true, indexes: [{ name: "by-total", kind: "local", sort: "total" }] },
  tenants: createWriters(
    {
      mix: { put: 1 },
      keys: uniformKeys({ keys: 2 }),
      sort: drawnSorts({ of: 200 }),
      attributes: [{ name: "total", values: { kind: "numbers", below: 100 } }],
    },
    30,
  ),
};

export const indexReproductions: Readonly<Record<keyof typeof indexBugs, Reproduction>> = {
  "removed-entry-comes-back": {
    ...tableWithGsi,
    // The paused leader resumes with old index updates that its successor has already applied and
    // superseded.
    faults: [pause({ machine: "storage-a-1", from: seconds(1), until: seconds(5) })],
    system: { gsiDelay: ms(50), gsiDelayP99: ms(400) },
    tenants: createWriters({ keys: uniformKeys({ keys: 20 }) }, 100),
  },
  "old-entry-stays": tableWithGsi,
  "index-shows-uncommitted": {
    ...tableWithGsi,
    system: { gsiPropagationMode: "synchronous" },
    faults: [
      // The leader can reach clients but none of its followers.
      networkPartition({
        from: seconds(2),
        until: seconds(5),
        groups: [["storage-a-1"], ["storage-b-1", "storage-b-2", "storage-c-1", "storage-c-2"]],
      }),
    ],
  },
  "index-followed-when-sent": leaderCrashes,
  "index-followed-from-the-end": leaderCrashes,
  "index-queue-not-counted": {
    ...tableWithGsi,
    table: {
      indexes: [{ ...byCustomer, capacity: { mode: "on-demand", maxWrite: 20 } }],
    },
    system: { burstSeconds: 0, admissionCreditUnits: 2, gsiMinQueueSize: 40 },
    judged: [],
  },
  "sparse-items-in-the-index": tableWithGsi,
  "backfill-forgets-what-it-had": {
    ...tableWithGsi,
    table: { partitions: 2, indexes: [{ ...byCustomer, from: seconds(2) }] },
  },
  "collection-grows-on": {
    ...tableWithLsi,
    system: { maxItemCollectionBytes: 20_000 },
    judged: [itemCollectionsWithinSizeLimit],
  },
  "split-inside-a-collection": {
    ...tableWithLsi,
    system: { ...fastSplits, splitSizeThreshold: 30_000 },
    judged: [],
  },
  "index-waits-for-all-replicas": withLastingCrash("storage-c-1"),
  "index-retries-same-router": {
    ...withLastingCrash("router-a-1"),
    table: { partitions: 6, indexes: [byCustomer] },
  },
};
