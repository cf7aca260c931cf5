/** A restart must not return any part of admission control to a table's initial capacity. */

import test from "ava";
import type { Invariant } from "../../../properties/contracts/property.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { crash } from "../../../sim/faults/crash.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { globalAdmissionControl } from "../../../sim/systems/dynamodb/admission/global-admission-control.ts";
import {
  type CapacityRun,
  crashInEachZone,
  createTenant,
  provisioned,
  runCapacityCase,
} from "./capacity-runs.test-helper.ts";

const lowerTo = (rate: number, table = "orders") => [
  { table, at: ms(1_000), read: rate, write: rate },
];
const crashControl = (from: number, until: number) =>
  crash({ machine: "control", from: ms(from), until: ms(until) });

/** An idle table is lowered from 1,000 to 20 WCU. It then gets 1,000 WCU of writes for 10 s. */
const lowered: CapacityRun = {
  table: { capacity: provisioned(1_000) },
  options: { changes: lowerTo(20), capacityUpdateDelay: ms(1_000) },
  tenants: [createTenant("shop", 100, 4_200)],
  durationMs: 14_000,
};
const restarted = { ...lowered, faults: crashInEachZone("admission-*", 4_100) };

test("a lowered table serves no more after its admission server restarts than without the restart [slow]", (t) => {
  const { written, broken } = runCapacityCase(restarted);
  t.deepEqual(broken, {});
  t.true(written <= runCapacityCase(lowered).written);
  // The table earns 20 writes in 10 s, and each router's credit admits 10 more.
  t.true(written >= 18 && written <= 20 + 10 * 4, `${written} writes`);
});

test("both upper bounds notice a server that returns to the initial capacity [slow]", (t) => {
  const options = { ...lowered.options, bugs: ["rates-of-the-beginning-after-a-restart"] } as const;
  t.deepEqual(Object.keys(runCapacityCase({ ...restarted, options }).broken).sort(), [
    "table-tokens-are-conserved",
    "tables-within-capacity",
  ]);
});

const short = { ...lowered, tenants: [createTenant("shop", 30, 4_200)], durationMs: 8_200 };
const noBurst = { ...lowered.options, burstSeconds: 0, admissionCreditUnits: 0 };

const cases: Readonly<Record<string, CapacityRun>> = {
  "an admission server is down during the update": {
    ...short,
    options: noBurst,
    faults: crashInEachZone("admission-*", 1_500, 2_500),
  },
  "the control plane is down during the update": {
    ...short,
    options: noBurst,
    faults: [crashControl(1_500, 2_500)],
  },
  "an admission server restarts while the control plane is down": {
    ...short,
    options: noBurst,
    faults: [crashControl(3_000, 5_000), ...crashInEachZone("admission-*", 4_100)],
  },
  "the storage nodes restart while the control plane is down": {
    ...short,
    options: { ...noBurst, admission: "static" },
    faults: [crashControl(2_100, 8_000), ...crashInEachZone("storage-*-1", 2_200)],
  },
  "the storage nodes are down during the update": {
    ...short,
    options: { ...noBurst, admission: "static" },
    faults: crashInEachZone("storage-*-1", 1_900, 2_100),
  },
  "an admission server restarts after a switch from on-demand mode": {
    ...short,
    table: { capacity: { mode: "on-demand" } },
    options: noBurst,
    faults: restarted.faults,
  },
};

for (const [name, run] of Object.entries(cases)) {
  test(`a table lowered to 20 WCU stays there if ${name}`, (t) => {
    const { written, broken } = runCapacityCase(run);
    t.deepEqual(broken, {});
    // At 20 WCU, 4 s and a full bucket allow 16 writes, and each router can overdraw by one.
    t.true(written >= 4 && written <= 20, `${written} writes`);
  });
}

/** Records the write shares that admission servers assign for a table after their restart. */
const probeShares = (table: string, shares: number[]): Invariant => ({
  kind: "invariant",
  name: "shares",
  statement: "",
  source: "",
  watches: [globalAdmissionControl],
  watch: () => ({
    checked: 1,
    after(step) {
      const { actor, effects } = step.by(globalAdmissionControl)!;
      for (const effect of actor.starts > 1 ? effects : []) {
        if (
          effect.kind === "send" &&
          effect.message.kind === "tokens" &&
          effect.message.table === table
        )
          shares.push(effect.message.write.share);
      }
      return undefined;
    },
  }),
});

test("a lowered GSI stays lowered after its admission server restarts", (t) => {
  const shares: number[] = [];
  const { broken } = runCapacityCase({
    ...short,
    table: {
      capacity: provisioned(1_000),
      indexes: [{ name: "status", key: "status", capacity: provisioned(1_000) }],
    },
    options: { changes: lowerTo(200, "orders/status") },
    tenants: [
      createTenant("shop", 5, 4_200, {
        attributes: [{ name: "status", values: uniformKeys({ keys: 2 }) }],
      }),
    ],
    faults: restarted.faults,
    probe: probeShares("orders/status", shares),
  });
  t.deepEqual(broken, {});
  t.is(shares[0], 200);
});

test("an on-demand table keeps its previous peak if its admission server and all routers restart", (t) => {
  const shares: number[] = [];
  const { broken } = runCapacityCase({
    table: { capacity: { mode: "on-demand", peakWrite: 50 } },
    options: {
      onDemandScalingDelay: ms(1_000),
      onDemandPeakWindow: 1,
      tokenRequestInterval: ms(500),
      routersPerZone: 1,
    },
    tenants: [createTenant("shop", 20, 0)],
    faults: [...crashInEachZone("admission-*", 4_000), ...crashInEachZone("router-*-1", 4_000)],
    durationMs: 6_000,
    probe: probeShares("orders", shares),
  });
  t.deepEqual(broken, {});
  t.true(shares[0]! >= 200, `${shares[0]} WCU, initially 100`);
});

test("auto scaling starts from the current capacity after the control plane restarts", (t) => {
  const { broken } = runCapacityCase({
    table: {
      capacity: {
        mode: "provisioned",
        read: 100,
        write: 100,
        scaling: { write: { least: 50, most: 400 } },
      },
    },
    options: { changes: lowerTo(60), scalingPeriod: ms(1_000), alarmDelay: ms(200) },
    tenants: [createTenant("shop", 20, 2_200)],
    faults: [crashControl(2_000, 2_100)],
    durationMs: 7_000,
  });
  t.deepEqual(broken, {});
});

test("a split partition keeps half of the share after its nodes restart from a checkpoint", (t) => {
  const { broken } = runCapacityCase({
    options: {
      admission: "static",
      partitionWriteLimit: 100,
      changes: [{ table: "orders", at: ms(100), read: 100, write: 200 }],
      splitCheckInterval: ms(500),
      minSplitDuration: ms(500),
      maxSplitDuration: ms(600),
      recordsPerCheckpoint: 5,
    },
    tenants: [createTenant("shop", 20, 0)],
    faults: crashInEachZone("storage-*-1", 5_000),
    durationMs: 9_000,
  });
  t.deepEqual(broken, {});
});

for (const capacity of [provisioned(400), { mode: "on-demand", peakWrite: 200 } as const]) {
  test(`a table in ${capacity.mode} mode at half of its rate is never throttled`, (t) => {
    const run = { table: { capacity }, tenants: [createTenant("shop", 20, 0)], durationMs: 30_000 };
    const { broken, written, requests } = runCapacityCase(run);
    t.deepEqual(broken, {});
    t.true(requests > 500);
    t.is(written, requests);
  });
}
