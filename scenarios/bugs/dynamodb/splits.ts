/**
 * Reproductions of bugs in partition splits. Partitions split within seconds, under load. `lasts`
 * is the duration in seconds, and `judged` lists the checks that run at the end.
 */

import { splitsRaiseThroughput } from "../../../properties/checks/figures/splits-raise-throughput.ts";
import { linearizable } from "../../../properties/checks/histories/linearizable.ts";
import { replicationGroupsCoverAllKeys } from "../../../properties/systems/dynamodb/finals/replication-groups-cover-all-keys.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { drawnSorts } from "../../../sim/client/workload/sort-keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { networkPartition } from "../../../sim/faults/cut.ts";
import { slowDisk } from "../../../sim/faults/slow-disk.ts";
import { wipe } from "../../../sim/faults/wipe.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import type { splitBugs } from "../../../sim/systems/dynamodb/control-plane/split-bugs.ts";
import type { Tenant } from "../../engine/scenario.ts";
import { fastSplits, type Reproduction } from "./reproduction.ts";

/** Four partitions at the split size. No data is copied, so the splits are fast. */
const splitting: Reproduction = {
  capacity: { mode: "on-demand" },
  table: { partitions: 4, bytes: 400_000_000 },
  system: fastSplits,
  perSecond: 150,
  load: { writes: 0.6, keys: uniformKeys({ keys: 60 }) },
  lasts: 6,
  judged: [linearizable, replicationGroupsCoverAllKeys],
};

/** With slow disks, many records are logged but not yet committed when the split happens. */
const splittingWithSlowDisks: Reproduction = {
  ...splitting,
  faults: ["a", "b", "c"].map((zone) =>
    slowDisk({ machine: `storage-${zone}-1`, factor: 300, from: seconds(1), until: seconds(5) }),
  ),
  perSecond: 300,
  load: { writes: 0.6, keys: uniformKeys({ keys: 24 }) },
};

/** Twice the write limit of the small partition, all on one partition key. */
const perSecond = 200;
const createHotKeyTenant = (name: string, from: number, until: number): Tenant => ({
  name,
  workload: openLoop({
    arrivals: poisson({ perSecond }),
    writes: 1,
    keys: uniformKeys({ keys: 1 }),
    sort: drawnSorts({ of: 2_000 }),
    table: "orders",
    retries: false,
  }),
  zones: { a: 2, b: 2, c: 2 },
  from: seconds(from),
  until: seconds(until),
});

export const splitReproductions: Readonly<Record<keyof typeof splitBugs, Reproduction>> = {
  "parent-serves-moved-keys": splitting,
  "split-without-committing": splittingWithSlowDisks,
  "child-forgets-writes-during-split": splittingWithSlowDisks,
  "copy-goes-past-a-split": {
    ...splitting,
    // One replica is partitioned away during the splits and returns with an empty disk.
    faults: [
      networkPartition({
        groups: [["storage-c-1"], ["storage-a-1", "storage-b-1"]],
        from: ms(200),
        until: seconds(5),
      }),
      wipe({ machine: "storage-c-1", from: seconds(4), until: ms(4_200) }),
    ],
    lasts: 8,
  },
  "split-in-the-middle-of-the-range": {
    capacity: { mode: "on-demand" },
    table: { sorted: true },
    system: {
      partitionWriteLimit: 100,
      consumptionWindow: 2,
      splitTriggerDelay: seconds(2),
      minSplitDuration: seconds(2),
      maxSplitDuration: seconds(3),
      splitCheckInterval: seconds(0.5),
    },
    perSecond,
    // The "before" and "after" tenants measure throughput around the split. The first seconds are
    // not measured, because the token bucket starts full.
    tenants: [
      createHotKeyTenant("first", 0, 1.5),
      createHotKeyTenant("before", 1.5, 4),
      createHotKeyTenant("between", 4, 9),
      createHotKeyTenant("after", 9, 11.5),
    ],
    lasts: 11.5,
    judged: [splitsRaiseThroughput],
  },
};
