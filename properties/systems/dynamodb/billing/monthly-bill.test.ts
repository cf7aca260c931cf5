import test from "ava";
import { northVirginia } from "../../../../sim/parts/items/prices.ts";
import type { Usage } from "../../../results/bills.ts";
import { monthlyBill } from "./monthly-bill.ts";

const hour = 3_600_000_000;
const gigabyte = 1_073_741_824;

const used = (about: Partial<Usage>): Usage => ({
  length: hour,
  units: [],
  storedBytes: 0,
  streamReads: 0,
  capacity: { read: 1, write: 1, basis: "needed" },
  busiest: [],
  throttled: 0,
  attempts: 0,
  untold: [],
  ...about,
});

const billed = (about: Partial<Usage>) => monthlyBill(used(about), northVirginia)!;

const near = (one: number, other: number): boolean => Math.abs(one - other) < 1e-6;

test("a month extrapolates the run to 730 hours, and the run costs its share", (t) => {
  const { month, run, lines } = billed({ units: [{ what: "writes", kind: "write", units: 1e6 }] });
  t.is(lines[0]!.month, 730e6);
  t.true(near(month.onDemand, 730 * 0.625));
  t.true(near(run.onDemand, 0.625));
});

test("a nearly idle table with 400 WCU and 400 RCU costs $227.76 per month, almost all for unused capacity", (t) => {
  const { month, unused, use } = billed({
    units: [{ what: "reads", kind: "read", units: 3_600 }],
    capacity: { read: 400, write: 400, basis: "bought" },
  });
  t.true(near(month.provisioned, 730 * 400 * (0.00065 + 0.00013)));
  // One read unit per second.
  t.true(near(unused, 730 * (400 * 0.00078 - 0.00013)));
  t.true(near(use.now, 0.00013 / (400 * 0.00078)));
});

test("both modes cost the same at the break-even utilization", (t) => {
  const units = [
    { what: "writes", kind: "write", units: 50 * 3_600 },
    { what: "copies in indexes", kind: "write", units: 30 * 3_600 },
    { what: "reads", kind: "read", units: 200 * 3_600 },
  ] as const;
  const { use } = billed({ units, capacity: { read: 300, write: 200, basis: "bought" } });
  t.is(Math.round(use.breakEven * 1_000), 289);
  const bought = { read: 200 / use.breakEven, write: 80 / use.breakEven, basis: "bought" } as const;
  const { month, use: same } = billed({ units, capacity: bought });
  t.true(near(same.now, same.breakEven));
  t.true(near(month.onDemand, month.provisioned));
});

test("the line items and the unused capacity add up to the provisioned cost", (t) => {
  for (const write of [5, 10, 40]) {
    const { lines, unused, month } = billed({
      units: [
        { what: "writes", kind: "write", units: 8 * 3_600 },
        { what: "copies in indexes", kind: "write", units: 2 * 3_600 },
      ],
      capacity: { read: 1, write, basis: "bought" },
    });
    const sum = lines.reduce((total, { provisioned }) => total + provisioned, unused);
    t.true(near(sum, month.provisioned), `${write}`);
    t.true(near(month.provisioned, 730 * (write * 0.00065 + 0.00013)), `${write}`);
  }
});

test("the monthly free tier is deducted once: 25 GB and 2.5 million stream reads", (t) => {
  const { lines } = billed({
    units: [{ what: "writes", kind: "write", units: 1 }],
    storedBytes: 125 * gigabyte,
    streamReads: 4 * 3_600,
  });
  const costs = lines.slice(1).map(({ what, month, onDemand, provisioned }) => {
    t.is(onDemand, provisioned);
    return [what, month, onDemand];
  });
  t.deepEqual(costs, [
    ["storage", 125, 25],
    ["stream reads", 10_512_000, 1.6024],
  ]);
});

test("a run without requests pays for its storage and provisioned capacity, or has no bill", (t) => {
  t.is(monthlyBill(used({}), northVirginia), undefined);
  t.is(billed({ storedBytes: 29 * gigabyte }).month.onDemand, 1);
  const { month, use } = billed({ capacity: { read: 80, write: 80, basis: "bought" } });
  t.true(near(month.provisioned, 45.552));
  t.is(Math.round(use.breakEven * 1_000), 289);
});

test("each Region has its own free storage", (t) => {
  t.is(billed({ storedBytes: 54 * gigabyte, regions: 2 }).month.onDemand, 1);
});

test("growing storage is billed by its mean size in the month, up to its limit", (t) => {
  const growth = { start: 25 * gigabyte, perSecond: (1_000 * gigabyte) / (730 * 3_600) };
  const unlimited = billed({ storedBytes: growth.start, storageGrowth: growth });
  t.true(near(unlimited.month.onDemand, 500 * 0.25));
  t.true(near(unlimited.growth!.to, 1_025));
  // It grows for a tenth of the month.
  const storageGrowth = { ...growth, limit: 125 * gigabyte };
  t.true(near(billed({ storedBytes: growth.start, storageGrowth }).month.onDemand, 95 * 0.25));
});

test("Standard-IA has higher throughput prices, lower storage prices, and no free tier or reserved capacity", (t) => {
  const { lines, freeCapacity, committed } = billed({
    tableClass: "standard-ia",
    units: [{ what: "writes", kind: "write", units: 1e6 }],
    capacity: { read: 1, write: 400, basis: "bought" },
    storedBytes: 200 * gigabyte,
  });
  t.true(near(lines[0]!.onDemand, 730 * 0.78));
  t.is(lines[1]!.onDemand, 20);
  t.is(freeCapacity, undefined);
  t.deepEqual(
    committed.map(({ what }) => what),
    ["a savings plan, 1 year"],
  );
});

test("reserved capacity is bought in blocks of 100 where that saves money, and a savings plan covers all throughput", (t) => {
  const units = [{ what: "writes", kind: "write", units: 3_600 }] as const;
  const committed = (write: number, about: Partial<Usage> = {}) => {
    const capacity = { read: 0, write, basis: "bought" } as const;
    const { month, committed: all } = billed({ units, capacity, ...about });
    return all.map(({ what, provisioned }) => [
      what.replace(/,.* /, " "),
      Math.round((100 * provisioned!) / month.provisioned),
    ]);
  };
  const plan = ["a savings plan year", 88];
  t.deepEqual(committed(200), [
    plan,
    ["reserved capacity year", 46],
    ["reserved capacity years", 23],
  ]);
  // For 150 units, a second block also saves money.
  t.deepEqual(committed(150).slice(1), [
    ["reserved capacity year", 61],
    ["reserved capacity years", 31],
  ]);
  t.deepEqual(committed(20), [plan]);
});
