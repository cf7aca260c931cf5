import test from "ava";
import type { Operation } from "../../sim/client/history.ts";
import { readSample } from "../checks/samples/read-sample.test-helper.ts";
import { fromAttempts, get, put, timedOut, toValues, version } from "./attempts.test-helper.ts";
import {
  billedUnits,
  measureConsumption,
  priceCapacity,
  provisionedBill,
} from "./cost-measures.ts";
import { like, testRule } from "./rule-table.test-helper.ts";

const [base] = readSample("# an operation\nclient-1 put k=1 0..1 ok").history.operations;

const priceOf = (...about: readonly Partial<Operation>[]) => {
  const operations = about.map((each): Operation => ({ ...base!, ...each }));
  const { onDemandCost, onDemandCostPerMillion } = measureConsumption({ operations });
  return { cost: onDemandCost?.value, perMillion: onDemandCostPerMillion?.value };
};

for (const [request, about, dollarsPerMillion] of [
  ["a put on a table without indexes", { units: 1 }, 0.625],
  ["a put that five global indexes show", { units: 1, indexUnits: 5 }, 3.75],
  ["a put that moves its entry in five", { units: 1, indexUnits: 10 }, 6.875],
  ["a transaction of three items", { kind: "transact-write", units: 6 }, 3.75],
  ["a transaction that reads three", { kind: "transact-get", units: 6 }, 0.75],
  ["a page of a scan", { kind: "scan", consistency: "eventual", units: 100 }, 12.5],
] as const) {
  test(`a million of ${request} cost ${dollarsPerMillion} $`, (t) => {
    t.is(priceOf(about).perMillion, dollarsPerMillion);
  });
}

test("the cost of failed requests is included in the cost per successful request", (t) => {
  const refused = { units: 3, outcome: "fail", error: "condition-failed" } as const;
  t.deepEqual(priceOf({ units: 1 }, refused), { cost: 2.5, perMillion: 2.5 });
  t.deepEqual(priceOf(refused), { cost: 1.875, perMillion: undefined });
});

test("the on-demand and provisioned costs cover the same usage", (t) => {
  const operations = [{ ...base!, units: 1, indexUnits: 5 }];
  t.is(measureConsumption({ operations }).onDemandCost?.value, 3.75);
  // 6 units for one second at $0.00065 per hour.
  const bought = provisionedBill({ operations }).provisionedCost?.value ?? 0;
  t.true(Math.abs(bought - (6 * 650) / 3_600) < 1e-9);
});

test("requests outside the workload are not billed", (t) => {
  t.deepEqual(priceOf({ units: 1, phase: "audit" }), { cost: undefined, perMillion: undefined });
});

testRule("a write is also billed for its indexes and other Regions", billedUnits, [
  [put(0, 1, { units: 1, indexUnits: 2, otherRegionUnits: 4 }), { read: 0, write: 7 }],
  [get(0, 1, { units: 3 }), { read: 3, write: 0 }],
  [put(0, 1), { read: 0, write: 0 }],
]);
const sized = { item: { key: "k", table: "orders" }, bytes: 5_000, ...version(1) };

testRule(
  "an item of 5,000 bytes is predicted to take 5 WCU and 2 RCU, without its LSIs",
  fromAttempts((operations) => measureConsumption({ operations })),
  [
    [[], {}],
    [
      [put(0, 1, sized, { units: 9, localIndexUnits: 3 }), get(2, 3, sized, { units: 2 })],
      like({
        units: 8,
        predictedCapacityUnits: 7,
        predictedWriteUnits: 5,
        predictedReadUnits: 2,
        responsesWithUncertainCapacity: 0,
        billedReadUnits: 2,
        billedWriteUnits: 9,
      }),
    ],
  ],
);

// An hour of one RCU and one WCU costs 130 + 650 µ$. On demand, a write costs 0.625 µ$.

testRule(
  "utilization is weighted by price, and is at most 100%",
  (write: number) => toValues(priceCapacity({ read: 3_600, write: 3_600 }, { read: 0, write })),
  [
    [0, { provisionedCost: 780, capacityUtilization: 0 }],
    [
      1_800,
      {
        provisionedCost: 780,
        capacityUtilization: 325 / 780,
        provisionedToOnDemandCostRatio: 780 / 1_125,
      },
    ],
    [7_200, like({ capacityUtilization: 1 })],
  ],
);

testRule(
  "an uncertain size counts as the largest possible, and an unknown one not at all",
  fromAttempts((operations) => measureConsumption({ operations })),
  [
    [
      [put(0, 1, sized, timedOut), put(2, 3, sized, version(2), { bytes: 100, units: 1 })],
      like({ units: 1, predictedWriteUnits: 5, responsesWithUncertainCapacity: 1 }),
    ],
    [
      [put(0, 1, sized, { units: 5 }), put(2, 3, { key: "unsized", units: 7 })],
      like({ units: 5, predictedWriteUnits: 5, responsesWithUncertainCapacity: 1 }),
    ],
  ],
);
