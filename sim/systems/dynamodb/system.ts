/**
 * The single-partition DynamoDB deployment: three replicas in three zones, and a request router in
 * each zone.
 */

import type { Address } from "../../kernel/role.ts";
import type {
  Deployment,
  EffectiveSetting,
  Plan,
  Stored,
  System,
  Zone,
} from "../../kernel/system.ts";
import type { Duration } from "../../kernel/time.ts";
import {
  asSetup,
  type MachineSpec,
  type Placement,
  place,
  withInstantBoot,
} from "../../kernel/topology.ts";
import { wholeRange } from "../../parts/items/key-range.ts";
import { noBallot } from "../../parts/replication/ballot.ts";
import { describeMachine } from "../../parts/settings/machine-settings.ts";
import { suggestNearest } from "../../parts/text/nearest.ts";
import { type Config, configure } from "./config.ts";
import { controlPlane } from "./control-plane/control-plane.ts";
import {
  createPreloadCheckpoint,
  preloadLsn,
  toPreloadedItem,
} from "./deployment/preloaded-items.ts";
import { storageDisk } from "./hardware.ts";
import { replica } from "./replication-group/replica.ts";
import { requestRouter } from "./request-path/request-router.ts";
import { createSingleRouteMap } from "./request-path/route-cache.ts";
import { listSinglePartitionSettings, parseDynamoDbSettings } from "./settings.ts";

/** The options for a scenario: the settings in `config.ts` and the replica placement. */
export interface DynamoOptions extends Partial<Config> {
  /** The zone of the initial leader. Defaults to the first zone. */
  readonly firstLeader?: string;
  /**
   * The zone of each of the three replicas. A zone can be repeated, for experiments in which
   * replicas fail together. By default, every zone with a storage machine has one replica.
   */
  readonly zones?: readonly string[];
  /** Planned updates. Each drains the replica in a zone at the given time. */
  readonly drains?: readonly { readonly zone: string; readonly at: Duration }[];
}

export function dynamodb(options: DynamoOptions = {}): System {
  const { firstLeader, drains: _drains, zones: _zones, ...changes } = options;
  // Roles keep the configuration in their state. Tagging it as a setup means that adding a setting
  // does not change the state hash.
  const config = asSetup(configure(changes));
  return {
    name: "dynamodb",
    settings: [...listSinglePartitionSettings(config), describeFirstLeader(firstLeader)],
    deploy: (plan) => deploy(plan, config, options),
    // The first leader is part of the layout, not of the configuration that replicas share.
    with: ({ firstLeader: zone, ...texts }) =>
      dynamodb({
        ...options,
        ...parseDynamoDbSettings(config, texts),
        ...(zone === undefined || zone === "first" ? {} : { firstLeader: zone }),
      }),
  };
}

export const describeFirstLeader = (zone: string | undefined): EffectiveSetting => ({
  name: "firstLeader",
  value: zone ?? "first",
  unit: "text",
  isDefault: zone === undefined,
  meaning: "The zone of the initial leader. The default is the first zone.",
  source: "chosen by the scenario",
});

const address = (kind: string, zone: string): Address => `${kind}-${zone}` as Address;

function deploy(
  { zones, stored = [], warmStart, leaderOffset = 0 }: Plan,
  config: Config,
  { firstLeader, drains = [], zones: replicaZones }: DynamoOptions,
): Deployment {
  const withStorage = zones.filter(({ machines }) => machines > 0).map(({ name }) => name);
  const sites = createReplicaSites(replicaZones ?? withStorage);
  const siteNames = sites.map(({ name }) => name);
  if (firstLeader !== undefined && !siteNames.includes(firstLeader)) {
    throw new RangeError(
      `firstLeader is "${firstLeader}", which has no replica; ${suggestNearest(firstLeader, siteNames)}`,
    );
  }
  const members = sites.map(({ name }) => address("storage", name));
  const initialLeader = address(
    "storage",
    firstLeader ?? siteNames[leaderOffset % sites.length] ?? "",
  );
  const machines = zones.flatMap((zone) => listZoneMachines(zone, sites, config));
  const initialItems = stored.filter(
    ({ table, sort }) => table === undefined && sort === undefined,
  );
  const checkpoint = createInitialCheckpoint(members, initialItems);
  const placements: Placement[] = sites.map(({ name }) =>
    place({
      address: address("storage", name),
      machine: `storage-${name}`,
      role: replica,
      setup: {
        members,
        config,
        firstLeader: initialLeader,
        ...(checkpoint && { born: preloadLsn }),
      },
      disk: [checkpoint ?? { kind: "formatted" }],
    }),
  );
  const routes = createSingleRouteMap(members, initialLeader);
  for (const { name } of zones) {
    const setup = { config, routes, metadata: [] };
    const location = { address: address("router", name), machine: `router-${name}` };
    placements.push(place({ ...location, role: requestRouter, setup }));
  }
  if (drains.length > 0) {
    machines.push({ name: "control", zone: zones[zones.length - 1]!.name });
    const drainOrders = drains.map(({ zone, at }) => ({ replica: address("storage", zone), at }));
    placements.push(
      place({
        address: "auto-admin" as Address,
        machine: "control",
        role: controlPlane,
        setup: { drains: drainOrders },
      }),
    );
  }
  const entry = Object.fromEntries(zones.map(({ name }) => [name, address("router", name)]));
  const connections = { timeout: config.connectionTimeout };
  return {
    machines: withInstantBoot(machines, warmStart),
    placements,
    entry,
    connections,
    stored: initialItems,
  };
}

function createInitialCheckpoint(members: readonly Address[], stored: readonly Stored[]) {
  if (stored.length === 0) return undefined;
  const items = stored.map((item) => [item.key, toPreloadedItem(item)] as const);
  const group = { members, leader: undefined, range: wholeRange };
  // The group has yet to hold its first election.
  return { ...createPreloadCheckpoint(group, 0, items, false), promised: noBallot };
}

interface ReplicaSite {
  /** The zone name, such as "a". The second replica in a zone is "a-2". */
  readonly name: string;
  readonly zone: string;
}

const createReplicaSites = (zones: readonly string[]): readonly ReplicaSite[] =>
  zones.map((zone, index) => {
    const earlierInZone = zones.slice(0, index).filter((other) => other === zone).length;
    return { name: earlierInZone === 0 ? zone : `${zone}-${earlierInZone + 1}`, zone };
  });

/** Returns the zone's storage machines and its router. */
function listZoneMachines(
  { name }: Zone,
  sites: readonly ReplicaSite[],
  config: Config,
): MachineSpec[] {
  const storage = sites
    .filter(({ zone }) => zone === name)
    .map((site) => ({
      name: `storage-${site.name}`,
      zone: name,
      ...storageDisk,
      ...describeMachine(config),
    }));
  return [...storage, { name: `router-${name}`, zone: name, cores: 8 }];
}
