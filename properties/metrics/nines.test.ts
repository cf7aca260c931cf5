import type { Outages } from "../../sim/client/outage.ts";
import { period, toValues } from "./attempts.test-helper.ts";
import { measureNines } from "./nines.ts";
import { testRule } from "./rule-table.test-helper.ts";

const stall = (from: number, until: number) => ({ ...period(from, until), troubled: [{}] });

testRule(
  "nines count overlapping downtime once, here in a workload of 1,000 s",
  (sides: object[]) =>
    toValues({
      nines: measureNines(
        sides.map(
          (each) =>
            ({ stalls: [], troubles: [], unobserved: [], lower: 0, upper: 0, ...each }) as Outages,
        ),
        1e9,
      ),
    }).nines,
  [
    [[{ stalls: [{ ...stall(0, 100), troubled: [] }] }], [9, 9, null]],
    [[{ stalls: [stall(0, 1_000)] }], 3],
    [[{ stalls: [stall(50, 110), stall(20, 30)] }, { stalls: [stall(10, 70)] }], 4],
    [
      [
        {
          stalls: [stall(0, 100)],
          troubles: [{ extent: period(0, 400) }],
          unobserved: [period(900, 1_500)],
        },
      ],
      [4, 3, 4],
    ],
    [
      [{ stalls: [stall(0, 100)] }, { upper: Infinity }],
      [4, 0, 4],
    ],
  ],
);
