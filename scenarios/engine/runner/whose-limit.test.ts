/**
 * Tests which throttling reason is reported when traffic exceeds the provisioned or maximum
 * throughput.
 */

import test from "ava";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { prefixed, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import type { Capacity } from "../../../sim/systems/dynamodb/tables.ts";
import { fleet } from "../../systems/dynamodb.ts";
import { scenario } from "../scenario.ts";
import { simulate } from "../testing/simulate.ts";

const customers = prefixed({ prefix: "customer-", keys: uniformKeys({ keys: 1_000 }) });

/** Returns the throttling reasons for 300 puts or queries per second on a table with one GSI. */
function reasons(asks: "put" | "query", capacity: Capacity, index: Capacity): readonly string[] {
  const { measures } = simulate(
    scenario({
      name: "whose-limit",
      question: "Who refuses?",
      source: "developer guide, GSI throttling",
      claims: [],
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 1, clients: 2 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond: 300 }),
        mix: asks === "put" ? { put: 1 } : { put: 0.1, query: 0.9 },
        reads: "strong",
        keys: uniformKeys({ keys: 1_000 }),
        valueBytes: 200,
        table: "orders",
        attributes: [{ name: "customer", values: customers }],
        queries: { wants: { kind: "all" }, index: { name: "by-customer", by: "customer" } },
        retries: false,
      }),
      faults: [],
      duration: seconds(3),
      seeds: { first: 1, count: 1 },
      cases: [
        {
          system: fleet({
            tables: [
              {
                name: "orders",
                capacity,
                partitions: 1,
                indexes: [{ name: "by-customer", key: "customer", capacity: index, partitions: 1 }],
              },
            ],
            burstSeconds: 0,
            // The index queue is full after two seconds.
            gsiMinQueueSize: 300,
          }),
          expect: [],
        },
      ],
    }),
  ).cases[0]!;
  return Object.keys(measures).filter((name) => /^throttled(Table|Index)/.test(name));
}

const provisioned = (read: number, write: number): Capacity => ({
  mode: "provisioned",
  read,
  write,
});
const onDemand: Capacity = { mode: "on-demand" };

for (const [what, asks, capacity, index, reason] of [
  [
    "a GSI's provisioned WCU",
    "put",
    provisioned(1_000, 1_000),
    provisioned(100, 100),
    "IndexWriteProvisionedThroughputExceeded",
  ],
  [
    "a GSI's on-demand write maximum",
    "put",
    onDemand,
    { ...onDemand, maxWrite: 100 },
    "IndexWriteMaxOnDemandThroughputExceeded",
  ],
  [
    "a GSI's provisioned RCU",
    "query",
    provisioned(1_000, 1_000),
    provisioned(50, 1_000),
    "IndexReadProvisionedThroughputExceeded",
  ],
  [
    "a GSI's on-demand read maximum",
    "query",
    onDemand,
    { ...onDemand, maxRead: 50 },
    "IndexReadMaxOnDemandThroughputExceeded",
  ],
  [
    "the table's on-demand write maximum",
    "put",
    { ...onDemand, maxWrite: 100 },
    onDemand,
    "TableWriteMaxOnDemandThroughputExceeded",
  ],
] as const) {
  test(`traffic above ${what} is throttled with ${reason} [slow]`, (t) => {
    t.deepEqual(reasons(asks, capacity, index), [`throttled${reason}`]);
  });
}
