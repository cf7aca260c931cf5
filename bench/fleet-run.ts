/**
 * Builds the simulation for the scale benchmarks: a DynamoDB cluster (fleet) with one table under a
 * uniform workload, with seed 1.
 */

import { prepare } from "../scenarios/engine/runner/prepare/prepare.ts";
import { toSimulationOptions } from "../scenarios/engine/runner/prepare/simulation-options.ts";
import { scenario } from "../scenarios/engine/scenario.ts";
import { fleet } from "../scenarios/systems/dynamodb.ts";
import { poisson } from "../sim/client/workload/arrivals.ts";
import { uniformKeys } from "../sim/client/workload/keys.ts";
import { type Load, openLoop } from "../sim/client/workload/workload.ts";
import { createSimulation, type Simulation } from "../sim/kernel/simulation.ts";
import { seconds } from "../sim/kernel/time.ts";
import { region } from "../sim/parts/replication/region.ts";
import type { Config } from "../sim/systems/dynamodb/config.ts";
import type { TableSpec } from "../sim/systems/dynamodb/tables.ts";

export interface FleetSize {
  readonly partitions: number;
  readonly nodesPerZone: number;
  readonly requestsPerSecond: number;
  readonly virtualSeconds: number;
  /** The size of the table's existing data in bytes. */
  readonly bytes?: number;
  readonly table?: Partial<TableSpec>;
  /** Defaults to 50% reads and 50% writes over 100,000 keys. */
  readonly load?: Partial<Load>;
  readonly settings?: Partial<Config>;
}

export function createFleetSimulation(size: FleetSize): Simulation {
  const { partitions, nodesPerZone, requestsPerSecond, virtualSeconds, bytes = 0 } = size;
  const { table: tableOverrides, load, settings } = size;
  const zones = ["a", "b", "c"].map((name) => ({ name, machines: nodesPerZone, clients: 5 }));
  const capacity = { mode: "on-demand" } as const;
  const table = { name: "orders", capacity, partitions, bytes, ...tableOverrides };
  const { assembled } = prepare(
    scenario({
      name: "fleet",
      question: "",
      source: "",
      claims: [],
      topology: { zones, ...region },
      workload: openLoop({
        arrivals: poisson({ perSecond: requestsPerSecond }),
        writes: 0.5,
        reads: { strong: 0.5 },
        keys: uniformKeys({ keys: 100_000 }),
        table: "orders",
        ...load,
      }),
      faults: [],
      duration: seconds(virtualSeconds),
      seeds: { first: 1, count: 1 },
      cases: [{ system: fleet({ tables: [table], ...settings }), expect: [] }],
    }),
    { seed: 1, changes: {} },
  )[0]!;
  return createSimulation({ seed: 1, mode: "fast", ...toSimulationOptions(assembled) });
}
