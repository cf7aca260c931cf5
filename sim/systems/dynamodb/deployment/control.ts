/** Deploys the control plane and the log archive, which is a separate service. */

import type { Address } from "../../../kernel/role.ts";
import type { Zone } from "../../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../../kernel/topology.ts";
import { archive } from "../archive/archive.ts";
import { autoScaling } from "../auto-scaling/auto-scaling.ts";
import { controlPlane } from "../control-plane/control-plane.ts";
import type { Layout } from "../layout.ts";
import {
  archiveAddress,
  controlAddress,
  type DeploymentOptions,
  getRegionalAddress,
  getZonalAddress,
  indexTablesByName,
  isAutoScaled,
  streamServers,
} from "./deployment-options.ts";
import { allRouters } from "./transactions.ts";

export function controlMachines(
  zones: readonly Zone[],
  { region }: DeploymentOptions,
): MachineSpec[] {
  const zone = zones[zones.length - 1]!.name;
  return [
    { name: getRegionalAddress("control", region), zone },
    { name: getRegionalAddress("archive", region), zone },
  ];
}

export function controlPlacements(
  layout: Layout,
  zones: readonly Zone[],
  options: DeploymentOptions,
): Placement[] {
  const { config, tables, updates, changes, region } = options;
  const { nodes } = layout;
  const routes = new Map(layout.routes.map((route) => [route.id, route]));
  const drains = updates.map(({ node, at }) => ({ replica: node as Address, at }));
  const admission = zones.map(({ name }) => getZonalAddress("admission", name));
  const fleetFields = { config, nodes, routes, tables: indexTablesByName(tables) };
  const autoScaledTables = tables.filter(isAutoScaled);
  const scaling = getRegionalAddress("auto-scaling", region);
  // The roles, other than storage nodes, to notify when tables are created, updated or deleted.
  const tableTrackers = [
    ...admission,
    ...layout.metadata,
    ...allRouters(zones, options),
    ...streamServers(zones, options),
    archiveAddress(options),
  ];
  const optionalFields = {
    ...(autoScaledTables.length === 0 ? {} : { scaling }),
    ...(options.changingTables ? { told: tableTrackers } : {}),
  };
  const setup = { drains, fleet: { ...fleetFields, changes, admission, ...optionalFields } };
  const control = controlAddress(options);
  const machine = getRegionalAddress("control", region);
  const archiveMachine = getRegionalAddress("archive", region);
  const placements = [
    place({ address: control, machine, role: controlPlane, setup }),
    place({ address: archiveAddress(options), machine: archiveMachine, role: archive, setup: {} }),
  ];
  if (autoScaledTables.length === 0) return placements;
  const routers = allRouters(zones, options);
  const scalingSetup = { config, tables: indexTablesByName(autoScaledTables), routers, control };
  return [
    ...placements,
    place({ address: scaling, machine, role: autoScaling, setup: scalingSetup }),
  ];
}
