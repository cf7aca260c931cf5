/** Deploys the storage nodes and their initial replicas. */

import type { Address } from "../../../kernel/role.ts";
import type { Zone } from "../../../kernel/system.ts";
import { type MachineSpec, type Placement, place } from "../../../kernel/topology.ts";
import { omitUndefined } from "../../../parts/settings/omit-undefined.ts";
import { storageDisk } from "../hardware.ts";
import { type Layout, nodeName } from "../layout.ts";
import type { Route } from "../messages/routing.ts";
import { replica } from "../replication-group/replica.ts";
import type { NodeSetup } from "../storage-node/node-setup.ts";
import { countSharedGroups } from "../storage-node/shared-groups.ts";
import { storageNode } from "../storage-node/storage-node.ts";
import { getHostAddress, isGlobal, isIndexTable, type TableSpec } from "../tables.ts";
import { isLedger } from "../transactions/ledger.ts";
import {
  archiveAddress,
  buildDerivedDataSetups,
  canCapacityChange,
  controlAddress,
  type DeploymentOptions,
  indexTablesByName,
  listDerivedDataServers,
} from "./deployment-options.ts";
import {
  createPreloadCheckpoint,
  groupItemsByPartition,
  preloadLsn,
  type StoredItems,
} from "./preloaded-items.ts";
import { listRecoveryManagers } from "./transactions.ts";

export const storageMachines = ({ name, machines }: Zone): MachineSpec[] =>
  Array.from({ length: machines }, (_, index) => ({
    name: nodeName(name, index),
    zone: name,
    ...storageDisk,
  }));

/** Places every storage node and its replicas. Most replicas start at their first message. */
export function storagePlacements(
  layout: Layout,
  zones: readonly Zone[],
  options: DeploymentOptions,
): Placement[] {
  const { config } = options;
  const routes = new Map(layout.routes.map((route) => [route.id, route]));
  const tables = indexTablesByName(options.tables);
  const [control, archive] = [controlAddress(options), archiveAddress(options)];
  const derivedDataByZone = new Map(
    zones.map(({ name }) => [name, buildDerivedDataSetups(name, zones, options)]),
  );
  const sharedGroups = countSharedGroups(layout.routes);
  const nodeSetups = new Map<Address, NodeSetup>();
  for (const { address: node, zone } of layout.nodes) {
    const peers = layout.nodes.filter((other) => other.zone !== zone).map((other) => other.address);
    const derived = derivedDataByZone.get(zone);
    const baseSetup = {
      config,
      peers,
      metadata: layout.metadata,
      control,
      archive,
      routes,
      tables,
    };
    nodeSetups.set(node, {
      ...baseSetup,
      sharedGroups: selectCounts(peers, sharedGroups.get(node)),
      ...(canCapacityChange(options) && { canCapacityChange: true as const }),
      ...(derived?.size ? { derived } : {}),
      ...omitUndefined({ transactions: listRecoveryManagers(zone, zones, options) }),
      ...(options.changingTables ? { helpers: listDerivedDataServers(zone, zones, options) } : {}),
    });
  }
  const stored = groupItemsByPartition(
    layout.routes,
    options.stored,
    tables,
    options.config.keySalt,
  );
  // Only a node that hosts new tables needs to distinguish a restart from a wipe.
  const initialDisk = options.changingTables && { disk: [{ kind: "formatted" as const }] };
  return [
    ...[...nodeSetups].map(([node, setup]) =>
      place({ address: node, machine: node, role: storageNode, setup, ...initialDisk }),
    ),
    ...layout.routes.flatMap((route) =>
      placeReplicas(route, layout, options, stored.get(route.id), nodeSetups),
    ),
  ];
}

const selectCounts = (peers: readonly Address[], counts = new Map<Address, number>()) =>
  new Map(peers.filter((peer) => counts.has(peer)).map((peer) => [peer, counts.get(peer)!]));

function placeReplicas(
  route: Route,
  { ballast: bulkBytes, disks, witnesses }: Layout,
  options: DeploymentOptions,
  stored: StoredItems | undefined,
  nodeSetups: ReadonlyMap<Address, NodeSetup>,
): Placement[] {
  const { id: partition, table, range, members, leader } = route;
  const witness = witnesses.get(partition);
  const initialDiskRecords = disks[members.indexOf(leader ?? members[0]!)] ?? [];
  const spec = options.tables.find(({ name }) => name === table);
  const hasStream = spec?.stream !== undefined;
  const startsAtOnce =
    spec?.stream?.label !== undefined ||
    // A new GSI becomes active only after every partition has backfilled it.
    spec?.indexes?.some(({ from }) => from !== undefined) ||
    (stored !== undefined && usesPreloadedItems(table, spec));
  const disk =
    stored === undefined
      ? initialDiskRecords
      : [
          ...initialDiskRecords,
          createPreloadCheckpoint(route, bulkBytes.get(table) ?? 0, stored, hasStream, witness),
        ];
  return members.map((member) => {
    const node = getHostAddress(member);
    const { derived, helpers, transactions } = nodeSetups.get(node)!;
    return place({
      address: member,
      machine: node,
      role: replica,
      ...(!startsAtOnce && { lazy: true as const }),
      setup: {
        members,
        config: options.config,
        firstLeader: leader,
        node,
        partition,
        table,
        range,
        ballast: bulkBytes.get(table) ?? 0,
        // The group is running from the start. `born` is the log position at which its data begins.
        established: true,
        control: controlAddress(options),
        archive: archiveAddress(options),
        ...(stored === undefined ? {} : { born: preloadLsn }),
        ...(witness === undefined ? {} : { witness }),
        ...(spec?.strong === undefined ? {} : { spansRegions: true as const }),
        ...(witness === member ? { kind: "log" as const } : {}),
        ...omitUndefined({ derived: derived?.get(table), helpers }),
        ...(isLedger(table) ? {} : omitUndefined({ transactions })),
      },
      disk,
    });
  });
}

/**
 * Preloaded items must expire, be compared with their GSI entries and be counted by the API, even if
 * no request reaches their partition.
 */
const usesPreloadedItems = (table: string, spec: TableSpec | undefined): boolean =>
  spec?.documents === true ||
  spec?.expiry !== undefined ||
  spec?.indexes?.some(isGlobal) === true ||
  isIndexTable(table);
