import type { Property } from "../../../../properties/property.ts";
import type { Load } from "../../../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../../../sim/faults/schedule.ts";
import type { Capacity, TableSpec } from "../../../../sim/systems/dynamodb/tables.ts";
import type { Tenant, Topology } from "../../../engine/scenario.ts";
import type { FleetOptions } from "../../dynamodb.ts";

/** What distinguishes the reproduction scenario of one bug from the others of a fleet. */
export interface Reproduction {
  readonly capacity: Capacity;
  /** What the table is beside that. */
  readonly table?: Partial<TableSpec>;
  /** Default: zones a, b and c of one Region. */
  readonly topology?: Topology;
  /** Storage nodes in each zone. Default 1. */
  readonly machines?: number;
  /** In place of one load for all. */
  readonly tenants?: readonly Tenant[];
  /** Seconds. Default 12. */
  readonly lasts?: number;
  readonly system?: Partial<FleetOptions>;
  readonly perSecond: number;
  readonly load?: Partial<Load>;
  /** Nobody asks before. */
  readonly quiet?: number;
  readonly faults?: readonly FaultSpec[];
  /** Judged after the run, beside the invariants that watch every run. */
  readonly judged?: readonly Property[];
}
