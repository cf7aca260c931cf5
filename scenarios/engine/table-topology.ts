/** The zones, Regions and clients of a user's DynamoDB table. */

import { toRegionId } from "../../properties/results/display-names.ts";
import { divideArrivals } from "../../sim/client/workload/arrivals.ts";
import type { DrawnWorkload } from "../../sim/client/workload/workload.ts";
import type { Distribution } from "../../sim/kernel/random/distribution.ts";
import type { Zone } from "../../sim/kernel/system.ts";
import { createMultiRegionTopology, region } from "../../sim/parts/replication/region.ts";
import type { DescribedTable } from "./described-table.ts";
import type { Tenant, Topology } from "./scenario.ts";

/** More nodes than replicas, so that the control plane can replace a failed one. */
export const nodesPerZone = 4;

const zoneNames = ["a", "b", "c"];

export const clientsPerRegion = 6;

export interface RegionLayout {
  readonly name: string;
  readonly clients: number;
  /** The site only has clients, which use the first Region's replica. */
  readonly isClientOnly?: boolean;
}

/** Gives each Region three zones, which share its clients. */
export function createRegionTopology(
  layouts: readonly RegionLayout[],
  getDelay?: (one: string, other: string) => Distribution,
): Topology {
  const home = toRegionId(layouts.find(({ isClientOnly }) => !isClientOnly)!.name);
  const listZones = ({ name, clients, isClientOnly }: RegionLayout): readonly Zone[] =>
    isClientOnly
      ? [{ name: `${home}-${name}`, machines: 0, clients }]
      : createZones(`${toRegionId(name)}-`, clients);
  const regions = Object.fromEntries(
    layouts.map((layout) => [layout.name, listZones(layout).map(({ name }) => name)]),
  );
  return {
    ...createMultiRegionTopology(regions, getDelay),
    zones: layouts.flatMap(listZones),
    regions,
  };
}

const createZones = (prefix: string, clients: number): readonly Zone[] =>
  zoneNames.map((zone, index) => ({
    name: prefix + zone,
    machines: nodesPerZone,
    clients: Math.ceil((clients - index) / zoneNames.length) || 0,
  }));

/** Clients are in the first Region, unless the table is used `everywhere`. */
export const createTableTopology = ({ regions, strong, everywhere }: DescribedTable): Topology =>
  regions === undefined
    ? { ...region, zones: createZones("", clientsPerRegion) }
    : createRegionTopology(
        regions.map((name, index) => ({
          name,
          clients: (everywhere ? name !== strong?.witness : index === 0) ? clientsPerRegion : 0,
        })),
      );

/** Either the topology's clients run `workload`, or it has none and each Region is a tenant. */
export type TableClients = { readonly topology: Topology } & (
  | { readonly workload: DrawnWorkload; readonly tenants?: never }
  | { readonly tenants: readonly Tenant[]; readonly workload?: never }
);

/** Directs each client to the table's replica in its Region. All clients share the request rate. */
export function assignClients(
  { name, regions, strong }: DescribedTable,
  topology: Topology,
  workload: DrawnWorkload,
): TableClients {
  if (regions === undefined || strong !== undefined)
    return { topology, workload: { ...workload, table: name } };
  const active = topology.zones.filter(({ clients = 0 }) => clients > 0);
  const count = (zones: readonly Zone[]) => zones.reduce((sum, zone) => sum + zone.clients!, 0);
  const groups = regions
    .map((region) => {
      const prefix = toRegionId(region);
      return { region, prefix, zones: active.filter((zone) => zone.name.startsWith(`${prefix}-`)) };
    })
    .filter(({ zones }) => zones.length > 0);
  if (groups.length === 1)
    return { topology, workload: { ...workload, table: `${groups[0]!.prefix}:${name}` } };
  return {
    topology: { ...topology, zones: topology.zones.map((zone) => ({ ...zone, clients: 0 })) },
    tenants: groups.map(({ region, prefix, zones }) => ({
      name: prefix,
      regionName: region,
      workload: {
        ...workload,
        arrivals: divideArrivals(workload.arrivals, count(active) / count(zones)),
        table: `${prefix}:${name}`,
      },
      zones: Object.fromEntries(zones.map((zone) => [zone.name, zone.clients!])),
    })),
  };
}
