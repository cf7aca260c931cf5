/**
 * Compares the checker's rules with the protocol's implementation on random inputs. A difference
 * means that one of them has a bug.
 */

import test from "ava";
import * as fc from "fast-check";
import { readUnits, writeUnits } from "../../../../sim/parts/items/capacity-units.ts";
import { contains } from "../../../../sim/parts/items/key-range.ts";
import { itemKey } from "../../../../sim/parts/items/primary-key.ts";
import { majority } from "../../../../sim/parts/replication/quorum.ts";
import type { Lsn } from "../../../../sim/parts/replication/replicated-log.ts";
import { type Condition, satisfies } from "../../../../sim/parts/requests/condition.ts";
import type { RequestId } from "../../../../sim/parts/requests/operation.ts";
import { tableRate } from "../../../../sim/systems/dynamodb/admission/allocation.ts";
import { configure } from "../../../../sim/systems/dynamodb/config.ts";
import { isNewer } from "../../../../sim/systems/dynamodb/global-tables/versions.ts";
import type { LogRecord } from "../../../../sim/systems/dynamodb/messages/records.ts";
import type { ReplicaState } from "../../../../sim/systems/dynamodb/replication-group/state.ts";
import { computeWriteCharge } from "../../../../sim/systems/dynamodb/replication-group/write-units.ts";
import type { Capacity, IndexSpec, TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import * as published from "../../../history-analysis/rules/capacity-units.ts";
import { isConditionMet } from "../../../history-analysis/rules/condition.ts";
import { isMajority } from "../../../history-analysis/rules/majority.ts";
import { computeInstantCapacity } from "./capacity.ts";
import { owns } from "./key-range.ts";
import { isLater } from "./last-writer.ts";
import { computeChargeFromLog } from "./write-charge.ts";

const seeded = { seed: 1, numRuns: 500 };
const few = fc.integer({ min: 0, max: 5 });
const bytes = fc.integer({ min: 0, max: 9_000 });
const value = fc.option(fc.oneof(few, fc.constantFrom("", "5")), { nil: undefined });

test("checker and protocol agree on majorities", (t) => {
  for (let members = 1; members < 9; members += 1) {
    for (let some = 0; some <= members; some += 1) {
      t.is(isMajority(some, members), some >= majority(members), `${some} of ${members}`);
    }
  }
});

test("checker and protocol agree on read and write capacity units", async (t) => {
  const same = fc.property(bytes, bytes, (one, other) => {
    t.is(published.writeUnits(one, other), writeUnits(one, other));
    for (const how of ["strong", "eventual"] as const) {
      t.is(published.readUnits(one, how), readUnits(one, how));
    }
  });
  await fc.assert(same, seeded);
});

test("checker and protocol agree on conditions", async (t) => {
  const condition = fc.oneof(
    fc.record({ kind: fc.constantFrom("exists", "absent") }),
    fc.record({ kind: fc.constant("equals"), value: fc.oneof(few, fc.constant("5")) }),
    fc.record({ kind: fc.constantFrom("below", "at-least"), value: few }),
  ) as fc.Arbitrary<Condition>;
  const same = fc.property(condition, value, (each, item) => {
    t.is(isConditionMet(each, item), satisfies(each, item));
  });
  await fc.assert(same, seeded);
});

test("checker and protocol agree on the last writer and on key ownership", async (t) => {
  const version = fc.record({ stamp: few, region: fc.constantFrom("eu", "us") });
  await fc.assert(
    fc.property(version, version, (one, other) => t.is(isLater(one, other), isNewer(one, other))),
    seeded,
  );
  const key = fc.constantFrom("", "a", "b", "ba", "c");
  const range = fc.record({ from: key, to: fc.option(key, { nil: undefined }) });
  await fc.assert(
    fc.property(range, key, (each, one) => t.is(owns(each, one), contains(each, one))),
    seeded,
  );
});

test("checker and protocol agree on a table's instant capacity", async (t) => {
  const config = configure({});
  const units = fc.option(fc.integer({ min: 1, max: 90_000 }), { nil: undefined });
  const rates = fc.record({ read: fc.nat(9_000), write: fc.nat(9_000) });
  const capacity = fc.oneof(
    rates.map((bought) => ({ mode: "provisioned", ...bought })),
    fc.record({
      mode: fc.constant("on-demand"),
      peakRead: units,
      peakWrite: units,
      warmRead: units,
      warmWrite: units,
      maxRead: units,
      maxWrite: units,
      switchedFrom: fc.option(rates, { nil: undefined }),
    }),
  ) as fc.Arbitrary<Capacity>;
  const same = fc.property(capacity, fc.constantFrom("read", "write"), (each, direction) => {
    const rate = tableRate({ name: "orders", capacity: each }, direction, config.tableQuota);
    t.is(computeInstantCapacity(each, direction, config), rate);
  });
  await fc.assert(same, seeded);
});

test("checker and protocol agree on the cost of a write, including indexes and other Regions", async (t) => {
  const attributes = fc.record(
    { day: few, city: fc.constantFrom("Rome", "Oslo") },
    { requiredKeys: [] },
  );
  const image = fc.record({ value, bytes, extras: fc.record({ attributes }) }).map((each) => ({
    ...each,
    bytes: each.value === undefined ? 0 : each.bytes,
  }));
  const projection = fc.constantFrom("all" as const, "keys-only" as const, { bytes: 1_500 });
  const index: fc.Arbitrary<IndexSpec> = fc.oneof(
    fc.record({
      name: fc.constant("g"),
      key: fc.constantFrom("day", "city", ["day", "city"]),
      projection,
    }),
    fc.record({
      name: fc.constant("l"),
      kind: fc.constant("local" as const),
      sort: fc.constant("day"),
      projection,
    }),
  );
  const replica = fc.constantFrom(undefined, {
    region: "us",
    of: "t",
    regions: ["us", "eu", "ap"],
  });
  const same = fc.property(
    fc.array(index, { maxLength: 3 }),
    replica,
    image,
    image,
    (indexes, region, found, left) => {
      const about = region === undefined ? {} : { replica: region };
      const table: TableSpec = { name: "t", capacity: { mode: "on-demand" }, indexes, ...about };
      const setup = { derived: { table }, config: { bugs: [] } };
      const state = { setup } as unknown as ReplicaState;
      const [key, lsn, request] = [itemKey("k"), 2 as Lsn, 1 as RequestId];
      const before = { ...found, lsn: 1 as Lsn };
      const record = { key, lsn, request, before, ...left } as LogRecord;
      const write = { kind: "delete", key, request, condition: undefined } as const;
      t.deepEqual(
        computeChargeFromLog(state, record),
        computeWriteCharge(state, write, before, left),
      );
    },
  );
  await fc.assert(same, seeded);
});
