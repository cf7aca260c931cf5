import type { Property } from "../../../properties/contracts/property.ts";
import { dynamodbChecks } from "../../../properties/systems/dynamodb/checks.ts";
import type { Load } from "../../../sim/client/workload/workload.ts";
import type { FaultSpec } from "../../../sim/faults/schedule.ts";
import { seconds } from "../../../sim/kernel/time.ts";
import type { Capacity, TableSpec } from "../../../sim/systems/dynamodb/tables.ts";
import type { Tenant, Topology } from "../../engine/scenario.ts";
import type { FleetOptions } from "../../systems/dynamodb.ts";

/**
 * The parameters of the scenario that reproduces one bug in the fleet, which is the full DynamoDB
 * model with tables, routers and storage nodes.
 */
export interface Reproduction {
  readonly capacity: Capacity;
  readonly table?: Partial<TableSpec>;
  /** Defaults to zones a, b and c of one Region. */
  readonly topology?: Topology;
  /** Storage nodes in each zone. Default 1. */
  readonly machines?: number;
  /** Replaces the single workload. */
  readonly tenants?: readonly Tenant[];
  /** Duration in seconds. Default 12. */
  readonly lasts?: number;
  readonly system?: Partial<FleetOptions>;
  /** The request rate of the single workload. */
  readonly perSecond: number;
  /** Overrides for the single workload. */
  readonly load?: Partial<Load>;
  /** Idle seconds before the first request. */
  readonly quiet?: number;
  readonly faults?: readonly FaultSpec[];
  /** Checks to evaluate after the run, in addition to the invariants. */
  readonly judged?: readonly Property[];
}

/** Many bugs show only if a message is lost or duplicated, which TCP would hide. */
export const datagrams: Pick<Topology, "transport"> = { transport: "datagrams" };

/** A partition that starts with 100 MB splits within seconds of its first writes. */
export const fastSplits: Partial<FleetOptions> = {
  splitSizeThreshold: 100_001_000,
  splitCheckInterval: seconds(0.5),
  minSplitDuration: seconds(1),
  maxSplitDuration: seconds(2),
};

/**
 * Finds the check that a bug refers to by name, among the given post-run checks and DynamoDB's
 * invariants.
 */
export function findCheckByName(name: string, postRunChecks: readonly Property[] = []): Property {
  const check = [...postRunChecks, ...dynamodbChecks.invariants].find((each) => each.name === name);
  if (check === undefined) throw new RangeError(`unknown check "${name}"`);
  return check;
}
