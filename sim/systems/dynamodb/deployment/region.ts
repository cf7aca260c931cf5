/**
 * Deploys all DynamoDB components in the zones of a Region. Regions are independent of each other.
 */

import type { Address } from "../../../kernel/role.ts";
import type { Deployment, Zone } from "../../../kernel/system.ts";
import {
  asSetup,
  type MachineSpec,
  type Placement,
  place,
  withInstantBoot,
} from "../../../kernel/topology.ts";
import type { Lsn } from "../../../parts/replication/replicated-log.ts";
import { describeMachine } from "../../../parts/settings/machine-settings.ts";
import { isTableInRegion, type RegionZones } from "../global-tables/regions.ts";
import { listClientRegions } from "../global-tables/strong-tables.ts";
import { storageDisk } from "../hardware.ts";
import { layOut } from "../layout.ts";
import { replica } from "../replication-group/replica.ts";
import type { ReplicaSetup } from "../replication-group/setup.ts";
import { streamConsumer } from "../streams/consumer/consumer.ts";
import type { ConsumerSetup } from "../streams/consumer/state.ts";
import type { StreamAppend } from "../streams/messages.ts";
import { streamServer } from "../streams/stream-server.ts";
import { controlMachines, controlPlacements } from "./control.ts";
import { type DeploymentOptions, getZonalAddress, streamServers } from "./deployment-options.ts";
import {
  describeEntryFailover,
  frontMachines,
  frontPlacements,
  listSiteBalancers,
} from "./front.ts";
import { replicatorMachines, replicatorPlacements } from "./replicators.ts";
import { storageMachines, storagePlacements } from "./storage.ts";
import { transactionMachines, transactionPlacements } from "./transactions.ts";

/** A zone without storage nodes is a client site, in which DynamoDB has no servers. */
export function deployRegions(
  regionsWithSites: readonly RegionZones[],
  options: DeploymentOptions,
): Deployment {
  const regions = regionsWithSites.map(({ name, zones }) => ({
    name,
    zones: zones.filter(({ machines }) => machines > 0),
  }));
  const deployments = regions.map(({ name, zones }, regionIndex) => {
    const withSites = regionsWithSites[regionIndex]!.zones;
    const regionOptions =
      name === undefined
        ? options
        : { ...selectRegionOptions(name, withSites, options), place: regionIndex };
    const region = deployRegion(zones, listClientRegions(withSites, options.tables), regionOptions);
    const sites = withSites.filter((zone) => !zones.includes(zone));
    return {
      machines: [...region.machines, ...replicatorMachines(zones, regionOptions)],
      placements: [...region.placements, ...replicatorPlacements(regions, zones, regionOptions)],
      entry: region.entry,
      siteEntries: sites.map((site) => [site.name, listSiteBalancers(site, zones, options)]),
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
    remoteEntries: Object.fromEntries(deployments.flatMap(({ siteEntries }) => siteEntries)),
    entryFailover: describeEntryFailover(regions, options),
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

function deployRegion(
  zones: readonly Zone[],
  clientRegions: readonly string[],
  options: DeploymentOptions,
): Deployment {
  const layout = layOut(zones, options.tables, 0, options.leaderOffset, clientRegions);
  const machines = zones.flatMap((zone) => [
    ...frontMachines(zone, options),
    ...storageMachines(zone).map((each) => ({ ...each, ...describeMachine(options.config) })),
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

/**
 * Opens the first shard of each partition, and lets its consumers read it from the start. Otherwise
 * the first write creates the shard, and then waits until a consumer discovers it.
 */
function withOpenShards(placements: readonly Placement[]): readonly Placement[] {
  const shards = placements.flatMap(describeFirstShard);
  return placements.map((placement) => {
    const { role, address } = placement;
    if (role === streamServer) {
      const disk = shards
        .filter(({ servers }) => servers.includes(address))
        .map(({ batch }) => batch);
      return { ...placement, disk };
    }
    if (role !== streamConsumer) return placement;
    const setup = placement.setup as ConsumerSetup;
    const openShards = shards
      .map(({ batch }) => batch)
      .filter(({ table }) => table === setup.spec.table);
    return { ...placement, setup: asSetup({ openShards, ...setup }) };
  });
}

/** If the placement is the leader of a partition with a stream, returns an empty first batch. */
function describeFirstShard({ role, address, setup }: Placement) {
  if (role !== replica) return [];
  const { firstLeader, derived, partition = "", born = 0 as Lsn } = setup as ReplicaSetup;
  if (address !== firstLeader || derived?.table.stream === undefined) return [];
  const {
    name: table,
    stream: { label },
  } = derived.table;
  const batch: StreamAppend = {
    kind: "stream-append",
    table,
    partition,
    after: born,
    upTo: born,
    since: born,
    records: [],
    splits: [],
    ...(label !== undefined && { label }),
  };
  return [{ servers: derived.streams, batch }];
}

// Deploys the stream servers, one per zone, and the customers' stream consumers.

function streamMachines(zones: readonly Zone[], options: DeploymentOptions): MachineSpec[] {
  if (streamServers(zones, options).length === 0) return [];
  return [
    ...zones.map(({ name: zone }) => ({ name: `streams-${zone}`, zone, ...storageDisk })),
    ...options.consumers.map(({ name, zone }) => ({ name, zone, ...storageDisk })),
  ];
}

function streamPlacements(zones: readonly Zone[], options: DeploymentOptions): Placement[] {
  const { config, consumers, packing } = options;
  const servers = streamServers(zones, options);
  return [
    ...servers.map((address) =>
      place({
        address,
        machine: address,
        role: streamServer,
        setup: {
          config,
          ...(packing && { packing }),
          peers: servers.filter((each) => each !== address),
        },
      }),
    ),
    ...consumers.map(({ via, ...spec }) =>
      place({
        address: spec.name as Address,
        machine: spec.name,
        role: streamConsumer,
        setup: {
          config,
          spec: via ? { ...spec, via } : spec,
          servers,
        },
      }),
    ),
  ];
}
