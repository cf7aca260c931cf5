/**
 * Deploys all DynamoDB components in the zones of a Region. Regions are independent of each other.
 */

import type { Deployment, Zone } from "../../../kernel/system.ts";
import { withInstantBoot } from "../../../kernel/topology.ts";
import { isTableInRegion, type RegionZones } from "../global-tables/regions.ts";
import { layOut } from "../layout.ts";
import { replica } from "../replication-group/replica.ts";
import { controlMachines, controlPlacements } from "./control.ts";
import { type DeploymentOptions, getZonalAddress } from "./deployment-options.ts";
import { frontMachines, frontPlacements } from "./front.ts";
import { withOpenShards } from "./open-shards.ts";
import { replicatorMachines, replicatorPlacements } from "./replicators.ts";
import { storageMachines, storagePlacements } from "./storage.ts";
import { streamMachines, streamPlacements } from "./streams.ts";
import { transactionMachines, transactionPlacements } from "./transactions.ts";

export function deployRegions(
  regions: readonly RegionZones[],
  options: DeploymentOptions,
): Deployment {
  const deployments = regions.map(({ name, zones }, regionIndex) => {
    const regionOptions =
      name === undefined
        ? options
        : { ...selectRegionOptions(name, zones, options), place: regionIndex };
    const region = deployRegion(zones, regionOptions);
    return {
      machines: [...region.machines, ...replicatorMachines(zones, regionOptions)],
      placements: [...region.placements, ...replicatorPlacements(regions, zones, regionOptions)],
      entry: region.entry,
    };
  });
  const placements = deployments.flatMap((each) => each.placements);
  return {
    machines: withInstantBoot(
      deployments.flatMap(({ machines }) => machines),
      options.warmStart,
    ),
    placements: options.warmStart ? withOpenShards(placements) : placements,
    hostable: [replica],
    connections: { timeout: options.config.connectionTimeout },
    ...(options.stored.length === 0 ? {} : { stored: options.stored }),
    entry: Object.assign({}, ...deployments.map(({ entry }) => entry)),
  };
}

function selectRegionOptions(
  region: string,
  zones: readonly Zone[],
  options: DeploymentOptions,
): DeploymentOptions {
  const names = new Set(zones.map(({ name }) => name));
  const tables = options.tables.filter(({ name }) => isTableInRegion(region, name));
  const tableNames = new Set(tables.map(({ name }) => name));
  return {
    ...options,
    region,
    tables,
    updates: options.updates.filter(({ node }) =>
      zones.some(({ name }) => node.startsWith(`storage-${name}-`)),
    ),
    changes: options.changes.filter(({ table }) => tableNames.has(table)),
    consumers: options.consumers.filter(({ zone }) => names.has(zone)),
  };
}

function deployRegion(zones: readonly Zone[], options: DeploymentOptions): Deployment {
  const layout = layOut(zones, options.tables, 0, options.leaderOffset);
  const machines = zones.flatMap((zone) => [
    ...frontMachines(zone, options),
    ...storageMachines(zone),
  ]);
  return {
    machines: [
      ...machines,
      ...controlMachines(zones, options),
      ...streamMachines(zones, options),
      ...transactionMachines(zones, options),
    ],
    placements: [
      ...storagePlacements(layout, zones, options),
      ...controlPlacements(layout, zones, options),
      ...zones.flatMap((zone) => frontPlacements(zone, zones, layout, options)),
      ...streamPlacements(zones, options),
      ...transactionPlacements(layout, zones, options),
    ],
    entry: Object.fromEntries(zones.map(({ name }) => [name, getZonalAddress("balancer", name)])),
  };
}
