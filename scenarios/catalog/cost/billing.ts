import { timesThatOf, within } from "../../../properties/checks/figures/figures.ts";
import { allServed } from "../../../properties/checks/histories/all-served.ts";
import { unitsAgree } from "../../../properties/checks/histories/units-agree.ts";
import { recorded } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { about } from "../../engine/runner/evaluate/answer.ts";
import { breaks, holds, scenario } from "../../engine/scenario.ts";
import { readRequestLog } from "../../inputs/request-log/read-log.ts";
import { dynamodb } from "../../systems/dynamodb.ts";
import { threeZones } from "../three-zones.ts";

const source = "developer guide, read and write operations; prices of us-east-1, 2026";

/** Item sizes on both sides of the 1 KB and 4 KB rounding boundaries. */
const sizes = [1, 1_023, 1_024, 1_025, 2_048, 4_095, 4_096, 4_097, 8_192, 8_193];

/**
 * Runs `times` rounds in each of the given seconds. A round writes and then reads an item of every
 * size.
 */
function createRounds(times: number, inSeconds: readonly number[]) {
  const lines = ["time_us,op,key,bytes"];
  for (const second of inSeconds) {
    for (const [start, op] of [
      [0, "set"],
      [500_000, "get"],
    ] as const) {
      for (let requestIndex = 0; requestIndex < times * sizes.length; requestIndex += 1) {
        const size = sizes[requestIndex % sizes.length]!;
        const at = second * 1_000_000 + start + requestIndex * 1_000;
        lines.push(`${at},${op},item-of-${size},${size}`);
      }
    }
  }
  return recorded({ log: readRequestLog(lines), reads: "strong" });
}

const tenSeconds = Array.from({ length: 10 }, (_, second) => second);

/**
 * A round costs 1 + 1 + 1 + 2 + 2 + 4 + 4 + 5 + 8 + 9 write units and 1 x 7 + 2 + 2 + 3 read units.
 */
const [writeUnits, readUnits] = [37, 14];
/**
 * The cost of ten rounds in millionths of a dollar, at 0.625 per write unit and 0.125 per read
 * unit: 10 x (37 x 0.625 + 14 x 0.125) = 248.75.
 */
const costOfTenRounds = 10 * (writeUnits * 0.625 + readUnits * 0.125);

const costsExactly = (times: number) =>
  within(
    "onDemandCost",
    { atLeast: times * costOfTenRounds, atMost: times * costOfTenRounds },
    "The bill matches the cost computed from item sizes, to the nanodollar.",
    source,
  );
const scalesLinearly = (times: number) =>
  timesThatOf(
    "steady traffic",
    "onDemandCost",
    { atLeast: times, atMost: times },
    "The cost is exactly proportional to the traffic.",
    source,
  );
/**
 * One WCU costs $0.00065 per hour. The same writes cost 3,600 x $0.000000625 on demand, so fully
 * used capacity costs 28.9% as much.
 */
const provisionedIsCheaper = within(
  "provisionedToOnDemandCostRatio",
  { atLeast: 0.288, atMost: 0.29 },
  "Fully used provisioned capacity costs 28.9% of the on-demand price.",
  source,
);

/**
 * Uses recorded requests so that traffic scales exactly, and a single replication group so that no
 * other units are charged.
 */
export default scenario({
  name: "billing",
  topic: "cost",
  question:
    "Can I predict my DynamoDB bill, and when is provisioned capacity cheaper than on-demand?",
  answer: {
    outcome: [
      about(
        "steady traffic",
        ({ figure }) =>
          `${figure("predictedCapacityUnits")} capacity units predicted and ${figure("units")} billed`,
      ),
      about(
        ["steady traffic", "steady traffic moved into two bursts"],
        (steady, bursts) =>
          `provisioned capacity cost ${steady.figure("provisionedToOnDemandCostRatio")} times the on-demand price with steady traffic and ${bursts.figure("provisionedToOnDemandCostRatio")} times with bursts`,
      ),
    ],
    result: [
      about(
        ["steady traffic", "steady, twice the traffic", "steady, four times the traffic"],
        "The bill followed exactly from item sizes and grew in proportion to the traffic.",
      ),
      about(
        ["steady traffic", "steady traffic moved into two bursts"],
        (steady) =>
          `Provisioned capacity is cheaper when average traffic is above ${steady.figure("provisionedToOnDemandCostRatio")} times the peak.`,
      ),
    ],
    cause: [
      about(
        "steady traffic moved into two bursts",
        "It costs less per unit, but it must be sized for the peak and is billed even while idle.",
      ),
    ],
  },
  lead: {
    picture: "metrics",
    cases: ["steady traffic", "steady traffic moved into two bursts"],
    metrics: ["onDemandCost", "provisionedCost", "provisionedToOnDemandCostRatio"],
  },
  source,
  claims: ["H7"],
  figures: {
    H7: [
      "units",
      "predictedCapacityUnits",
      "onDemandCost",
      "provisionedCost",
      "provisionedToOnDemandCostRatio",
    ],
  },

  topology: threeZones({ clients: 1 }),
  workload: createRounds(1, tenSeconds),
  faults: [],
  duration: seconds(11),
  settle: seconds(2),
  seeds: { first: 1, count: 20 },

  cases: [
    {
      name: "steady traffic",
      system: dynamodb(),
      expect: [
        holds(allServed),
        holds(unitsAgree),
        holds(costsExactly(1)),
        holds(provisionedIsCheaper),
      ],
    },
    {
      name: "steady, twice the traffic",
      system: dynamodb(),
      workload: createRounds(2, tenSeconds),
      expect: [
        holds(allServed),
        holds(unitsAgree),
        holds(costsExactly(2)),
        holds(scalesLinearly(2)),
        holds(provisionedIsCheaper),
      ],
    },
    {
      name: "steady, four times the traffic",
      system: dynamodb(),
      workload: createRounds(4, tenSeconds),
      expect: [
        holds(allServed),
        holds(unitsAgree),
        holds(costsExactly(4)),
        holds(scalesLinearly(4)),
        holds(provisionedIsCheaper),
      ],
    },
    {
      // The ten rounds of "1x" run in two of eleven seconds. That uses 18% of the provisioned
      // capacity, which then costs 0.289 / 0.18 = 1.6 times the on-demand price.
      name: "steady traffic moved into two bursts",
      system: dynamodb(),
      workload: createRounds(5, [0, 10]),
      expect: [
        holds(allServed),
        holds(unitsAgree),
        holds(costsExactly(1)),
        breaks(provisionedIsCheaper, "capacity provisioned for the peak is also billed while idle"),
        holds(
          within(
            "provisionedToOnDemandCostRatio",
            { atLeast: 1.58, atMost: 1.6 },
            "On-demand is cheaper below 28.9% utilization.",
            source,
          ),
        ),
      ],
    },
  ],
});
