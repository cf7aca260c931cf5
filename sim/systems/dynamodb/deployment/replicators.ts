/**
 * Deploys the replicators of global tables: one per table and destination Region, located in the
 * source Region. Each has a standby on the stream server of the next zone.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Zone } from "../../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../../kernel/topology.ts";
import { formatRegionalTableName, type RegionZones } from "../global-tables/regions.ts";
import type { ReplicationRoute } from "../global-tables/replicator-state.ts";
import { storageDisk } from "../hardware.ts";
import { streamConsumer } from "../streams/consumer/consumer.ts";
import {
  type DeploymentOptions,
  listRoutersByProximity,
  streamServers,
} from "./deployment-options.ts";

/** The replication of one table from this Region to another. */
interface RegionLink {
  /** The name of the replicator and its machine, such as "replicator-orders-us-eu". */
  readonly name: Address;
  readonly zone: string;
  readonly table: string;
  /** The source Region. */
  readonly from: string;
  /** The destination Region. */
  readonly to: string;
  /** The table's name in the destination Region. */
  readonly target: string;
}

function listRegionLinks(zones: readonly Zone[], { tables }: DeploymentOptions): RegionLink[] {
  const links: RegionLink[] = [];
  for (const { name: table, replica } of tables) {
    if (replica === undefined) continue;
    const { region: from, of: globalName, regions } = replica;
    for (const to of regions.filter((region) => region !== from)) {
      const name = `replicator-${globalName}-${from}-${to}` as Address;
      const zone = zones[links.length % zones.length]!.name;
      links.push({ name, zone, table, from, to, target: formatRegionalTableName(to, globalName) });
    }
  }
  return links;
}

export const replicatorMachines = (
  zones: readonly Zone[],
  options: DeploymentOptions,
): MachineSpec[] =>
  listRegionLinks(zones, options).map(({ name, zone }) => ({ name, zone, ...storageDisk }));

export function replicatorPlacements(
  regions: readonly RegionZones[],
  zones: readonly Zone[],
  options: DeploymentOptions,
): Placement[] {
  const { config } = options;
  const servers = streamServers(zones, options);
  return listRegionLinks(zones, options).flatMap(({ name, zone, table, from, to, target }) => {
    const targetZones = regions.find((region) => region.name === to)?.zones ?? [];
    const { near, far } = listRoutersByProximity(targetZones[0]?.name ?? "", targetZones, options);
    const spec = { name, table, zone, kind: "broadcast" } as const;
    const replication = { from, to, table: target, routers: [...near, ...far] };
    const placeReplicator = (address: Address, machine: string, route: ReplicationRoute) =>
      place({
        address,
        machine,
        role: streamConsumer,
        setup: { config, spec, servers, replication: route },
      });
    const standby = `${name}-standby` as Address;
    const nextZone = (zones.findIndex((each) => each.name === zone) + 1) % zones.length;
    return [
      placeReplicator(name, name, { partner: standby, ...replication }),
      placeReplicator(standby, servers[nextZone]!, {
        partner: name,
        isStandby: true,
        ...replication,
      }),
    ];
  });
}
