/**
 * Deploys the front end of a zone: the load balancer, request routers, metadata server and
 * admission server.
 */

import type { EntryFailover, Zone } from "../../../kernel/system.ts";
import { seconds } from "../../../kernel/time.ts";
import { type MachineSpec, type Placement, place } from "../../../kernel/topology.ts";
import { globalAdmissionControl } from "../admission/global-admission-control.ts";
import { indexZonesByRegion, parseZoneRegion, type RegionZones } from "../global-tables/regions.ts";
import type { Layout } from "../layout.ts";
import { loadBalancer } from "../request-path/load-balancer.ts";
import { metadataServer } from "../request-path/metadata-service.ts";
import { requestRouter } from "../request-path/request-router.ts";
import {
  canCapacityChange,
  controlAddress,
  type DeploymentOptions,
  getZonalAddress,
  indexTablesByName,
  listRoutersByProximity,
  routerName,
  upTo,
} from "./deployment-options.ts";
import { routerSetup } from "./router-setup.ts";
import { listCoordinators } from "./transactions.ts";

export function frontMachines(
  { name }: Zone,
  { routersPerZone }: DeploymentOptions,
): MachineSpec[] {
  const zone = { zone: name };
  return [
    { name: `balancer-${name}`, ...zone, cores: 8 },
    { name: `metadata-${name}`, ...zone, cores: 4 },
    { name: `admission-${name}`, ...zone },
    ...upTo(routersPerZone).map((number) => ({
      name: routerName(name, number),
      ...zone,
      cores: 8,
    })),
  ];
}

const spansRegions = ({ tables }: DeploymentOptions) =>
  tables.some(({ strong }) => strong !== undefined);

/** Lists the other zones of a zone's Region. */
function listOtherZones(name: string, zones: readonly Zone[], options: DeploymentOptions) {
  const isRegional = !spansRegions(options);
  return zones.filter(
    (zone) =>
      zone.name !== name && (isRegional || parseZoneRegion(zone.name) === parseZoneRegion(name)),
  );
}

const getBalancer = ({ name }: Zone) => getZonalAddress("balancer", name);

/** A client site uses the Region that its name starts with, or else the first Region. */
export function listSiteBalancers(site: Zone, zones: readonly Zone[], options: DeploymentOptions) {
  const [first = zones[0]!] = listOtherZones(site.name, zones, options);
  return [first, ...listOtherZones(first.name, zones, options)].map(getBalancer);
}

/** The load balancers of a Region share one DNS name (AWS's 2025 post-event summary). */
export function describeEntryFailover(
  regions: readonly RegionZones[],
  options: DeploymentOptions,
): EntryFailover {
  const alternatives = regions.flatMap(({ zones }) =>
    zones.map((zone) => [
      getBalancer(zone),
      listOtherZones(zone.name, zones, options).map(getBalancer),
    ]),
  );
  const healthCheck = { after: options.config.loadBalancerFailoverTime, interval: seconds(1) };
  return { alternatives: Object.fromEntries(alternatives), healthCheck };
}

export function frontPlacements(
  { name }: Zone,
  zones: readonly Zone[],
  layout: Layout,
  options: DeploymentOptions,
): Placement[] {
  const { config, tables } = options;
  const region = spansRegions(options) ? { region: parseZoneRegion(name) } : {};
  const routerConfig = { ...region, ...routerSetup(zones, layout, options) };
  if (config.bugs.includes("lookups-stay-in-zone"))
    routerConfig.metadata = [getZonalAddress("metadata", name)];
  const control = options.changingTables ? { control: controlAddress(options) } : {};
  const otherZones = listOtherZones(name, zones, options);
  const { near, far } = listRoutersByProximity(name, otherZones, options);
  const coordinators = listCoordinators(name, zones, options);
  const locate = (kind: string) => ({
    address: getZonalAddress(kind, name),
    machine: `${kind}-${name}`,
  });
  const peers = layout.metadata.filter((server) => server !== getZonalAddress("metadata", name));
  return [
    place({ ...locate("balancer"), role: loadBalancer, setup: { config, near, far } }),
    place({
      ...locate("metadata"),
      role: metadataServer,
      setup: { config, routes: routerConfig.routes, peers, ...control },
    }),
    place({
      ...locate("admission"),
      role: globalAdmissionControl,
      setup: {
        config,
        tables: indexTablesByName(tables),
        ...(spansRegions(options) && { regions: [...indexZonesByRegion(zones).keys()] }),
        ...(canCapacityChange(options) && { control: controlAddress(options) }),
      },
    }),
    ...near.map((router) =>
      place({
        address: router,
        machine: router,
        role: requestRouter,
        setup: coordinators.length === 0 ? routerConfig : { ...routerConfig, coordinators },
      }),
    ),
  ];
}
