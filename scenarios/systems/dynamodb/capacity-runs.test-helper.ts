/** Short runs of one table that all capacity checks examine, including those of fuzz runs. */

import type { Invariant } from "../../../properties/contracts/property.ts";
import { underTest } from "../../../properties/contracts/system-checks.ts";
import { dynamodbChecks } from "../../../properties/systems/dynamodb/checks.ts";
import { detailedInvariants } from "../../../properties/systems/dynamodb/detailed-invariants.ts";
import { poisson } from "../../../sim/client/workload/arrivals.ts";
import { hotSpot, uniformKeys } from "../../../sim/client/workload/keys.ts";
import { type Load, openLoop } from "../../../sim/client/workload/workload.ts";
import { crash } from "../../../sim/faults/crash.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { ms } from "../../../sim/kernel/time.ts";
import { region } from "../../../sim/parts/replication/region.ts";
import { dynamodbDriver } from "../../../sim/systems/dynamodb/driver.ts";
import type { Capacity, TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import { runScenario } from "../../engine/run.ts";
import { scenario, type Tenant } from "../../engine/scenario.ts";
import { type FleetOptions, fleet } from "../dynamodb.ts";

const zones = ["a", "b", "c"];

export interface CapacityRun {
  readonly table?: Partial<TableSpec>;
  readonly options?: Partial<FleetOptions>;
  readonly tenants: readonly Tenant[];
  readonly faults?: readonly FaultSpec[];
  readonly durationMs: number;
  /** An additional observer of the run. */
  readonly probe?: Invariant;
}

export const provisioned = (rate: number): Capacity => ({
  mode: "provisioned",
  read: rate,
  write: rate,
});

/** By default, each request is a write of 10 WCU. */
export const createTenant = (
  name: string,
  perSecond: number,
  fromMs: number,
  load: Partial<Load> = {},
): Tenant => ({
  name,
  zones: { a: 1, b: 1 },
  from: ms(fromMs),
  workload: openLoop({
    arrivals: poisson({ perSecond }),
    writes: 1,
    keys: uniformKeys({ keys: 20 }),
    valueBytes: 10_000,
    table: "orders",
    retries: false,
    reads: "strong",
    ...load,
  }),
});

export const onlyKey = (key: string): Pick<Load, "keys"> => ({
  keys: hotSpot({ share: 1, of: [key], others: uniformKeys({ keys: 1 }) }),
});

/** Crashes the machine of each zone, where `*` in the name stands for the zone. */
export const crashInEachZone = (name: string, fromMs: number, untilMs = fromMs + 10): FaultSpec[] =>
  zones.map((zone) =>
    crash({ machine: name.replace("*", zone), from: ms(fromMs), until: ms(untilMs) }),
  );

export function runCapacityCase({
  table,
  options,
  tenants,
  faults = [],
  durationMs,
  probe,
}: CapacityRun) {
  const system = fleet({
    tables: [{ name: "orders", capacity: provisioned(100), partitions: 1, ...table }],
    capacityUpdateDelay: ms(500),
    healthReportInterval: ms(60_000),
    nodeFailureTimeout: ms(300_000),
    ...options,
  });
  const invariants = [
    ...dynamodbChecks.invariants,
    ...detailedInvariants,
    ...(probe ? [probe] : []),
  ];
  const { result } = runScenario(
    scenario({
      name: "capacity",
      question: "Does the table get its capacity?",
      topology: { zones: zones.map((name) => ({ name, machines: 1, clients: 0 })), ...region },
      tenants,
      faults,
      duration: ms(durationMs),
      cases: [
        {
          system: underTest(system, { ...dynamodbChecks, invariants }, dynamodbDriver),
          expect: [],
        },
      ],
    }),
    { seed: 1, mode: "fast", record: false },
  ).recording;
  const { properties, measures } = result.cases[0]!;
  const broken = properties.filter(({ verdict }) => verdict === "broken");
  return {
    /** The reason for each failed check, by name. */
    broken: Object.fromEntries(broken.map(({ name, reason }) => [name, reason])),
    written: measures.acknowledged!.value,
    requests: measures.requests!.value,
  };
}
