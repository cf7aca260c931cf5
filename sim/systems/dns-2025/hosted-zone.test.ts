import test from "ava";
import type { Address } from "../../kernel/role.ts";
import {
  createHostedZone,
  deletePlans,
  type HostedZone,
  pointRecordAtPlan,
  resolveEndpoint,
  restoreRecords,
  storePlan,
} from "./hosted-zone.ts";

const [one, two] = ["one", "two"] as Address[] as [Address, Address];

/** Creates a zone with two endpoints at plan 0, and with plans 1 to 9 stored. */
function zoneOfTen(): HostedZone {
  const zone = createHostedZone(2, [one]);
  for (let generation = 1; generation < 10; generation += 1) {
    storePlan(zone, { kind: "store", generation, addresses: [one, two] });
  }
  return zone;
}

const at = (endpoint: number, generation: number, expected?: number) =>
  ({ kind: "point", number: 1, endpoint, generation, expected }) as const;

test("a record has the addresses of the plan it refers to", (t) => {
  const zone = zoneOfTen();
  t.deepEqual(resolveEndpoint(zone, 0), [one]);
  t.is(pointRecordAtPlan(zone, at(0, 3)), "done");
  t.deepEqual(resolveEndpoint(zone, 0), [one, two]);
  t.deepEqual(resolveEndpoint(zone, 1), [one]);
});

test("without compare-and-set, an older plan replaces a newer one", (t) => {
  const zone = zoneOfTen();
  pointRecordAtPlan(zone, at(0, 9));
  t.is(pointRecordAtPlan(zone, at(0, 3)), "done");
  t.is(zone.records[0], 3);
});

test("compare-and-set changes nothing if the record has an unexpected generation", (t) => {
  const zone = zoneOfTen();
  pointRecordAtPlan(zone, at(0, 9, 0));
  t.is(pointRecordAtPlan(zone, at(0, 3, 0)), "overtaken");
  t.is(zone.records[0], 9);
  t.is(pointRecordAtPlan(zone, at(0, 9, 0)), "done", "an act that is repeated has been done");
});

test("deleting a plan empties its records, and only a manual restore can replace it", (t) => {
  const zone = zoneOfTen();
  pointRecordAtPlan(zone, at(0, 3));
  deletePlans(zone, [0, 1, 2, 3], false);
  t.deepEqual([resolveEndpoint(zone, 0), resolveEndpoint(zone, 1)], [[], []]);
  t.is(pointRecordAtPlan(zone, at(0, 9)), "inconsistent");
  t.is(pointRecordAtPlan(zone, at(0, 2)), "no-such-plan");
  restoreRecords(zone);
  t.deepEqual(zone.records, [9, 9]);
  t.deepEqual(resolveEndpoint(zone, 0), [one, two]);
});

test("referenced plans are kept on request, and the newest plan is always kept", (t) => {
  const zone = zoneOfTen();
  pointRecordAtPlan(zone, at(0, 3));
  deletePlans(zone, [...zone.plans.keys()], true);
  t.deepEqual([...zone.plans.keys()], [0, 3, 9]);
  deletePlans(zone, [...zone.plans.keys()], false);
  t.deepEqual([...zone.plans.keys()], [9]);
});

test("a plan that arrives after a newer one is not stored", (t) => {
  const zone = zoneOfTen();
  deletePlans(zone, [4], false);
  storePlan(zone, { kind: "store", generation: 4, addresses: [] });
  t.false(zone.plans.has(4));
  t.is(zone.newest, 9);
});
