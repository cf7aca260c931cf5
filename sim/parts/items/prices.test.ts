import { fc, testProp } from "@fast-check/ava";
import test from "ava";
import {
  binaryGigabyte,
  type Chargeable,
  computeBill,
  computeBreakEvenUtilization,
  northVirginia,
  toBilledGigabytes,
} from "./prices.ts";

test("a million on-demand writes cost 62.5 cents, and a million strongly consistent reads cost 12.5 cents", (t) => {
  t.is(computeBill({ "on-demand-write-unit": 1_000_000 }).dollars, 0.625);
  t.is(computeBill({ "on-demand-read-unit": 1_000_000 }).dollars, 0.125);
});

test("a million eventually consistent reads use half a million units", (t) => {
  t.is(computeBill({ "on-demand-read-unit": 1_000_000 / 2 }).dollars, 0.0625);
});

test("provisioned capacity breaks even with on-demand at 28.9% utilization", (t) => {
  for (const kind of ["read", "write"] as const) {
    const share = computeBreakEvenUtilization(kind);
    t.is(Math.round(share * 1_000), 289);
    const bought = computeBill({ [`provisioned-${kind}-unit-hour`]: 1_000 });
    const asked = computeBill({ [`on-demand-${kind}-unit`]: 1_000 * 3_600 * share });
    t.is(bought.nanodollars, asked.nanodollars);
  }
});

test("100 provisioned WCU cost $47.45 per month, whether used or not", (t) => {
  t.is(computeBill({ "provisioned-write-unit-hour": 100 * 730 }).dollars, 47.45);
  t.is(computeBill({ "provisioned-read-unit-hour": 100 * 730 }).dollars, 9.49);
});

test("the first 25 GB of storage and 2.5 million stream reads are free", (t) => {
  t.is(computeBill({ "storage-gigabyte-month": 25 }).nanodollars, 0);
  t.is(computeBill({ "storage-gigabyte-month": 10 }).nanodollars, 0);
  t.is(computeBill({ "storage-gigabyte-month": 125 }).dollars, 25);
  t.is(computeBill({ "streams-read": 2_600_000 }).dollars, 0.02);
});

test("a bill lists the used items in price list order, with a total", (t) => {
  const bill = computeBill({
    "storage-gigabyte-month": 26,
    "on-demand-write-unit": 3,
    "on-demand-read-unit": 0.5,
  });
  t.deepEqual(bill, {
    lines: [
      { item: "on-demand-write-unit", used: 3, nanodollars: 1_875 },
      { item: "on-demand-read-unit", used: 0.5, nanodollars: 63 },
      { item: "storage-gigabyte-month", used: 26, nanodollars: 250_000_000 },
    ],
    nanodollars: 250_001_938,
    dollars: 0.250001938,
  });
  t.deepEqual(computeBill({}), { lines: [], nanodollars: 0, dollars: 0 });
});

testProp("write units add up exactly, however they are split", [fc.nat(), fc.nat()], (t, a, b) => {
  const cost = (units: number) => computeBill({ "on-demand-write-unit": units }).nanodollars;
  t.is(cost(a) + cost(b), cost(a + b));
});

test("a billed gigabyte is 2^30 bytes by default", (t) => {
  t.is(toBilledGigabytes(binaryGigabyte), 1);
  t.is(toBilledGigabytes(1_000_000_000, 1_000_000_000), 1);
});

test("every price is an integer and has a source and a date", (t) => {
  for (const item of Object.keys(northVirginia) as Chargeable[]) {
    const { nanodollars, asOf, source } = northVirginia[item];
    t.true(Number.isInteger(nanodollars) && nanodollars > 0, item);
    t.regex(asOf, /^20\d\d(-\d\d){0,2}$/, item);
    t.not(source, "", item);
  }
});
