/** One workload on a table with any number of partitions, on the same storage nodes. */

import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../../../sim/client/workload/keys.ts";
import { openLoop } from "../../../sim/client/workload/workload.ts";
import { zoneOutage } from "../../../sim/faults/zone-outage.ts";
import type { Observer } from "../../../sim/kernel/observer.ts";
import { ms, seconds } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import type { TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { runWithObservers } from "../../engine/run.ts";
import { scenario } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../dynamodb.ts";

const duration = seconds(4);
const provisioned = (units: number) =>
  ({ mode: "provisioned", read: units, write: units }) as const;

function buildFleet(variant: string, partitions: number): FleetOptions {
  const table: TableSpec = { name: "orders", capacity: provisioned(1_000), partitions };
  if (variant === "throttling")
    return { tables: [{ ...table, capacity: provisioned(50) }], admission: "static" };
  if (variant === "capacity change and drain") {
    return {
      tables: [table],
      admission: "adaptive",
      adaptiveCapacityInterval: seconds(1),
      changes: [{ table: "orders", at: seconds(1), read: 2_000, write: 2_000 }],
      updates: [{ node: "storage-a-1", at: seconds(2) }],
    };
  }
  if (variant !== "GSI and stream") return { tables: [table] };
  const indexes = [{ name: "by-customer", key: "customer", partitions }];
  return {
    tables: [{ ...table, indexes, stream: { view: "new-image" } }],
    consumers: [{ name: "totals", table: "orders", zone: "a", kind: "aggregate" }],
  };
}

/** Calls `onInterval` when the workload starts and ends, with the events since the previous call. */
export function runOnPartitions(
  variant: string,
  partitions: number,
  onInterval: (events: number) => void,
): void {
  const boundaries = [1, duration];
  let events = 0;
  const observer: Observer = {
    onStep(_step, { now }) {
      events += 1;
      if (boundaries.length === 0 || now < boundaries[0]!) return;
      boundaries.shift();
      onInterval(events);
      events = 0;
    },
  };
  const outage = zoneOutage({ zone: "a", from: ms(500), until: duration });
  runWithObservers(
    scenario({
      name: "partitioned",
      topic: "cost",
      question: "Does an event cost more in a larger table?",
      source: "made up for tests",
      topology: {
        zones: ["a", "b", "c"].map((name) => ({ name, machines: 4, clients: 1 })),
        ...region,
      },
      workload: openLoop({
        arrivals: poisson({ perSecond: 200 }),
        writes: 0.5,
        reads: "strong",
        keys: uniformKeys({ keys: 100_000 }),
        table: "orders",
        attributes: [{ name: "customer", values: uniformKeys({ keys: 10_000 }) }],
      }),
      faults: variant === "zone outage" ? [outage] : [],
      duration,
      claims: [],
      seeds: { first: 1, count: 1 },
      cases: [{ system: fleet(buildFleet(variant, partitions)), expect: [] }],
    }),
    { seed: 1, mode: "fast", record: true },
    () => [observer],
  );
}
